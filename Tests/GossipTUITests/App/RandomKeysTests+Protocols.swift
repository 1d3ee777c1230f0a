import Drawing
import Engine
import Formats
import TestSupport
import Testing

@testable import GossipTUI

/// `t`, `p` and `i` at random under every protocol. What is late is read from the screen, and
/// compared with the arrivals and the cuts of the run.
extension RandomKeysTests {
    private static let builtIn =
        DisseminationRule.all.filter { !$0.sendsNothing }.map { "--protocol \($0.name)" } + [
            "--protocol push", "--protocol pull", "--preset epidemic",
            "--preset default-node --rate 10", "--protocol plumtree --rate 20",
        ]

    private static let files = [
        "flood", "retry", "tree", "heap", "fanout", "cyclon", "gossipsub",
    ].map { "--protocol \($0).py" }

    @Test(.needsOptimizedEngine, arguments: LongTests.sample(builtIn, oneIn: 4))
    func `Map and histogram agree on who is late under a built-in protocol`(options: String) throws
    {
        try checkLateness(options, seedCount: 8)
    }

    @Test(.needsOptimizedEngine, .needsPython, arguments: LongTests.sample(files, oneIn: 7))
    func `Map and histogram agree on who is late under a protocol file`(options: String) throws {
        try checkLateness(options, seedCount: 3)
    }

    private func checkLateness(_ options: String, seedCount: Int) throws {
        var seen = Set<LatenessAudit.Case>()
        var player = try Player(options: options)
        for seed in 0..<(LongTests.areWanted ? seedCount : 1) {
            player = try Player(options: "\(options) --seed \(seed)", columns: 160, rows: 50)
            seen.formUnion(try playKeys(&player, seed: seed))
        }

        // Other protocols have no histograms for a cut, or no second value.
        let scenario = player.clusters.first.scenario
        var expected: Set<LatenessAudit.Case> = [.noFault]
        if !scenario.detectsFailures, scenario.broadcastProtocol.traits.goal == nil {
            expected.insert(.finishedFigure)
            if !scenario.endsAtConvergence { expected.formUnion([.blocked, .unfinishedPeriod]) }
            let repairs =
                scenario.broadcastProtocol.hasFullLossRepair || options.contains(/retry|tree|heap/)
            if repairs, !scenario.endsAtConvergence { expected.insert(.heldUpByCut) }
            // The tiles of a rumour show the states of its nodes.
            if repairs, !options.contains("rumor") { expected.insert(.orangeNodes) }
            if options.contains(/flood$|hub|plumtree/) { expected.insert(.lateValueOmitted) }
        }
        let unseen = expected.subtracting(seen)
        #expect(LongTests.areWanted ? unseen.isEmpty : unseen != expected, "\(unseen)")
    }

    /// Plays the README's keys and then random keys, checks the screen three times after each, and
    /// returns the cases that occurred.
    private func playKeys(_ player: inout Player, seed: Int) throws -> Set<LatenessAudit.Case> {
        var random = RandomStream(seed: UInt64(seed), purpose: .faults)
        player.state.preferences.latencyMeasure = .delivery
        player.play(for: 1 + random.integer(below: 2_500))

        let choices: [Key] = ["t", "p", "p", "i"]
        let keys = (0..<8).map {
            seed == 0 && $0 < 4 ? choices[$0] : choices[random.integer(below: 4)]
        }
        var audit = LatenessAudit()
        for key in keys {
            let depth = player.model.runStack.count
            let earlier = player
            player.press(key)
            if player.model.runStack.count != depth || player.now < earlier.now {
                audit.checkFigures(atEndOf: earlier)
            }
            for limit in [300, 1_000, 2_500] {
                player.play(for: 1 + random.integer(below: limit))
                try audit.check(player)
            }
        }
        audit.checkFigures(atEndOf: player)
        return audit.cases
    }
}

/// The checks of the screens of one session.
private struct LatenessAudit {
    enum Case {
        case noFault
        case orangeNodes
        case blocked
        case heldUpByCut
        case lateValueOmitted
        case unfinishedPeriod
        case finishedFigure
    }

    /// A maximum that stood on the screen without any pending delivery.
    private struct Figure {
        let values: [Int]
        let maximum: Double
        let includesLate: Bool
        let note: Comment
    }

    private(set) var cases = Set<Case>()
    private var figures: [Figure] = []
    /// The longest time that a flood may take without faults, under any of the settings so far.
    private var slowestFlood = 0.0

    mutating func check(_ player: Player) throws {
        let run = player.clusters.first.history.run
        let commands = player.clusters.first.session.arguments?.shellCommand ?? ""
        let note: Comment = "\(commands)\n\(render(player.state).text)"
        let paths = (0..<player.state.run.cluster.snapshot.valueCount).compactMap {
            run.arrivals(of: ValueID($0))
        }
        let present = ReplayedRun.Part(scenario: run.currentScenario, paths: [])
        slowestFlood = max(slowestFlood, present.bound + 60)
        for path in paths { checkCuts(of: run, against: path, note) }
        checkMap(of: player, note)

        guard let comparison = player.comparison, let sides = comparison.measuredSides else {
            return
        }
        if comparison.controlRunResult?.hasOmittedValues == true { cases.insert(.lateValueOmitted) }
        let headings = try player.histogramHeadings()
        for (index, side) in sides.both.enumerated()
        where index == 1 || comparison.change.faults != nil {
            var values = side.period.values.clamped(
                to: 0..<player.state.run.cluster.snapshot.valueCount)
            if comparison.controlRunResult != nil { values = values.prefix(side.valueCount) }

            // A cut also answers for the earlier values that were still spreading.
            let isSinceCut = comparison.change.faults != nil && index == 1
            let caught = paths.filter {
                isSinceCut && $0.value.index < side.period.values.lowerBound
            }
            .compactMap { $0.caught(at: side.period.start) }
            // Before a cut, a value that was still spreading at a later change is left out.
            let change = run.latestPeriodBoundary.map(\.at).flatMap {
                index == 0 && $0 > side.period.start ? $0 : nil
            }
            let own = paths.filter { path in
                values.contains(path.value.index) && change.flatMap(path.caught(at:)) == nil
            }
            let figure = checkHeading(headings[index], of: (own, caught), side, note)
            if let figure {
                figures.append(
                    Figure(
                        values: own.map(\.value.index), maximum: figure,
                        includesLate: isSinceCut, note: note))
            }
        }
    }

    /// Checks that a value is late nowhere if it has met no cut, and late wherever it was behind a
    /// cut for longer than it can take to get there.
    private mutating func checkCuts(
        of run: WatchedRun, against path: ValueArrivals, _ note: Comment
    ) {
        let end = path.arrivals.last?.at ?? path.acceptedAt
        let begun = run.faultLog.cuts.filter { $0.period.start <= end }
        let met = begun.filter { $0.period.end >= path.acceptedAt }
        // A failure detector remembers a cut.
        if (run.scenario.detectsFailures ? begun : met).isEmpty {
            #expect(path.lateNodes.isEmpty, "value \(path.value): \(note)")
            cases.insert(.noFault)
        }

        for cut in met where cut.period.start <= path.acceptedAt && path.acceptedAt < cut.period.end
        {
            let before = path.arrivals.filter { $0.at < cut.period.end }
            let hasStalled = before.allSatisfy { $0.at + .milliseconds(700) < cut.period.end }
            // A value that is still at its origin may wait for a timer, and never meet the cut.
            guard hasStalled, before.count > 1 else { continue }
            for arrival in path.arrivals
            where cut.links.contains(from: path.origin, to: arrival.node) {
                // Gossip may bring the value sooner than a flood over many hops would have.
                guard (arrival.at - path.acceptedAt).inMilliseconds > slowestFlood else { continue }
                #expect(path.lateNodes.contains(arrival.node), "value \(path.value): \(note)")
                cases.insert(.heldUpByCut)
            }
        }
    }

    /// Checks that the orange nodes are the late nodes of the value on the map.
    private mutating func checkMap(of player: Player, _ note: Comment) {
        // Under load, the map shows the value only on request.
        var player = player
        player.state.run.selection.isFocusOnMap = true

        let state = player.state
        let hasOwnColors =
            state.run.suspicionView != nil
            || state.run.cluster.snapshot.protocolState.markings.contains(where: \.hasColors)
        guard let path = state.run.shownValue.arrivalsByCluster[0], !hasOwnColors,
            state.run.cluster.awaitedValue == nil
        else { return }

        // The ends of the message that crossed the cut have a colour of their own.
        let crossing =
            state.run.cluster.snapshot.blockedLinks.isEmpty
            ? state.run.cluster.details.arrivalAcrossCut(inCluster: 0) : nil
        let ends = NodeSet([crossing?.node, crossing?.source].compactMap(\.self))
        let orange = player.orangeNodes
        #expect(orange.union(ends) == path.lateNodes.union(ends), note)
        if !orange.isEmpty { cases.insert(.orangeNodes) }
    }

    /// Checks the numbers above a histogram, and returns its maximum if that is finished.
    private mutating func checkHeading(
        _ heading: String, of values: (own: [ValueArrivals], caught: [ValueArrivals]),
        _ side: ComparedValues, _ note: Comment
    ) -> Double? {
        let paths = values.own
        let counts = HeadingCounts(heading)
        let lateCount = (paths + values.caught).reduce(0) { $0 + $1.lateNodes.count }
        let absentCount = paths.reduce(0) { $0 + 25 - $1.arrivals.count }
        let maximum = heading.firstMatch(of: /max (\d+)/).flatMap { Double($0.1) }
        if side.backlog.underWay.deliveryCount > 0 {
            let hasFigure = maximum != nil || counts.late + counts.missing > 0
            #expect(hasFigure || heading.contains("under way"), note)
            cases.insert(.unfinishedPeriod)
        }

        guard side.selection == .all else {
            #expect(counts.late == 0, note)
            guard let maximum else { return nil }
            if lateCount > 0 { cases.insert(.lateValueOmitted) }

            // An incomplete value may or may not be held up.
            let timely = paths.filter(\.lateNodes.isEmpty)
            let least = Self.longest(
                in: timely.filter { $0.arrivals.count == 25 }, includesLate: false)
            let most = Self.longest(in: timely, includesLate: false)
            let margin = Self.rounding(of: maximum)
            #expect((least - margin...most + margin).contains(maximum), note)
            return absentCount + lateCount > 0 ? nil : maximum
        }

        let absentInAll = values.caught.reduce(absentCount) { $0 + 25 - $1.arrivals.count }
        let heldUpCount = side.lateOrMissingCount(.delivery)
        #expect(heldUpCount == lateCount + absentInAll - side.backlog.underWay.deliveryCount, note)
        // A crowded heading has room for only the missing deliveries.
        let omitsLate = counts.missing > 0 && counts.late == 0
        #expect(omitsLate || counts.late == lateCount, note)
        #expect(lateCount + counts.missing == heldUpCount, note)
        if counts.missing > 0 { cases.insert(.blocked) }

        guard let maximum else { return nil }
        let caughtLatencies = values.caught.flatMap { path in
            path.arrivals.filter { $0.at > side.period.start }
                .map { ($0.at - path.acceptedAt).inMilliseconds }
        }
        let longest = caughtLatencies.reduce(Self.longest(in: paths, includesLate: true), max)
        #expect(abs(maximum - longest) <= Self.rounding(of: maximum), note)
        #expect(heldUpCount == lateCount, note)
        return side.backlog.underWay.deliveryCount > 0 ? nil : maximum
    }

    /// Lets the run go on, with all cuts healed, and checks that no finished figure is exceeded.
    mutating func checkFigures(atEndOf player: Player) {
        var run = player.clusters.first.history.run
        run.apply(ClusterCommand.heal)
        run.apply(ClusterCommand.change(.rate(0)))
        run.run(until: run.now + .seconds(8))

        for figure in figures {
            let paths = figure.values.compactMap { run.arrivals(of: ValueID($0)) }
            let longest = Self.longest(in: paths, includesLate: figure.includesLate)
            #expect(longest <= figure.maximum + Self.rounding(of: figure.maximum), figure.note)
            cases.insert(.finishedFigure)
        }
        figures = []
    }

    private static func longest(in paths: [ValueArrivals], includesLate: Bool) -> Double {
        let times = paths.flatMap { path in
            path.arrivals.filter { includesLate || !path.lateNodes.contains($0.node) }
                .map { ($0.at - path.acceptedAt).inMilliseconds }
        }
        return times.max() ?? 0
    }

    /// Returns the milliseconds by which a time on the screen may differ from the measurement.
    /// Whole hops are shown without their jitter.
    private static func rounding(of shown: Double) -> Double {
        Int(shown) % 100 == 0 ? 5 + shown / 50 : 0.5
    }
}
