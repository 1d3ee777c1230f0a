import Drawing
import Engine
import Formats
import Text

/// A race: up to three clusters that run beside the first, for comparison. It is the state of
/// `RaceMode`.
///
/// The clusters are compared in two ways. On the maps, single values start in all clusters at once,
/// from one origin after the other; a *lap* ends when each running node has been the origin. The
/// statistics view shows a *load test* instead: separate runs, in which clients send values.
struct Race: Hashable {
    /// The names of all clusters.
    var names: [String]
    /// The values that start in all clusters at the same moment.
    var course = RaceCourse()
    /// The scenarios of the load test.
    var scenarios: [Scenario] = []
    /// The snapshots of the load test; empty until its statistics are shown.
    var loadTests: [ClusterSnapshot] = []
    /// The time at which the latest value was given to a client.
    var latestStart: Instant?
    /// The time that the slowest cluster is expected to need for a value.
    var expectedTime = TimeSpan.zero
    /// The number of laps when a value was last due.
    var lapCount = 0
    /// The time at which the race has paused on the result of a lap; nil if it has not.
    var lapPauseTime: Instant?
    /// The measure of the chart.
    var measure = CurveChart.Measure.reached

    /// True if values spread in rounds in some cluster, whose map then explains little.
    var hasGossip: Bool { scenarios.contains { $0.gossipTime > .zero } }

    /// True if the screen has a chart of the value's progress, where it fits.
    var hasChart: Bool { hasGossip || names.count == 3 }

    /// The word for all clusters together: `both` or `all`.
    var everyone: String { names.count == 2 ? "both" : "all" }

    /// Returns the names after a change of the scenarios. Names that the user has given stay.
    func names(changing previous: [Scenario], to scenarios: [Scenario]) -> [String] {
        let unnamed: [String?] = previous.map { _ in nil }
        let areDerived = names == Self.names(of: previous, given: unnamed)
        return areDerived ? Self.names(of: scenarios, given: unnamed) : names
    }

    /// Returns a different name for each scenario. A scenario whose entry in `given` is nil is
    /// named by the phrases that not all scenarios share. If a name is empty or occurs twice, all
    /// scenarios get `placeholders`.
    static func names(of scenarios: [Scenario], given: [String?]) -> [String] {
        let phrases = describingPhrases(of: scenarios)
        let names = scenarios.indices.map { index -> String in
            if let name = given[index] {
                return name == Overlay.total.name ? Overlay.total.title : name
            }
            let distinctive = phrases[index].filter { phrase in
                !phrases.allSatisfy { $0.contains(phrase) }
            }
            return distinctive.joined(separator: " ")
        }

        let short = names.map { $0.shortened(to: 32) }
        let areUsable = Set(short).count == short.count && !short.contains("")
        return areUsable ? short : placeholders(count: short.count)
    }

    /// Returns the phrases that describe each scenario: its brief phrases or, if those do not tell
    /// all scenarios apart, its options, such as `batch-interval 50ms`.
    private static func describingPhrases(of scenarios: [Scenario]) -> [[String]] {
        // A lazy repair is part of its protocol, and would only lengthen the names.
        let brief: [[String]] = scenarios.map { scenario in
            scenario.phrases(isBrief: true).map { ($0.topic == .ownRepair ? .noRepair : $0).text }
        }
        if Set(brief).count == brief.count { return brief }

        // Some settings have no phrase.
        return scenarios.map { scenario in
            scenario.options
                .map { $0.value.arguments(of: $0.name).joined(separator: " ") }
                .filter { !$0.isEmpty }
                .map { String($0.trimmingPrefix("--")) }
        }
    }

    /// Returns names for clusters that cannot be told apart in a few words.
    static func placeholders(count: Int) -> [String] {
        count == 2 ? ["left", "right"] : Array(["A", "B", "C", "D"].prefix(count))
    }

    /// Returns the names in a phrase: `grid against heap`, `grid, heap and ring`.
    static func title(of names: [String]) -> String {
        names.count > 2 ? names.conjoined : names.joined(separator: " against ")
    }
}

extension [ClusterSnapshot] {
    /// The length of a round; nil unless all clusters spread values in the same rounds.
    var commonRound: TimeSpan? {
        let intervals: [TimeSpan?] = map { cluster in
            let spreading = cluster.scenario.broadcastProtocol
            let isSynchronous =
                spreading.rule.roundInterval != nil || spreading.antiEntropy?.clock == .synchronous
            return isSynchronous ? spreading.roundInterval : nil
        }
        return intervals.allSatisfy { $0 == intervals[0] } ? intervals[0] : nil
    }
}

extension ClusterSnapshot {
    /// Returns the number of rounds until the latest arrival of `path`; nil unless values spread in
    /// rounds that all nodes begin together.
    func roundCount(of path: ValueArrivals) -> Int? {
        guard let length = [self].commonRound, let last = path.arrivals.last else { return nil }
        return path.round(at: last.at, length: length)
    }
}

extension Scenario {
    /// The approximate time in which gossip alone reaches every node, 2 log2 n rounds; zero if
    /// nodes forward new values.
    var gossipTime: TimeSpan {
        let binaryDigitCount = Int.bitWidth - nodeCount.leadingZeroBitCount
        let roundCount = 2 * binaryDigitCount
        return (broadcastProtocol.roundInterval ?? .zero) * Int64(roundCount)
    }
}
