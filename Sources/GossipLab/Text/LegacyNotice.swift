import Engine
import Formats

/// The warning that runs use a flawed `LegacyModel`, the behaviour of an earlier release:
///
///     old model    memberlist as in 0.6.0: values reach nodes that were declared dead
///     for today's  gossip-lab run …
///
/// The notice is empty if no run uses such a model.
struct LegacyNotice {
    private let warnings: [Fact]
    /// The command that repeats the first affected run with today's models; nil if no run is
    /// affected, or if its scenario cannot be converted.
    private let remedy: Fact?

    /// `command` returns the shell command for a scenario.
    init(on scenarios: [Scenario], command: (Scenario) -> String = \.command) {
        let modelsByScenario = scenarios.map { PlannedRun($0).flawedLegacyModels }

        // Each model is named once, however many runs use it. All of them have a `flaw`.
        let usedModels = LegacyModel.all.filter(modelsByScenario.joined().contains)
        warnings = usedModels.map { Fact("old model", "\($0.title): \($0.flaw ?? "")") }

        let firstAffected = modelsByScenario.firstIndex { !$0.isEmpty }
        if let firstAffected, let corrected = scenarios[firstAffected].withoutLegacyModels {
            remedy = Fact("for today's", command(corrected))
        } else {
            remedy = nil
        }
    }

    var facts: [Fact] {
        guard let remedy else { return warnings }
        return warnings + [remedy]
    }

    /// The command stays in one line, so that it can be copied.
    func lines(columns: Int = 80) -> [String] {
        var lines = warnings.flatMap { $0.lines(columns: columns) }
        if let remedy { lines.append(remedy.line) }
        return lines
    }

    /// Prints the notice on standard error, for a command that prints no text report.
    func printWarnings() { Scenario.printWarnings(facts.map { "\($0.name): \($0.text)" }) }
}
