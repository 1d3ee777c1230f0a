import Engine
import Search

/// The lines of `advise` about the programs that are built on memberlist, each of which was
/// simulated with its own defaults:
///
///     Consul       keep the defaults (p99 830 ms (792 to 880))
///                  (meets the goal in 31 of 40 runs)
///     Mimir, Loki  -memberlist.gossip-interval=150ms -memberlist.retransmit-factor=6
extension AdviceReport {
    /// The headline and a blank line, if the answer is to change nothing:
    /// `Keep the defaults of Consul: they suffice in 31 of 40 runs.`
    ///
    /// It names the programs that can keep their settings, and is omitted if there are none.
    var headlineLines: [String] {
        let unchanged = programAdvice.filter(\.givenSettingsSuffice)
        guard advice.keepsCurrent, !unchanged.isEmpty else { return [] }

        let hasGivenSettings = !question.givenValues.isEmpty
        var subject = hasGivenSettings ? "these settings" : "the defaults"
        // A single program is always named, because the others were left out, as with `--tcp`.
        let holdsForAllPrograms = unchanged.count == programAdvice.count && programAdvice.count > 1
        if !holdsForAllPrograms {
            let names = unchanged.map(\.program.name).joined(separator: ", ")
            subject += hasGivenSettings ? " in \(names)" : " of \(names)"
        }

        let runs = lowestShareText(among: [shownTrial] + unchanged.compactMap(\.recommendedTrial))
        return ["Keep \(subject): they suffice\(runs).", ""]
    }

    /// Returns ` in 31 of 40 runs` for the trial in which the lowest share of runs meets the goals;
    /// empty if all runs meet them.
    private func lowestShareText(among trials: [Trial]) -> String {
        // Only a trial in which some run misses the goals has these counts.
        let counts = trials.compactMap(\.runsMeetingGoals)
        let lowestShare = counts.min { left, right in
            // This compares the fractions `metCount / runCount` without dividing.
            left.metCount * right.runCount < right.metCount * left.runCount
        }
        return lowestShare.map { " in \($0.metCount) of \($0.runCount) runs" } ?? ""
    }

    /// Returns the line for the program's users to copy, or the reason why there is none. Remarks
    /// in parentheses follow.
    func programLines(for result: ProgramAdvice) -> [String] {
        var lines: [String]
        if let configuration = result.configurationLine, !configuration.isEmpty {
            lines = [Fact(result.program.name, configuration).line]
        } else {
            lines = Fact(result.program.name, reasonForNoConfiguration(result)).lines()
        }

        if let trial = result.recommendedTrial, let shortfall = shortfall(of: trial) {
            lines += Fact("", "(\(shortfall))").lines()
        }
        if let caveat = caveat(for: result) { lines += Fact("", "(\(caveat))").lines() }
        return lines
    }

    /// Returns the assumption under which the program was simulated, such as `with up to 7
    /// --cluster.peer options, such as one DNS name`; nil if there is none.
    func caveat(for result: ProgramAdvice) -> String? {
        guard result.isSimulated, let caveat = result.program.defaultsCaveat else { return nil }
        let applies = question.conditionScenarios.contains { $0.nodeCount >= caveat.nodeCount }
        return applies ? caveat.words : nil
    }

    /// Returns why a program has no line to copy, by the first case that applies:
    ///
    /// 1. It meets the goals as it is.
    /// 2. It was not simulated.
    /// 3. The user's settings keep it from meeting the goals.
    /// 4. It cannot meet the goals.
    private func reasonForNoConfiguration(_ result: ProgramAdvice) -> String {
        var measured = ""
        if let trial = result.recommendedTrial ?? result.baselineTrial {
            measured = " (\(quantityText(search.goals[0].quantity, of: trial)))"
        }

        let meetsGoals = result.recommendedTrial != nil
        if meetsGoals { return "keep the defaults\(measured)" }

        guard result.isSimulated else {
            let maxBytes = result.program.maxGossipValueBytes
            return "not simulated: it sends a change of over \(maxBytes) bytes to all peers by TCP"
        }

        let failure =
            result.isTunable
            ? "none of its settings meet \(goalWords)"
            : "does not meet \(goalWords)\(measured), and has no settings for that"
        if result.defaultsSuffice { return "\(failure) with your settings, but its defaults do" }

        // Name the settings that are best for memberlist itself, but that the program's users
        // cannot change.
        let bestSettings = advice.bestTrial?.settings ?? []
        let changeable = bestSettings.filter { question.changeableSettingNames.contains($0.name) }
        let unexposed = result.unexposedSettings(from: changeable)
        return unexposed.isEmpty ? failure : "\(failure); it would need \(text(of: unexposed))"
    }
}
