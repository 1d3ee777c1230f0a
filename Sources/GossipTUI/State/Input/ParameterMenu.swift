import Drawing
import Engine
import Formats

/// The rows of the menu of settings, with the present values of their parameters.
///
/// The rows are narrowed down in three steps:
///
/// 1. `usualParameters`: those that apply to this kind of node, simulated or real.
/// 2. `parameters`: those that the present mode offers, by default the `usualParameters`.
/// 3. `rows`: those that have an effect under the present settings.
struct ParameterMenu {
    private let state: DashboardState

    init(_ state: DashboardState) { self.state = state }

    var selected: Parameter { state.run.views.menuRow }
    private var scenario: Scenario { state.run.cluster.snapshot.scenario }

    /// The parameters that the present mode offers, whether they have an effect or not.
    var parameters: [Parameter] { state.run.mode.behavior.parameters(in: state) }

    /// The parameters that apply to this kind of node. The settings of the simulated protocol do
    /// not apply to real nodes.
    var usualParameters: [Parameter] {
        let hasProtocolSettings = state.context.refusal(of: .protocolSettings) == nil
        if hasProtocolSettings { return Parameter.allCases }

        let hasTopology = state.run.cluster.snapshot.hasSpreadingWorkload
        return Parameter.allCases.filter { parameter in
            let isOnlyForSimulatedNodes =
                ["spreading", "repair"].contains(parameter.group)
                || ["preset", "durable"].contains(parameter.name)
            if isOnlyForSimulatedNodes { return false }
            return parameter != .topology || hasTopology
        }
    }

    /// The rows of the menu: the parameters that currently have an effect, and the selected
    /// parameter.
    var rows: [Parameter] {
        let sendsAtFixedInterval = scenario.workload.valueInterval != nil
        return parameters.filter { parameter in
            if parameter == selected { return true }
            // The interval between values has a row only while the clients use one.
            if parameter.name == "value-interval", !sendsAtFixedInterval { return false }
            return inactiveReason(of: parameter) == nil
        }
    }

    /// Returns the row that is `offset` places below the selected row, or the nearest row to that.
    func row(after offset: Int) -> Parameter {
        let rows = rows
        let index = rows.firstIndex(of: selected) ?? 0
        return rows[min(max(0, index + offset), rows.count - 1)]
    }

    /// Returns the present value of `parameter`, as the user would type it.
    func value(of parameter: Parameter) -> String {
        switch parameter.name {
        case "speed": return state.run.clock.speed.label
        case "view": return state.run.views.namedView.rawValue
        case "theme": return state.preferences.theme.rawValue
        case "glyphs": return state.glyphs.rawValue
        default:
            guard let value = Setting.named(parameter.name)?.value(scenario) else { return "" }
            if case .flag(let isSet) = value { return isSet ? "on" : "off" }
            return value == .absent ? "none" : value.text
        }
    }

    /// Returns the value of `parameter` as the menu shows it.
    func phrase(of parameter: Parameter) -> String {
        phraseFromOtherSettings(of: parameter) ?? parameter.phrase(for: value(of: parameter))
    }

    /// Returns the phrase for a row whose own value does not describe what happens, because other
    /// settings override or refine it; nil for any other row.
    private func phraseFromOtherSettings(of parameter: Parameter) -> String? {
        let workload = scenario.workload
        switch parameter.name {
        // Paced clients broadcast by a schedule, and not at the rate.
        case "rate" where workload.isPaced: return schedulePhrase
        // The rest is the clients' break between values. Those with a fixed interval ignore it.
        case "rest" where workload.valueInterval != nil: return "none"
        // Name a protocol from the user's file by that file, and pure gossip as textbooks do:
        // `push`, `pull` or `push-pull`.
        case "dissemination": return scenario.protocolFile?.name ?? scenario.textbookGossipName
        default: return nil
        }
    }

    /// The schedule of paced clients in words, such as `one at a time`.
    private var schedulePhrase: String {
        if let interval = scenario.workload.valueInterval { return "one every \(interval.spaced)" }

        // If nodes collect values in batches, the clients send a burst of values each time.
        let hasBatches = scenario.broadcastProtocol.batching != .eager
        return hasBatches ? "\(Workload.burstSize) at a time" : "one at a time"
    }

    /// Returns the reason why `parameter` currently has no effect; nil if it has an effect.
    func inactiveReason(of parameter: Parameter) -> String? {
        switch parameter.name {
        case "theme": state.display.hasColor ? nil : "no colours here"
        case "glyphs": state.display.hasUnicode ? nil : "ASCII only"
        default: parameter.inactiveReason(in: scenario)
        }
    }
}
