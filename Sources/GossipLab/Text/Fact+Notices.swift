import Engine
import Files
import Formats
import Text

/// The runs of one scenario, which differ only in their seeds.
typealias RunSeries = (scenario: Scenario, outcomes: [RunOutcome])

/// The notices that qualify a verdict, such as `caution` and `PARTIAL`. All reports have them in
/// the same words. Each is a `Fact`: a name, and the text beside it.
extension Fact {
    /// Returns the lines that say why the results may mislead, for each of these that applies:
    ///
    /// 1. A run simulates the flawed behaviour of an earlier release. The notice suggests the same
    ///    scenario without the flaw, which `command` turns into a shell command.
    /// 2. The metrics of a Python protocol were read after the time limit had ended the faults.
    /// 3. The values are so large that the protocol's model is unreliable.
    /// 4. Batches arrive just as the timers of their receivers tick.
    static func cautionLines(
        on series: [RunSeries], columns: Int = 80, command: (Scenario) -> String = \.command
    ) -> [String] {
        let scenarios = series.map(\.scenario)
        var lines = LegacyNotice(on: scenarios, command: command).lines(columns: columns)

        // Cases 2 to 4. Each is nil if it does not apply.
        let cautions = [
            Fact(endOfFaultsIn: series), Fact(limitOfModelIn: scenarios),
            Fact(arrivalsAtTicksIn: scenarios),
        ]
        for caution in cautions.compactMap(\.self) { lines += caution.lines(columns: columns) }
        return lines
    }

    /// Creates the verdict on the runs that their `script`, the timed commands of `--do`, has ended
    /// early; nil if there are none.
    ///
    ///     PARTIAL      2 of 5 runs ended after 3.000 simulated seconds, before the final
    ///                  reads: such a run is neither valid nor invalid
    ///
    /// The *final reads* regularly end a run, and show whether every node has every value.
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

        // In these runs, some node lacked a value that no node was spreading any more.
        let stoppedCount = outcomes.count(where: \.hasStoppedValues)
        if stoppedCount > 0 { text += ", but in \(stoppedCount), a value had stopped spreading" }
        self.init("PARTIAL", text)
    }
}

/// The notices about the timed commands of a run, which the user gives with `--do`.
extension Scenario {
    /// Returns the words for a run that its commands have ended early, such as `ended after 3.000
    /// simulated seconds, before convergence`. Without a `duration`, they name no time.
    /// *Convergence*, when the gossip has spread, is the regular end with `--until-converged`.
    func earlyEndText(after duration: TimeSpan?) -> String {
        let regularEnd = endsAtConvergence ? "convergence" : "the final reads"
        guard let duration else { return "ended before \(regularEnd)" }
        return "ended after \(duration.inSeconds.fixed(3)) simulated seconds, before \(regularEnd)"
    }

    /// The fact with the commands of the run; nil if there are none, or if the script has not kept
    /// their text.
    var commandsFact: Fact? {
        guard let lines = script?.lines, !lines.isEmpty else { return nil }
        return Fact("commands", lines.listed(atMost: 12))
    }

    /// Prints a warning for each command about a message, such as one to drop it, that had no
    /// effect in any of the `outcomes`.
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
