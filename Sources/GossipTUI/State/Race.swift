import Drawing
import Engine
import Formats
import Text

/// A race: up to three clusters that run beside the first, for comparison.
struct Race: Hashable {
    /// The names of all clusters.
    let names: [String]
    /// The latest snapshots of the clusters after the first.
    var rivals: [ClusterSnapshot]
    /// The values that start in all clusters at the same moment; nil in a chapter of the lesson,
    /// which has its own.
    var course: RaceCourse?
    /// The scenarios of the load test; empty in a chapter.
    var scenarios: [Scenario] = []
    /// The snapshots of the load test; empty until its statistics are shown.
    var trials: [ClusterSnapshot] = []
    /// The time at which the latest value was given to a client.
    var latestStart: Instant?

    /// The number of the current value, which the header shows instead of the time; nil in a
    /// chapter.
    var headerClock: String? { course.map { "value \($0.heats.count)" } }

    /// The word for all clusters together: `both` or `all`.
    var everyone: String { names.count == 2 ? "both" : "all" }

    /// Returns different names: the given ones, or the parts that not all scenarios have, or else
    /// the `placeholders`.
    static func names(of scenarios: [Scenario], given: [String?]) -> [String] {
        let parts = scenarios.map { $0.briefPhrases }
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
        guard names.count > 2, let last = names.last else {
            return names.joined(separator: " against ")
        }
        return names.dropLast().joined(separator: ", ") + " and " + last
    }
}

extension DashboardState {
    /// True if the screen shows the statistics of a race's load test.
    var showsRaceMetrics: Bool { race?.course != nil && view == .statistics }

    /// Returns the word for a key in the footer of a race; nil to leave it out there.
    func raceWord(for binding: KeyBinding) -> String? {
        // A narrow screen drops some keys, but keeps the key that ends the race.
        let isNarrow = columns < 100
        return switch binding.action {
        case .broadcast: isNarrow ? "next" : "next value"
        case .toggleStatistics: showsRaceMetrics ? "the race" : "statistics"
        case .toggleRace: "end the race"
        case .faster, .slower: isNarrow ? nil : binding.footer
        case .step, .stepBack, .skip, .openMenu, .lesson, .wave, .again, .newSeed: nil
        case .goLive: timeline.isLive ? nil : binding.footer
        default: binding.footer
        }
    }

    /// True while the load test is still running.
    var isMeasuringRace: Bool {
        guard showsRaceMetrics, let trials = race?.trials else { return false }
        return trials.isEmpty || trials.contains { $0.phase != .finished }
    }

    /// The time at which the next value of a race starts; nil if something else comes first.
    var nextHeat: Instant? {
        // A client may still have a value that its node has not taken.
        guard let race, let course = race.course, timeline.isLive, !isOver,
            race.latestStart != now
        else { return nil }
        guard let heat = course.heats.last else {
            return speed.commandTime(
                at: .zero + min(speed.clusterTime(of: .seconds(1)), .seconds(1)))
        }
        let rest = min(speed.clusterTime(of: .seconds(4)), .seconds(1))
        if heat.isOver { return speed.commandTime(at: heat.latest + rest) }
        let isUnderWay = snapshots.contains { cluster in
            cluster.messages.contains {
                $0.role != .redundant && $0.fate != .cut && $0.fate != .lost
                    && $0.content.carries(heat.value)
            }
        }
        return isUnderWay
            ? nil
            : speed.commandTime(at: heat.latest + snapshots.map(\.stallTimeout).reduce(rest, max))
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
    /// The time without an arrival after which a value counts as stuck.
    var stallTimeout: TimeSpan {
        let spreading = scenario.broadcastProtocol
        let batch = (spreading.batching.interval ?? .zero) * 2
        // Anti-entropy cannot cross a partition until it heals.
        let isCut = sides.contains { $0 > 0 }
        // With gossip alone, the last node may be missed for many rounds.
        let roundCount: Int64 = spreading.rule.sendsNothing && !isCut ? 30 : isCut ? 0 : 3
        return batch + (spreading.antiEntropy?.interval ?? .zero) * roundCount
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
