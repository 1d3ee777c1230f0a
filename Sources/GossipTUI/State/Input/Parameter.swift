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
    let group: String
    /// The values that the menu steps through, in order. Numbers are ascending.
    let steps: [String]
    var restartsRun = false

    /// All rows, in the order of the menu.
    static let allCases: [Parameter] = {
        // `Setting.all` begins with the preset, which chooses a whole scenario by its name.
        let preset = Parameter(
            name: "preset", group: "scenario", steps: Setting.all[0].menuSteps, restartsRun: true)
        let ofScenario = [preset] + menuSettings.map(Parameter.init)
        return ofScenario + [
            Parameter(name: "speed", group: "run", steps: Speed.all.map(\.label)),
            Parameter(name: "view", group: "screen", steps: ViewKind.typeableKinds.map(\.rawValue)),
            Parameter(name: "theme", group: "screen", steps: Theme.allCases.map(\.rawValue)),
            Parameter(name: "glyphs", group: "screen", steps: GlyphSet.allCases.map(\.rawValue)),
        ]
    }()

    /// The settings after the preset that the menu can step through, in its order.
    private static var menuSettings: [Setting] {
        // The seed has no list of steps, but the menu can count it up and down.
        let steppable = Setting.all.dropFirst().filter {
            !$0.menuSteps.isEmpty || $0.name == "seed"
        }

        // The topology comes first, directly below the preset.
        let topologyFirst =
            steppable.filter { $0.name == "topology" } + steppable.filter { $0.name != "topology" }

        return regroupingThoseAfterSeed(topologyFirst)
    }

    /// Moves each setting that follows the seed to the end of its group. `Setting.all` has the
    /// order of a saved file, in which newer settings follow the seed, whatever their group.
    private static func regroupingThoseAfterSeed(_ settings: [Setting]) -> [Setting] {
        guard let seedIndex = settings.firstIndex(where: { $0.name == "seed" }) else {
            return settings
        }
        var ordered = Array(settings[...seedIndex])
        for newer in settings[(seedIndex + 1)...] {
            if let lastOfGroup = ordered.lastIndex(where: { $0.group == newer.group }) {
                ordered.insert(newer, at: lastOfGroup + 1)
            } else {
                ordered.append(newer)
            }
        }
        return ordered
    }

    /// The row called `name`; the first one if there is none.
    static func named(_ name: String) -> Parameter {
        allCases.first { $0.name == name } ?? allCases[0]
    }

    static let topology = named("topology")
    static let batchInterval = named("batch-interval")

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

    // MARK: Stepping through values

    /// Returns the next (`offset` 1) or the previous (-1) value; nil if there is none.
    func value(_ offset: Int, after value: String) -> String? {
        if name == "seed" { return Self.seed(nextTo: value, isUpward: offset > 0) }

        guard let index = steps.firstIndex(of: value) else {
            return nearestStep(to: value, isUpward: offset > 0)
        }
        return steps.indices.contains(index + offset) ? steps[index + offset] : nil
    }

    /// Counts the seed, which has no `steps`, up or down by one; nil at the end of its range.
    private static func seed(nextTo value: String, isUpward: Bool) -> String? {
        guard let seed = UInt64(value) else { return nil }
        if isUpward { return seed < .max ? "\(seed + 1)" : nil }
        return seed > 0 ? "\(seed - 1)" : nil
    }

    /// Returns the step above or below a `value` that is not among the `steps`, such as a typed
    /// `33ms`. If the value is not a number, the result is the first step.
    private func nearestStep(to value: String, isUpward: Bool) -> String? {
        guard let number = Self.number(value) else { return steps.first }
        if isUpward { return steps.first { magnitude(ofStep: $0) > number } }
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
}

extension Parameter {
    init(_ setting: Setting) {
        self.init(
            name: setting.name, group: setting.group.rawValue, steps: setting.menuSteps,
            restartsRun: !setting.canChangeWhileRunning)
    }
}

// MARK: Text

/// The menu shows a typed value, such as `50ms` or `0.1`, as a phrase: `50 ms` or `10 %`.
extension Parameter {
    /// The name that the menu shows: the usual spelling of `name`. Commands and options accept it.
    var label: String { Setting.usualName(of: name) }

    func phrase(for value: String) -> String {
        specialPhrase(for: value) ?? addingUnit(to: value)
    }

    /// Returns the phrase for a value that has a special meaning; nil for an ordinary value.
    private func specialPhrase(for value: String) -> String? {
        switch (name, value) {
        case ("topology", _): ClusterTopology.named(value)?.title ?? value
        // The arrow is a hint: the right arrow key steps to the preset of the challenge.
        case ("preset", "none"): "none (→ the challenge)"
        case ("rate", "0"), ("flood-publish-limit", "0"): "none"
        case ("rest", "none"): "none (random arrivals)"
        case ("batch-interval", "0ms"): "0 ms (no batching)"
        case ("dissemination", "flood"): "flood (all neighbours)"
        case ("bandwidth", "none"), ("link-bandwidth", "none"): "unlimited"
        default: nil
        }
    }

    /// Returns `value` with the parameter's unit, if it has one: `2 requests/s`, `3 nodes`.
    private func addingUnit(to value: String) -> String {
        switch name {
        case "rate": "\(value) requests/s"
        case "rest": "\(value.spaced) between values"
        case "latency" where Int(value) != nil: "\(value) ms"
        case "nemesis-interval": "\(value) s"
        case "loss", "gossip-factor", "silent-nodes": Double(value).map(Self.percentage) ?? value
        case "mcache-len", "mcache-gossip": Int(value)?.withNoun("heartbeat") ?? value
        case "gossip-fanout", "dissemination-fanout": value == "1" ? "1 node" : "\(value) nodes"
        case "value-size", "idontwant-threshold", "flood-publish-limit":
            Int(value).map { "\($0) bytes" } ?? value
        default: value.spaced
        }
    }

    /// Returns `share` in per cent, to at most two decimals: 0.125 gives `12.5 %`.
    private static func percentage(_ share: Double) -> String {
        let hundredthsOfPercent = (share * 10_000).rounded()
        return (hundredthsOfPercent / 100).compactText + " %"
    }
}

extension String {
    /// The text with a blank before the unit of a duration: `50ms` becomes `50 ms`.
    fileprivate var spaced: String {
        replacing(/^(\d+)(ms|s)$/) { "\($0.output.1) \($0.output.2)" }
    }
}
