import Drawing
import Engine
import Formats
import Text

/// The label of one side of a comparison. It names that side's value of each setting in which the
/// two sides differ, such as `heap, tcp on`.
///
/// A label is joined from *parts*, here `heap` and `tcp on`, each of which is a `SideLabel` too.
struct SideLabel: Hashable {
    /// The full form: `50 ms batches`.
    let long: String
    /// The form for little room: `50 ms`.
    let short: String
    /// The form within a sentence, after words such as "the same values": `in 50 ms batches`.
    let phrase: String
    /// True if the sides differ in several independent settings, so that the result cannot be put
    /// down to one of them. Both sides have the same value here.
    var differsInSeveralSettings = false
}

extension SideLabel {
    /// Creates a label whose phrase is "with", the `article` and `name`: `with the old links`.
    init(_ name: String, short: String? = nil, article: String = "") {
        self.init(long: name, short: short ?? name, phrase: "with \(article)\(name)")
    }

    init(joining parts: [SideLabel], differsInSeveralSettings: Bool) {
        self.init(
            long: parts.map(\.long).joined(separator: ", "),
            short: parts.map(\.short).joined(separator: ", "),
            phrase: parts.map(\.phrase).joined(separator: ", "),
            differsInSeveralSettings: differsInSeveralSettings)
    }

    /// Creates the part for the value of `setting` in `scenario`. `isOnlyPart` is true if the label
    /// has no other part. The short form can then be a bare `on` or a bare number.
    init(of setting: Setting, in scenario: Scenario, isOnlyPart: Bool) {
        let title = Parameter(setting).label
        let value = Parameter(setting).phrase(for: setting.value(scenario).text)

        switch (setting.name, setting.value(scenario)) {
        case ("batch-interval", _):
            let interval = scenario.broadcastProtocol.batching.interval?.spaced
            let name = interval.map { "\($0) batches" } ?? "without batches"
            self.init(
                long: name, short: interval ?? "unbatched",
                phrase: interval == nil ? name : "in \(name)")
        case ("send-empty-batches", .flag(true)) where !isOnlyPart:
            // As in `50 ms batches, empty ones too`.
            self.init(long: "empty ones too", short: "empty too", phrase: "empty ones too")
        case ("latency", _): self.init("\(value) per link", short: "\(value) links")
        case ("loss", _): self.init(scenario.network.loss > 0 ? "\(value) loss" : "no loss")
        case ("gossip-mode", _): self.init("\(value == "none" ? "no" : value) gossip")
        case ("gossip-fanout", let count), ("dissemination-fanout", let count):
            self.init("\(title) \(count.text)", short: "fan-out \(count.text)")
        case ("bandwidth", .absent), ("link-bandwidth", .absent):
            self.init("no \(title) limit", short: "no limit")
        case (_, .absent): self.init("no \(title)")
        case (_, .flag(let isSet)):
            let state = isSet ? "on" : "off"
            self.init("\(title) \(state)", short: isOnlyPart ? state : nil)
        default:
            // In a short label such as `heap, 3`, the reader could not tell what the 3 counts.
            let isBareNumber = Double(value) != nil
            let needsTitle = isBareNumber && !isOnlyPart
            let titled = "\(title) \(value)"
            self.init(titled, short: needsTitle ? titled : value)
        }
    }
}

extension ClusterTopology {
    /// The title within a sentence: `the grid`, but `tree4`.
    var nameInSentence: String {
        if self == .total { return "the everyone-to-everyone topology" }
        let takesArticle = [.grid, .heap, .ring, .line, .star].contains(base.withDefaultSeed)
        return takesArticle ? "the \(title)" : title
    }
}
