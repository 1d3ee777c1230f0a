import Engine
import Formats

/// The warning that runs have flawed earlier models, with the way to today's. It is empty if no run
/// has such a model.
struct LegacyNotice {
    private let warnings: [Fact]
    /// The command that makes the first such run with today's models; nil if there is none.
    private let remedy: Fact?

    /// Creates the notice on `scenarios`. `command` returns the shell command for a scenario.
    init(on scenarios: [Scenario], command: (Scenario) -> String = \.command) {
        let used = scenarios.map { PlannedRun($0).flawedLegacyModels }
        warnings = LegacyModel.all.filter(used.joined().contains).map {
            Fact("old model", "\($0.title): \($0.flaw ?? "")")
        }
        let first = zip(scenarios, used).first { !$1.isEmpty }?.0
        remedy = first?.withoutLegacyModels.map { Fact("for today's", command($0)) }
    }

    /// The warnings and the command.
    var facts: [Fact] { warnings + [remedy].compactMap(\.self) }

    /// Returns the lines for a report. The command stays in one line, so that it can be copied.
    func lines(columns: Int = 80) -> [String] {
        warnings.flatMap { $0.lines(columns: columns) } + [remedy?.line].compactMap(\.self)
    }

    /// Prints the notice on standard error, for output that is no report.
    func printWarnings() { Scenario.printWarnings(facts.map { "\($0.name): \($0.text)" }) }
}
