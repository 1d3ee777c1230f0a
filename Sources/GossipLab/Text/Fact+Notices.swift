import Engine
import Files
import Formats
import Text

/// The runs of one scenario, which differ only in their seeds.
typealias RunSeries = (scenario: Scenario, outcomes: [RunOutcome])

/// The notices that qualify a verdict, which every report has in the same words.
extension Fact {
    /// Returns the lines that warn of earlier models, and of the limits of today's. `command`
    /// returns the shell command for a scenario.
    static func cautionLines(
        on series: [RunSeries], columns: Int = 80, command: (Scenario) -> String = \.command
    ) -> [String] {
        let scenarios = series.map(\.scenario)
        let cautions = [
            Fact(endOfFaultsIn: series), Fact(limitOfModelIn: scenarios),
            Fact(arrivalsAtTicksIn: scenarios),
        ]
        return LegacyNotice(on: scenarios, command: command).lines(columns: columns)
            + cautions.flatMap { $0?.lines(columns: columns) ?? [] }
    }

    /// Creates the verdict on the runs that their commands have ended early; nil if there are none.
    init?(earlyEndsIn series: [RunSeries]) {
        let early = series.filter { $0.outcomes.contains(where: \.endsEarly) }
        guard let first = early.first?.scenario, let end = first.script?.end else { return nil }

        let outcomes = series.flatMap(\.outcomes)
        let count = outcomes.count(where: \.endsEarly)
        let hasOneEnd = early.allSatisfy { $0.scenario.script?.end == end }
        let stoppedCount = outcomes.count(where: \.hasStoppedValues)
        self.init(
            "PARTIAL",
            "\(count) of \(outcomes.count.groupedWithNoun("run")) "
                + first.earlyEndText(after: hasOneEnd ? end.sinceStart : nil)
                + ": such a run is neither valid nor invalid"
                + (stoppedCount > 0
                    ? ", but in \(stoppedCount), a value had stopped spreading" : ""))
    }
}

extension Scenario {
    /// Returns the predicate for a run that its commands have ended early, after `duration`.
    func earlyEndText(after duration: TimeSpan?) -> String {
        let time = duration.map { " after \($0.inSeconds.fixed(3)) simulated seconds," }
        return "ended\(time ?? "") before \(endsAtConvergence ? "convergence" : "the final reads")"
    }

    /// The fact with the commands of the run; nil if there are none, or no text for them.
    var commandsFact: Fact? {
        guard let lines = script?.lines, !lines.isEmpty else { return nil }
        return Fact("commands", lines.listed(atMost: 12))
    }

    /// Prints a warning for each command that had no effect in any of the `outcomes`.
    static func warnAboutUnusedCommands(in outcomes: [RunOutcome]) {
        warnAboutUnusedCommands(
            listedIn: outcomes.first?.unusedCommands.filter { command in
                outcomes.allSatisfy { $0.unusedCommands.contains(command) }
            } ?? [])
    }

    /// Prints a warning for each of the `commands`, whose messages were never sent.
    static func warnAboutUnusedCommands(listedIn commands: [MessageCommand]) {
        printWarnings(commands.map { "'\($0.line)' had no effect: no such message was sent" })
    }
}
