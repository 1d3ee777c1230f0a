import Engine
import JSON

/// A flag that keeps the behaviour of an earlier version, whose files imply it by lacking it.
///
/// Only a run that the flag affects states that it is off, so that other files stay as they were.
struct ImpliedOption: Sendable {
    private let name: String
    private let flag: any WritableKeyPath<Scenario, Bool> & Sendable
    private let affects: @Sendable (PlannedRun) -> Bool

    static let all = [
        ImpliedOption(name: Setting.legacyConvergence.name, flag: \.workload.hasLegacyConvergence) {
            $0.hasFaults && $0.scenario.endsAtConvergence
        },
        ImpliedOption(name: Setting.legacyRestarts.name, flag: \.hasLegacyRestarts) {
            $0.hadOtherRestarts
        },
    ]

    /// Puts the flag into `object`, the scenario of `run` as JSON, unless it is implied.
    func state(in object: inout JSONObject, of run: PlannedRun) {
        let isSet = run.scenario[keyPath: flag]
        object[name] = isSet == affects(run) ? .none : .some(.bool(isSet))
    }

    /// Sets the flag in `run` if `json`, from which its scenario was read, implies it.
    func infer(from json: JSONValue, in run: inout PlannedRun) {
        if json.value(at: name) == .none, affects(run) { run.scenario[keyPath: flag] = true }
    }
}
