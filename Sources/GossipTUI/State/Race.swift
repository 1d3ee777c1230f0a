import Drawing
import Engine
import Formats
import Text

/// A race: up to three clusters that run beside the first, for comparison.
struct Race: Hashable {
    /// The names of all clusters.
    var names: [String]
    /// The values that start in all clusters at the same moment.
    var course = RaceCourse()
    /// The scenarios of the load test.
    var scenarios: [Scenario] = []
    /// The snapshots of the load test; empty until its statistics are shown.
    var trials: [ClusterSnapshot] = []
    /// The time at which the latest value was given to a client.
    var latestStart: Instant?
    /// The time that the slowest cluster is expected to need for a value.
    var expectedTime = TimeSpan.zero
    /// The number of laps when a value was last due.
    var lapCount = 0
    /// The time at which the race has paused on the result of a lap; nil if it has not.
    var restTime: Instant?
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

    /// Returns different names: the given ones, or the parts that not all scenarios have, or else
    /// the `placeholders`.
    static func names(of scenarios: [Scenario], given: [String?]) -> [String] {
        // A lazy repair is part of its protocol, and would only lengthen the names.
        var parts = scenarios.map { scenario in
            scenario.phrases(isBrief: true).map { ($0.topic == .ownRepair ? .noRepair : $0).text }
        }
        // Some settings have no phrase.
        if Set(parts).count < parts.count {
            parts = scenarios.map { scenario in
                scenario.options.map { $0.value.arguments(of: $0.name).joined(separator: " ") }
                    .filter { !$0.isEmpty }.map { String($0.trimmingPrefix("--")) }
            }
        }
        let names: [String] = scenarios.indices.map { index in
            let own = parts[index].filter { part in !parts.allSatisfy { $0.contains(part) } }
            return given[index].map { $0 == Overlay.total.name ? Overlay.total.title : $0 }
                ?? own.joined(separator: " ")
        }
        let short = names.map { $0.shortened(to: 32) }
        return Set(short).count == short.count && !short.contains("")
            ? short : placeholders(count: short.count)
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
        let roundCount = 2 * (Int.bitWidth - nodeCount.leadingZeroBitCount)
        return (broadcastProtocol.roundInterval ?? .zero) * Int64(roundCount)
    }
}
