import Drawing
import Engine
import Formats

/// The rows of the menu of settings, with the present values of their parameters. It stores nothing
/// of its own, but reads the state. `ParameterMenuBox` draws it.
struct ParameterMenu {
    private let state: DashboardState

    init(_ state: DashboardState) { self.state = state }

    var selected: Parameter { state.run.views.menuRow }
    private var scenario: Scenario { state.run.cluster.snapshot.scenario }

    /// The parameters that the present mode offers, whether they have an effect or not.
    var parameters: [Parameter] { state.run.mode.behavior.parameters(in: state) }

    /// The parameters that apply to this kind of node. Real nodes have no protocol settings.
    var usualParameters: [Parameter] {
        let hasProtocolSettings = state.context.refusal(of: .protocolSettings) == nil
        if hasProtocolSettings { return Parameter.allCases }

        // Of the workloads for real nodes, only those that spread values have a topology.
        let spreadsValues = state.run.cluster.snapshot.answers == nil
        return Parameter.allCases.filter { parameter in
            let isForSimulatedNodes =
                ["spreading", "repair"].contains(parameter.group)
                || ["preset", "durable"].contains(parameter.name)
            return !isForSimulatedNodes && (spreadsValues || parameter != .topology)
        }
    }

    /// The rows of the menu: the parameters that currently have an effect, and the selected
    /// parameter.
    var rows: [Parameter] {
        let hasInterval = scenario.workload.valueInterval != nil
        return parameters.filter {
            let isOffered = hasInterval || $0.name != "value-interval"
            return $0 == selected || (isOffered && inactiveReason(of: $0) == nil)
        }
    }

    /// Returns the row that is `step` places below the selected row, or the nearest row to that.
    func row(after step: Int) -> Parameter {
        let rows = rows
        let index = rows.firstIndex(of: selected) ?? 0
        return rows[min(max(0, index + step), rows.count - 1)]
    }

    /// Returns the value of `parameter` now.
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
        let workload = scenario.workload

        // Paced clients follow a schedule rather than the rate, so the row shows the schedule.
        if parameter.name == "rate", workload.isPaced {
            if let interval = workload.valueInterval { return "one every \(interval.spaced)" }
            let sendsAtOnce = scenario.broadcastProtocol.batching == .eager
            return sendsAtOnce ? "one at a time" : "\(Workload.burstSize) at a time"
        }
        if parameter.name == "rest", workload.valueInterval != nil { return "none" }

        if parameter.name == "dissemination" {
            if let file = scenario.protocolFile { return file.name }
            if let name = scenario.textbookGossipName { return name }
        }
        return parameter.phrase(for: value(of: parameter))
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
