import Engine
import Files
import Formats
import Text

/// The runs of one scenario, which differ only in their seeds.
typealias RunSeries = (scenario: Scenario, outcomes: [RunOutcome])

/// The notices that qualify a verdict, such as `caution` and `PARTIAL`. The reports on runs, races
/// and sweeps all have them in the same words.
extension Fact {
    /// Returns the lines that say why the results may mislead, for each of these that applies:
    ///
    /// 1. A run uses a flawed model of an earlier release. The notice suggests a run with today's
    ///    models, and `command` turns that scenario into a shell command.
    /// 2. The metrics of a protocol file were read after the time limit had ended the faults.
    /// 3. The values are so large that the protocol's model is unreliable.
    /// 4. Batches arrive just as the timers of their receivers tick.
    static func cautionLines(
        on series: [RunSeries], columns: Int = 80, command: (Scenario) -> String = \.command
    ) -> [String] {
        let scenarios = series.map(\.scenario)
        let cautions = [
            Fact(endOfFaultsIn: series), Fact(limitOfModelIn: scenarios),
            Fact(arrivalsAtTicksIn: scenarios),
        ]

        var lines = LegacyNotice(on: scenarios, command: command).lines(columns: columns)
        for caution in cautions.compactMap(\.self) { lines += caution.lines(columns: columns) }
        return lines
    }

    /// Creates the verdict on the runs that their `script`, the timed commands of `--do`, has ended
    /// early; nil if there are none.
    ///
    ///     PARTIAL      2 of 5 runs ended after 3.000 simulated seconds, before the final
    ///                  reads: such a run is neither valid nor invalid
    init?(earlyEndsIn series: [RunSeries]) {
        let earlySeries = series.filter { $0.outcomes.contains(where: \.endsEarly) }
        guard let scenario = earlySeries.first?.scenario, let end = scenario.script?.end else {
            return nil
        }

        // The text names the time of the end only if it is the same for all these runs.
        let hasOneEnd = earlySeries.allSatisfy { $0.scenario.script?.end == end }
        let ending = scenario.earlyEndText(after: hasOneEnd ? end.sinceStart : nil)

        let outcomes = series.flatMap(\.outcomes)
        let earlyCount = outcomes.count(where: \.endsEarly)
        let runs = "\(earlyCount) of \(outcomes.count.groupedWithNoun("run"))"
        var text = "\(runs) \(ending): such a run is neither valid nor invalid"

        let stoppedCount = outcomes.count(where: \.hasStoppedValues)
        if stoppedCount > 0 { text += ", but in \(stoppedCount), a value had stopped spreading" }
        self.init("PARTIAL", text)
    }
}

/// The notices about the timed commands of a run, which the user gives with `--do`.
extension Scenario {
    /// Returns the words for a run that its commands have ended early, such as `ended after 3.000
    /// simulated seconds, before convergence`. Without a `duration`, they name no time.
    func earlyEndText(after duration: TimeSpan?) -> String {
        let regularEnd = endsAtConvergence ? "convergence" : "the final reads"
        guard let duration else { return "ended before \(regularEnd)" }
        return "ended after \(duration.inSeconds.fixed(3)) simulated seconds, before \(regularEnd)"
    }

    /// The fact with the commands of the run; nil if there are none, or no text for them.
    var commandsFact: Fact? {
        guard let lines = script?.lines, !lines.isEmpty else { return nil }
        return Fact("commands", lines.listed(atMost: 12))
    }

    /// Prints a warning for each command that had no effect in any of the `outcomes`.
    static func warnAboutUnusedCommands(in outcomes: [RunOutcome]) {
        guard let first = outcomes.first else { return }
        let neverUsed = first.unusedCommands.filter { command in
            outcomes.allSatisfy { $0.unusedCommands.contains(command) }
        }
        warnAboutUnusedCommands(listedIn: neverUsed)
    }

    /// Prints a warning for each of the `commands`, whose messages were never sent.
    static func warnAboutUnusedCommands(listedIn commands: [MessageCommand]) {
        printWarnings(commands.map { "'\($0.line)' had no effect: no such message was sent" })
    }
}
