import Engine
import Text

/// The names that `--protocol` takes besides the path of a protocol file.
///
/// Most name a `DisseminationRule`, such as `plumtree`. The names of textbook gossip stand for
/// several settings (see `BareWord.gossipOptions(called:)`).
extension Setting {
    static let builtInProtocols: [(name: String, summary: String)] = {
        var protocols = DisseminationRule.all.map { (name: $0.name, summary: summary(of: $0)) }
        for name in BareWord.textbookGossipNames {
            protocols.append((name, "only \(name) gossip, with one random peer per round"))
        }
        protocols.append(("swim", "another name for memberlist"))
        return protocols
    }()

    private static func summary(of rule: DisseminationRule) -> String {
        rule.sendsNothing
            ? "no forwarding, so only --gossip-mode spreads values" : rule.traits.wording.summary
    }

    /// Returns the rule called `text`, in any case and with any hyphens; nil if there is none.
    ///
    /// `gossip` is a rumour that a node gives up once ten peers in a row have known it.
    static func rule(called text: String) -> DisseminationRule? {
        let key = text.normalizedName
        return switch key {
        case "swim": rule(called: "memberlist")
        case "gossip": .rumor(counter: 10)
        case "rumour", "rumormongering", "rumourmongering": .rumor()
        default: DisseminationRule.all.first { $0.name.normalizedName == key }
        }
    }

    /// Returns the choice of the built-in protocol called `name`, such as `plumtree` or
    /// `push-pull`; nil if there is none.
    ///
    /// The choice is a value of the setting `dissemination`.
    static func builtInProtocol(_ name: String) -> GivenSetting? {
        if let rule = rule(called: name) {
            return GivenSetting(name: "dissemination", text: name) {
                $0.broadcastProtocol.switchRule(rule)
            }
        }

        let key = name.normalizedName
        guard let mode = BareWord.textbookGossipNames.first(where: { $0.normalizedName == key }),
            let options = BareWord.gossipOptions(called: mode),
            let settings = GivenSetting.parseAll(in: options)
        else { return nil }
        return GivenSetting(name: "dissemination", text: name) { scenario in
            for setting in settings { setting.apply(&scenario) }
        }
    }

    package static func isBuiltInProtocol(_ text: String) -> Bool {
        // The option parses a built-in name into the setting `dissemination`, and any other text
        // into the setting `protocol`, the path of a file.
        let protocolOption = protocolFile
        let given = try? protocolOption.parse(text)
        return given?.name == "dissemination"
    }
}
