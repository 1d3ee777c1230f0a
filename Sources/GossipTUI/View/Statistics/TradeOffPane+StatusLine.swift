import Drawing
import Engine
import Formats
import Text

/// The row below the chart of `TradeOffPane`. Once the search has found a Pareto front, the row
/// describes the combination of settings that the user has selected on it:
///
/// ```
///  star, 200 ms  1.71 messages  485 ms
/// ```
///
/// Before that, it shows the progress of the search, or a hint.
extension TradeOffPane {
    /// The width of the progress bar of a search.
    private static let progressColumns = 8

    func statusLine(within columns: Int) -> StyledText {
        if let selected = search.selectedCombination {
            return line(about: selected, within: columns)
        }
        if search.isSearching { return .joining([progressBar], within: columns) }
        let hint = hints.first { $0.displayWidth <= columns }
        return .joining([.faint(hint ?? "")], within: columns)
    }

    /// Returns the name, the figures and the verdicts of `combination`, after the progress of the
    /// search if that is still running.
    private func line(about combination: ParetoFront.Point, within columns: Int)
        -> StyledText
    {
        func fits(_ parts: [StyledText]) -> Bool { StyledText.joining(parts).columns <= columns }

        let progress = search.isSearching ? [progressBar] : []
        let figures = Self.figures(of: combination.tradeOff)
        let findings = figures + [Self.verdicts(on: combination.results)]

        let fullName = StyledText.metric(combination.name)
        let shortName = StyledText.metric(combination.label)
        let name = fits([fullName] + figures) ? fullName : shortName

        // The chart labels the selected point with its short name, so the line drops the name if
        // that makes room for the verdicts.
        let withName = progress + [name] + findings
        let withoutName = progress + findings
        let hasVerdicts = !combination.results.isEmpty
        let dropsName = hasVerdicts && !fits(withName) && fits(withoutName)
        return .joining((dropsName ? withoutName : withName) + [searchAgainHint], within: columns)
    }

    /// Returns the verdicts and their provisos, such as "without partitions", in one piece, so that
    /// neither is cut off alone.
    private static func verdicts(on results: [ChallengeResult]) -> StyledText {
        let marks: [StyledText] = results.map { result in
            let status = Outcome(result).status
            return .label("\(result.name) ") + StyledText(status.glyph, status.style)
        }
        let provisos: [StyledText] = results.compactMap(\.passQualifier).map { .faint($0) }
        return .joining([.joining(marks, by: " ")] + provisos)
    }

    /// The hint while there is neither a front nor a search, in ever shorter forms.
    private var hints: [String] {
        if snapshot.runsProtocolFile { return ["gossip-lab sweep compares settings"] }
        return search.hasFailed && isSearchCurrent ? reasonsForFailure : invitationsToSearch
    }

    /// True if the latest search still applies to the run's cluster and load.
    private var isSearchCurrent: Bool { search.plan.appliesTo(snapshot.scenario) }

    /// The reason why the search found nothing, in ever shorter forms.
    private var reasonsForFailure: [String] {
        guard snapshot.scenario.broadcastProtocol.hasFullLossRepair else {
            return [
                "every choice loses values: turn on repair in the menu",
                "every choice loses values",
            ]
        }
        return [
            "no settings bring every value to every node within 10 s",
            "no settings are fast enough",
        ]
    }

    /// The key that starts a search, and what it does, in ever shorter forms.
    private var invitationsToSearch: [String] {
        let wouldSearchForChallenge = ParetoPlan.usesChallengePlan(snapshot.scenario)
        let short =
            "\(keys.label(for: .pareto(.toggleSearch))) finds the best "
            + (wouldSearchForChallenge ? "combinations" : "settings")
        let long = short + (wouldSearchForChallenge ? " for the challenge" : " for this cluster")
        return ["\(long), in a few seconds", long, short]
    }

    /// A hint to search again if the front was computed for a different cluster.
    private var searchAgainHint: StyledText {
        if search.isSearching || isSearchCurrent { return .empty }
        return .faint("\(keys.label(for: .pareto(.toggleSearch))) searches for yours")
    }

    private var progressBar: StyledText {
        let progress = search.finishedFraction
        let filled = Int(progress * Double(Self.progressColumns))
        return .bar(filled, of: Self.progressColumns, .bar, isThin: true)
            + .metric(" \(Int(progress * 100))") + .label(" %")
    }
}
