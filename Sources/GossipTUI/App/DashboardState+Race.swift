import Drawing
import Engine
import Formats
import Lessons

/// Races.
extension DashboardState {
    /// Prompts for rivals, or ends the race: its first cluster continues alone.
    mutating func toggleRace() -> Action? {
        guard let race else { return apply(.type("race ")) }
        notice = "the race is over; \(race.names[0]) continues"
        (self.race, speed) = (nil, .opening)
        return .toggleRace
    }

    /// Starts a race in slow motion, one value at a time.
    mutating func start(race scenarios: [Scenario], names: [String]) -> Action? {
        // A restarted race keeps the workload of its load test.
        let scenarios = scenarios.map { $0.withRequests(of: race?.scenarios.first) }
        resetKeepingChoices(nodeCount: scenarios[0].nodeCount)
        (mode, view) = (.watching, .map)
        let times = scenarios.map { max(ArrivalMap.expectedTime(in: $0), $0.gossipTime) }
        speed = .slowMotion(of: times.reduce(.zero, max))
        let rivals = scenarios.dropFirst().map { scenario in
            var rival = snapshot
            rival.scenario = scenario
            return rival
        }
        let started = Race(names: names, rivals: rivals, course: RaceCourse(), scenarios: scenarios)
        race = started
        notice =
            "\(Race.title(of: names)): the same value starts in \(started.everyone). "
            + "\(keys.label(for: .toggleRace)) ends the race"
        return .start(scenarios.map { Chapter.Scene(name: "", scenario: $0.forRace) })
    }

    /// Starts the next value of a race if it is time.
    mutating func startHeat(in clusters: inout Clusters) {
        guard let next = nextHeat, clusters.now >= next, let course = race?.course else { return }
        race?.latestStart = clusters.now
        clusters.startValue(at: course.nextOrigin(in: snapshot))
    }

    /// Records the progress of the race's values, and focuses on the latest value.
    mutating func followRace(in clusters: Clusters) {
        guard race?.course != nil, !clusters.rivals.isEmpty else { return }
        let (snapshots, runs) = (snapshots, clusters.all)
        race?.course?.follow(snapshots) { side, value in runs[side].arrivals(of: value) }
        if selectedValue == nil { focus = race?.course?.heats.last?.value }
    }
}

extension Scenario {
    /// The scenario for a cluster in a race, which supplies the values. Clients are silent until
    /// the race ends, and then send one value at a time.
    var forRace: Scenario {
        var scenario = self
        (scenario.workload.rate, scenario.workload.rest) = (0, Scenario.playground.workload.rest)
        scenario.workload.timeLimit = .seconds(86_400)
        return scenario
    }

    /// Returns the scenario with a workload for the load test. A scenario without clients or
    /// without a time limit gets the workload of `previous`, or else the default workload.
    fileprivate func withRequests(of previous: Scenario?) -> Scenario {
        guard workload.rate == 0 || workload.timeLimit == nil else { return self }
        var scenario = self
        scenario.workload = previous?.workload ?? Workload()
        return scenario
    }
}
