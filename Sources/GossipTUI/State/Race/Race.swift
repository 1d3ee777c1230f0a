import Drawing
import Engine
import Formats
import Text

/// The state of `RaceMode`: two to four clusters with different settings.
///
/// The clusters are compared in two ways. On the maps, single values start in all clusters at once,
/// as the `course` says. The statistics view shows a *load test* instead: separate runs, in which
/// clients send values.
struct Race: Hashable {
    var names: [String]
    var course = RaceCourse()
    var loadTestScenarios: [Scenario] = []
    /// The snapshots of the load test; empty until its statistics are shown.
    var loadTests: [ClusterSnapshot] = []
    /// The time at which the race started its latest value; nil before the first value.
    var latestValueRequestTime: Instant?
    /// The time that the slowest cluster is expected to need for a value.
    var expectedTime = TimeSpan.zero
    /// The number of laps that were finished when the previous value was due to start. If `course`
    /// has finished more by now, a lap has just ended.
    var lapCountAtLastValue = 0
    /// The time at which the race has paused on the result of a lap; nil if it has not.
    var lapPauseTime: Instant?
    /// The quantity that the chart of a value's progress plots over time.
    var curveMeasure = CurveChart.Measure.reached

    /// The settings of each cluster, which are those of its load test.
    var scenarios: [Scenario] { loadTestScenarios }

    /// True if some cluster spreads values only in rounds of gossip, and not by forwarding them.
    var hasGossip: Bool { scenarios.contains { $0.estimatedGossipTime > .zero } }

    /// Returns the mode of gossip of the cluster at `index`, if gossip alone spreads its values.
    /// Returns nil otherwise, and also while the race lacks its scenarios.
    func gossipOnlyMode(of index: Int) -> AntiEntropy.Mode? {
        guard scenarios.count == names.count else { return nil }
        let spreading = scenarios[index].broadcastProtocol
        return spreading.rule.sendsNothing ? spreading.antiEntropy?.mode : nil
    }

    /// True if the screen charts the value's progress, given enough room. The chart helps with
    /// gossip, where the maps explain little. With three clusters, it fills a fourth map's place.
    var hasChart: Bool { hasGossip || names.count == 3 }

    var bothOrAll: String { names.count == 2 ? "both" : "all" }

    // MARK: Naming the clusters

    private static let maxNameLength = 32

    /// Returns the names after a change of the scenarios. If the names were derived from the
    /// `previous` scenarios, they are derived again. If the user has given any, they all stay.
    func updatedNames(changing previous: [Scenario], to scenarios: [Scenario]) -> [String] {
        let unnamed: [String?] = previous.map { _ in nil }
        let areDerived = names == Self.names(of: previous, given: unnamed)
        return areDerived ? Self.names(of: scenarios, given: unnamed) : names
    }

    /// Returns a different name for each scenario.
    ///
    /// A scenario whose entry in `given` is nil is named by what sets it apart: if two scenarios
    /// differ only in their topology, they may be `grid` and `heap`. If a name is empty or occurs
    /// twice, all scenarios get `placeholders`.
    static func names(of scenarios: [Scenario], given: [String?]) -> [String] {
        let phrases = describingPhrases(of: scenarios)
        let fullNames = scenarios.indices.map { index -> String in
            if let name = given[index] {
                // The user types `total` for the topology that links all nodes. Show its title.
                return name == ClusterTopology.total.name ? ClusterTopology.total.title : name
            }
            let distinctive = phrases[index].filter { phrase in
                let isSharedByAll = phrases.allSatisfy { $0.contains(phrase) }
                return !isSharedByAll
            }
            return distinctive.joined(separator: " ")
        }

        let short = fullNames.map { $0.shortened(to: maxNameLength) }
        let areDistinct = Set(short).count == short.count
        return areDistinct && !short.contains("") ? short : placeholders(count: short.count)
    }

    /// Returns the phrases that describe each scenario: its `briefPhrases`, or its `optionPhrases`
    /// if the brief phrases of two scenarios are the same.
    private static func describingPhrases(of scenarios: [Scenario]) -> [[String]] {
        let brief = scenarios.map(briefPhrases)
        let areDistinct = Set(brief).count == brief.count
        return areDistinct ? brief : scenarios.map(optionPhrases)
    }

    /// Returns the settings of `scenario` in a few words each, such as `grid` and `flood`.
    ///
    /// A repair of lost values that is built into the protocol is described as `no anti-entropy`.
    /// If GossipSub, which has such a repair, races a flood without anti-entropy, both then
    /// share that phrase. It stays out of the names, which need only tell the protocols apart.
    private static func briefPhrases(of scenario: Scenario) -> [String] {
        let noAntiEntropy = ScenarioPhrase.noRepair.text
        return scenario.phrases(isBrief: true).map { phrase in
            let isBuiltInRepair = phrase.topic == .ownRepair
            return isBuiltInRepair ? noAntiEntropy : phrase.text
        }
    }

    /// Returns the command-line options of `scenario` without their dashes: `batch-interval 50ms`.
    private static func optionPhrases(of scenario: Scenario) -> [String] {
        scenario.settingValues
            .map { option in option.value.arguments(of: option.name).joined(separator: " ") }
            .filter { !$0.isEmpty }
            .map { String($0.trimmingPrefix("--")) }
    }

    /// Returns names for clusters that cannot be told apart in a few words.
    static func placeholders(count: Int) -> [String] {
        count == 2 ? ["left", "right"] : Array(["A", "B", "C", "D"].prefix(count))
    }

    /// Returns the names in a phrase: `grid against heap`, `grid, heap and ring`.
    static func title(of names: [String]) -> String {
        names.count > 2 ? names.joinedWithAnd : names.joined(separator: " against ")
    }
}
