import Drawing
import Engine
import Formats
import Lessons
import Text

/// A row of the menu: a scenario setting or a screen setting. It has the same name as its `:`
/// command and its option.
///
/// Values are kept as the text that the user would type, such as `50ms`. The menu steps to another
/// value with `value(_:after:)`, and applies it by running the command `line(setting:)`.
struct Parameter: Hashable {
    /// The word after `:`.
    let name: String
    /// The group in the menu.
    let group: String
    /// The values that the menu steps through, in order. Numbers are ascending.
    let steps: [String]
    /// True if a change restarts the run.
    var restartsRun = false

    /// All rows, in the order of the menu.
    static let allCases: [Parameter] = {
        // `Setting.all` begins with the preset, which chooses a whole scenario by its name.
        let preset = Parameter(
            name: "preset", group: "scenario", steps: Setting.all[0].steps, restartsRun: true)
        let ofScenario = [preset] + menuSettings.map(Parameter.init)
        return ofScenario + [
            Parameter(name: "speed", group: "run", steps: Speed.all.map(\.label)),
            Parameter(name: "view", group: "screen", steps: ViewKind.named.map(\.rawValue)),
            Parameter(name: "theme", group: "screen", steps: Theme.allCases.map(\.rawValue)),
            Parameter(name: "glyphs", group: "screen", steps: GlyphSet.allCases.map(\.rawValue)),
        ]
    }()

    /// The settings after the preset that the menu can step through, in its order.
    private static var menuSettings: [Setting] {
        // The seed has no list of steps, but the menu can count it up and down.
        let steppable = Setting.all.dropFirst().filter { !$0.steps.isEmpty || $0.name == "seed" }

        // The topology comes first, because most people change it.
        let topologyFirst =
            steppable.filter { $0.name == "topology" } + steppable.filter { $0.name != "topology" }

        // `Setting.all` is in the order in which settings are saved, where newer settings follow
        // the seed, whatever their group. Move each of those up to the end of its group.
        let seedIndex = topologyFirst.firstIndex { $0.name == "seed" } ?? topologyFirst.count
        var ordered = Array(topologyFirst.prefix(seedIndex + 1))
        for newer in topologyFirst.dropFirst(seedIndex + 1) {
            let lastOfGroup = ordered.lastIndex { $0.group == newer.group } ?? ordered.count - 1
            ordered.insert(newer, at: lastOfGroup + 1)
        }
        return ordered
    }

    /// The row called `name`; the first one if there is none.
    static func named(_ name: String) -> Parameter {
        allCases.first { $0.name == name } ?? allCases[0]
    }

    static let topology = named("topology")
    static let batchInterval = named("batch-interval")

    /// True if it is either on or off.
    var isFlag: Bool { steps == ["off", "on"] }

    /// Returns the reason why it has no effect in `scenario`; nil if it has an effect.
    func inactiveReason(in scenario: Scenario) -> String? {
        Setting.named(name)?.inactiveReason(in: scenario)
    }

    /// Returns the command that sets the parameter to `value`: `latency 100`, or `no-durable`.
    func line(setting value: String) -> String {
        guard isFlag else { return "\(name) \(value)" }
        return value == "on" ? name : "no-\(name)"
    }

    /// Returns the value `step` places after `value`; nil if there is none.
    func value(_ step: Int, after value: String) -> String? {
        // The seed has no steps, and simply counts up or down.
        if name == "seed" {
            guard let seed = UInt64(value) else { return nil }
            let (next, overflows) =
                step > 0 ? seed.addingReportingOverflow(1) : seed.subtractingReportingOverflow(1)
            return overflows ? nil : "\(next)"
        }

        if let index = steps.firstIndex(of: value) {
            return steps.indices.contains(index + step) ? steps[index + step] : nil
        }

        // A value that is not among the steps moves to the nearest step in that direction.
        guard let number = Self.number(value) else { return steps.first }
        if step > 0 { return steps.first { magnitude(ofStep: $0) > number } }
        return steps.last { magnitude(ofStep: $0) < number }
    }

    /// Returns the number by which a step is ordered. A step may also be a word, such as `none`. As
    /// the last step, a word means "no limit", and anywhere else it means zero.
    private func magnitude(ofStep text: String) -> Double {
        if let number = Self.number(text) { return number }
        return text == steps.last ? .infinity : 0
    }

    /// Returns the number in `text`, in milliseconds for durations and in bits per second for
    /// bandwidths; nil for a word.
    private static func number(_ text: String) -> Double? {
        if text.hasSuffix("bit") { return OptionText.bitsPerSecond(text[...]).map { Double($0) } }
        if text.hasSuffix("ms") { return Double(text.dropLast(2)) }
        if text.hasSuffix("s") { return Double(text.dropLast()).map { $0 * 1_000 } }
        // A plain number, or a speed such as `x2`.
        return Double(text.trimmingPrefix("x"))
    }

    // MARK: Text

    /// The name that the menu shows: the usual spelling of `name`. Commands and options accept it.
    var label: String { Setting.usualName(of: name) }

    /// Returns `value` as the menu shows it, with its unit: `2 requests/s`, `0 %`.
    func phrase(for value: String) -> String {
        switch (name, value) {
        case ("topology", _): return Overlay.named(value)?.title ?? value
        // The arrow is a hint: the right arrow key steps to the preset of the challenge.
        case ("preset", "none"): return "none (→ the challenge)"
        case ("rate", "0"), ("nemesis", "none"), ("gossip-mode", "none"): return "none"
        case ("rate", _): return "\(value) requests/s"
        case ("rest", "none"): return "none (random arrivals)"
        case ("rest", _): return "\(value.spaced) between values"
        case ("latency", _) where Int(value) != nil: return "\(value) ms"
        case ("loss", _), ("gossip-factor", _), ("silent-nodes", _):
            guard let share = Double(value) else { return value }
            let percentWithTwoDecimals = (share * 10_000).rounded() / 100
            return percentWithTwoDecimals.plain + " %"
        case ("batch-interval", "0ms"): return "0 ms (no batching)"
        case ("dissemination", "flood"): return "flood (all neighbours)"
        case ("mcache-len", _), ("mcache-gossip", _): return Int(value)?.of("heartbeat") ?? value
        case ("gossip-fanout", "1"), ("dissemination-fanout", "1"): return "1 node"
        case ("gossip-fanout", _), ("dissemination-fanout", _): return "\(value) nodes"
        case ("nemesis-interval", _): return "\(value) s"
        case ("flood-publish-limit", "0"): return "none"
        case ("value-size", _), ("idontwant-threshold", _), ("flood-publish-limit", _):
            return Int(value).map { "\($0) bytes" } ?? value
        case ("bandwidth", "none"), ("link-bandwidth", "none"): return "unlimited"
        default: return value.spaced
        }
    }
}

extension Parameter {
    init(_ setting: Setting) {
        self.init(
            name: setting.name, group: setting.group.rawValue, steps: setting.steps,
            restartsRun: !setting.isLive)
    }
}

extension String {
    /// The text with a blank before the unit of a duration: `50ms` becomes `50 ms`.
    fileprivate var spaced: String {
        replacing(/^(\d+)(ms|s)$/) { "\($0.output.1) \($0.output.2)" }
    }
}
