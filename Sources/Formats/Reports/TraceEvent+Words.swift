package import Engine
import Text

/// The words for an event in the dashboard's log, in explanations and in exports.
///
/// They continue a sentence whose subject is the event's node or link: `suspects n7` follows the
/// name of the node that suspects.
extension TraceEvent {
    /// Returns the words that follow the event's node or link. `object` follows the verb, and may
    /// be empty. The content of a message is left out.
    package func verbAndObject(_ names: NodeNames = NodeNames()) -> (verb: String, object: String) {
        switch self {
        // Events of messages.
        case .sent(let message): (message.content.kind == .dissemination ? "sends" : "gossips", "")
        case .delivered: ("arrives", "")
        case .dropped(_, let reason): ("is \(reason.phrase)", "")
        case .duplicated: ("arrives twice", "")

        // Events of a node.
        case .learned(_, let value, let source):
            ("learns \(value)", "from " + (source.map { names[$0] } ?? "its client"))
        case .believed(_, .suspect, let other): ("suspects", names[other])
        case .believed(_, let status, let other): ("thinks", "\(names[other]) \(status)")

        // Events of a client's request.
        case .invoked(let operation): operation.action.request
        case .completed(let operation): operation.action.reply
        case .timedOut: ("its client times out", "")
        case .failed(_, .refused): ("refuses a request", "")
        case .failed(_, .unclear): ("its client gets an error", "")

        // Events of the cluster. `cut` has all links that are now blocked, and `impaired` all
        // faults that now lose, duplicate or delay messages.
        case .changed(let change): (change.words, "")
        case .cut(let links): (links.isEmpty ? "all links work again" : "links are cut", "")
        case .impaired([]): ("all links are healthy again", "")
        case .impaired(let faults): (names.naming(faults.map(\.words).joined(separator: ", ")), "")
        case .nodes(_, let change): (change.verb, "")

        // The phase before `finished` is the recovery.
        case .entered(.finished): ("the run is over", "")
        case .entered: ("clients stop, all faults end", "")
        }
    }

    package func phrase(_ names: NodeNames = NodeNames()) -> String {
        let (verb, object) = verbAndObject(names)
        return object.isEmpty ? verb : "\(verb) \(object)"
    }
}

extension DropReason {
    package var phrase: String {
        switch self {
        case .cut: "lost, the link is cut"
        case .lost: "lost"
        case .down: "lost, its receiver is down"
        }
    }
}

extension ClientOperation.Action {
    /// The words for a node that gets this request from its client.
    fileprivate var request: (verb: String, object: String) {
        switch self {
        case .broadcast(let value): ("is asked to broadcast", "\(value)")
        case .read: ("is asked for its values", "")
        // Any other request, such as one to add `argument` to a counter.
        case .call(let argument): ("is called with", "\(argument)")
        }
    }

    /// The words for a node that replies to this request.
    fileprivate var reply: (verb: String, object: String) {
        switch self {
        case .broadcast(let value): ("acknowledges", "\(value)")
        case .read: ("answers a read", "")
        case .call: ("answers a call", "")
        }
    }
}

extension ScenarioChange {
    /// The settings that the change covers, such as `rate 50`, without those of unused features.
    fileprivate var words: String {
        let active = loggedSettings.filter { $0.value != .absent }
        return active.map { "\($0.setting.name) \($0.value.text)" }.joined(separator: ", ")
    }
}

extension Fault {
    /// The effect of the fault as a clause: `30 % of the messages between all nodes get lost`.
    fileprivate var words: String {
        switch self {
        case .clog(let links, let delay): "messages \(links.words) take \(delay.spaced) longer"
        case .loss(let links, let share):
            "\(share.percentage) of the messages \(links.words) get lost"
        case .duplication(let links, let share):
            "\(share.percentage) of the messages \(links.words) duplicate"
        default: description
        }
    }
}

extension LinkGroup {
    /// The ends of the links, such as `from n0 to all others`.
    fileprivate var words: String {
        if sources == .everyone && destinations == .everyone { return "between all nodes" }

        let farEnd = destinations == .everyone ? "all others" : "\(destinations)"
        return isMutual ? "between \(sources) and \(farEnd)" : "from \(sources) to \(farEnd)"
    }
}
