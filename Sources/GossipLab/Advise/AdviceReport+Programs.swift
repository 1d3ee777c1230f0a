import Engine
import Formats
import Search

/// The lines of `advise` about the programs that are built on memberlist, each of which was
/// simulated with its own defaults:
///
///     Consul       keep the defaults (p99 830 ms)
///                  (meets the goal in 97 of 100 runs)
///     Mimir, Loki  -memberlist.gossip-interval=150ms -memberlist.retransmit-factor=6
extension AdviceReport {
    /// The headline and a blank line: `Keep the defaults: they suffice in 97 of 100 runs.`
    ///
    /// There is a headline only if memberlist itself and at least one program need no change.
    var headlineLines: [String] {
        let unchanged = programAdvice.filter(\.givenSettingsSuffice)
        guard advice.keepsCurrent, !unchanged.isEmpty else { return [] }

        let hasGivenSettings = !question.givenValues.isEmpty
        var subject = hasGivenSettings ? "these settings" : "the defaults"

        // The headline names the programs if it may not be true of all: if some need a change, or
        // if only one was considered, as "Mimir, Loki" is with `--tcp`.
        let doSomeNeedChange = unchanged.count < programAdvice.count
        if doSomeNeedChange || programAdvice.count == 1 {
            let names = unchanged.map(\.program.name).joined(separator: ", ")
            subject += hasGivenSettings ? " in \(names)" : " of \(names)"
        }

        let tallies = unchanged.compactMap(\.recommendedTrial?.tally)
        let lowest = tallies.reduce(shownTrial.tally) { $1.share < $0.share ? $1 : $0 }
        return ["Keep \(subject): they suffice in \(lowest.text).", ""]
    }

    func programLines(for result: ProgramAdvice) -> [String] {
        var lines: [String]
        if let configuration = result.configurationLine, !configuration.isEmpty {
            lines = [Fact(result.program.name, configuration).line]
        } else {
            lines = Fact(result.program.name, reasonForNoConfiguration(result)).lines()
        }

        if let trial = result.recommendedTrial {
            lines += Fact("", "(\(tallyText(of: trial)))").lines()
        }
        if let caveat = caveat(for: result) { lines += Fact("", "(\(caveat))").lines() }
        return lines
    }

    /// Returns the assumption under which the program was simulated, such as `with up to 7
    /// --cluster.peer options, such as one DNS name`; nil if there is none.
    func caveat(for result: ProgramAdvice) -> String? {
        guard result.isSimulated, let caveat = result.program.defaultsCaveat else { return nil }

        let isClusterLargeEnough = question.conditionScenarios.contains {
            $0.nodeCount >= caveat.nodeCount
        }
        return isClusterLargeEnough ? caveat.words : nil
    }

    /// Returns why a program has no line to copy, by the first case that applies:
    ///
    /// 1. It meets the goals with its defaults, so the line would be empty.
    /// 2. It was not simulated, because it would not gossip values of this size.
    /// 3. It misses the goals with the user's settings, but meets them with its defaults.
    /// 4. It cannot meet the goals with the settings that its users can change.
    private func reasonForNoConfiguration(_ result: ProgramAdvice) -> String {
        // The result for the first goal, such as ` (p99 830 ms)`. If no settings meet
        // the goals, it is the result before the search.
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

        // Cases 3 and 4 begin alike.
        let failure =
            result.isTunable
            ? "none of its settings meet \(goalWords)"
            : "does not meet \(goalWords)\(measured), and has no settings for that"
        if result.defaultsSuffice { return "\(failure) with your settings, but its defaults do" }

        // Case 4 says what the program lacks: the settings that the search has chosen for
        // memberlist itself, but that the program's users cannot change.
        let bestSettings = advice.bestTrial?.settings ?? []
        let chosen = bestSettings.filter { question.changeableSettingNames.contains($0.name) }
        let lacking = result.unexposedSettings(from: chosen)
        return lacking.isEmpty ? failure : "\(failure); it would need \(text(of: lacking))"
    }
}
