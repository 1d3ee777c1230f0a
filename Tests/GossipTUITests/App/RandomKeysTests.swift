import Drawing
import Engine
import Formats
import TestSupport
import Testing
import Text

@testable import GossipTUI

/// `t`, `p` and `i` in random order and at random times. The answer and both histograms are read
/// from the screen, and compared with a replay.
struct RandomKeysTests {
    enum Load: CaseIterable {
        case idle
        case busy
        /// A judged run, which starts again after `t` and `i`.
        case challenge

        var scenario: Scenario {
            guard self != .challenge else { return NamedScenario.maelstromGrid.scenario }
            var scenario = (self == .idle ? Scenario.interactiveDefault : .dashboardBase)
                .withoutAntiEntropy
            if self == .busy { scenario.workload.rate = 30 }
            return scenario
        }

        /// The outcomes that must occur. Nothing repairs a partition of the challenge's preset.
        var outcomes: Set<String> {
            let common: Set = [
                "topologies", "batches", "partition", "healing", "held up", "omitted",
                "waits for a value",
            ]
            // Under load, the caption is not about a value.
            return common.union(self == .challenge ? ["new run"] : ["repaired", "late"])
                .union(self == .idle ? ["caption"] : [])
        }
    }

    @Test(.needsOptimizedEngine, arguments: Load.allCases)
    func `The answer and both histograms agree with a replay`(load: Load) throws {
        var counts: [String: Int] = [:]
        for seed in UInt64(0)..<(LongTests.areWanted ? 40 : 1) {
            for outcome in try play(load, seed: seed) { counts[outcome, default: 0] += 1 }
        }
        // A few seeds do not reach every outcome.
        let unseen = load.outcomes.subtracting(counts.keys)
        #expect(LongTests.areWanted ? unseen.isEmpty : unseen != load.outcomes, "\(counts)")
    }

    /// Presses some keys, checks the screen twice after each, and returns the outcomes.
    private func play(_ load: Load, seed: UInt64) throws -> [String] {
        var random = RandomStream(seed: seed, purpose: .faults)
        let size = [(80, 24), (120, 40), (160, 50)][Int(seed % 3)]
        var player = Player(load.scenario.seeded(seed), columns: size.0, rows: size.1)
        player.state.run.exploration.enablesAntiEntropyAtFault = load != .challenge
        player.state.preferences.latencyMeasure = .delivery
        player.play(to: .zero + .milliseconds(Int64(1 + random.integer(below: 2_000))))
        let map = ScreenLayout(player.state).mapFrame

        var replay = ReplayedRun(player.clusters.first.session)
        var outcomes: [String] = []
        for _ in 0..<6 where player.state.run.cluster.phase == .operating {
            let key: Key = ["t", "p", "p", "i"][random.integer(below: 4)]
            let earlier = player.clusters.first.session
            player.press(key)
            for limit in [400, [300, 1_500, 4_000][random.integer(below: 3)]] {
                player.play(to: player.now + .milliseconds(Int64(1 + random.integer(below: limit))))
                guard player.state.run.cluster.phase == .operating else { break }
                replay.catchUp(with: player.clusters.first.session)
                var audit = try Audit(player, replay: replay, seed: seed)
                try audit.check(after: key, earlier: earlier)
                #expect(ScreenLayout(player.state).mapFrame == map)
                outcomes += audit.outcomes
            }
        }
        return outcomes
    }
}

/// The comparison of one screen with the replay of its session.
private struct Audit {
    let player: Player
    let replay: ReplayedRun
    let canvas: Canvas
    let answer: String
    let note: Comment
    var outcomes: [String] = []

    init(_ player: Player, replay: ReplayedRun, seed: UInt64) throws {
        let session = player.clusters.first.session
        self.player = player
        self.replay = replay
        let screen = player.renderedScreen()
        canvas = screen.canvas
        answer = try screen.text(of: .changeSummary).replacing(",", with: "")
        note =
            "seed \(seed), --do '\((session.timedLines ?? []).joined(separator: " "))'\n\(canvas.text)"
    }

    mutating func check(after key: Key, earlier: Session) throws {
        // A setting that was changed during a cut is compared after the repair.
        let comparison = player.comparison
        if key == "p", comparison != nil, comparison?.change.faults == nil {
            let cut = try #require(replay.cut)
            #expect(replay.settings.last?.instant ?? .zero >= cut.mark.instant, note)
            #expect(player.state.run.cluster.snapshot.blockedLinks.isEmpty, note)
            return try check(
                after: comparison?.change.kind == .batching ? "i" : "t", earlier: earlier)
        }

        if key == "p" {
            let cut = try #require(replay.cut)
            try checkHistogram(0, of: replay.undisturbedPart(from: cut.settings, to: cut.mark))
            try checkHistogram(1, of: replay.part(sinceCut: cut.mark), includesLate: true)
            return try player.state.run.cluster.snapshot.blockedLinks.isEmpty
                ? checkHealing() : checkPartition(cut.links)
        }

        if replay.previous == nil { outcomes.append("new run") }
        let parts = [replay.previous ?? ReplayedRun(earlier).present, replay.present]
        guard let sides = comparison?.measuredSides else {
            let isCut = !player.state.run.cluster.snapshot.blockedLinks.isEmpty
            #expect(answer.contains("Heal the cut with p") == isCut, note)
            #expect(isCut || comparison?.controlRunResult?.hasOmittedValues == true, note)
            return outcomes.append("waits for a value")
        }

        // The live side has consecutive values, which began after the change and the healing.
        let first = sides.changed.period.values.lowerBound
        let compared = parts[1].paths.filter {
            (first..<first + sides.changed.valueCount).contains($0.value.index)
        }
        #expect(compared.allSatisfy { $0.acceptedAt >= replay.healing?.instant ?? .zero }, note)
        if parts[1].paths.contains(where: { !$0.lateNodes.isEmpty })
            || !parts[1].heldUpValues.isEmpty
        {
            outcomes.append("omitted")
        }
        #expect(sides.baseline.deliveries.count == 24 * sides.changed.valueCount, note)
        // A request may still wait for its node.
        if compared.count == sides.changed.valueCount {
            try checkHistogram(
                1, of: ReplayedRun.Part(scenario: parts[1].scenario, paths: compared))
        }
        try key == "t" ? checkTopologies(parts) : checkBatches(parts)
    }

    /// Returns the number that `pattern` captures in `text`.
    private func number(_ pattern: Regex<(Substring, Substring)>, in text: String) -> Double? {
        text.replacing(",", with: "").firstMatch(of: pattern).flatMap { Double($0.1) }
    }

    /// Returns true if only rounding and jitter separate a time on the screen from the measurement.
    private func isClose(_ shown: Double?, to measured: TimeSpan?) -> Bool {
        guard let shown, let exact = measured?.inMilliseconds else {
            return shown == nil && measured == nil
        }
        return abs(shown - exact) <= (Int(shown) % 100 == 0 ? 5 + shown / 50 : 0.5)
    }

    // MARK: Histograms

    /// Checks the upper or the lower histogram.
    private mutating func checkHistogram(
        _ index: Int, of part: ReplayedRun.Part, includesLate: Bool = false
    ) throws {
        let shown = try #require(player.comparison?.measuredSides).both[index]
        var expected = LatencyHistogram()
        for latency in part.latencies(late: false) { expected.record(latency) }
        let hasSameDeliveries = shown.deliveries == expected
        #expect(hasSameDeliveries, note)

        let (timely, late) = (part.latencies(late: false)[...], part.latencies(late: true))
        #expect(timely.last?.inMilliseconds ?? 0 < part.bound * 1.04 + 10 || includesLate, note)
        #expect(late.count == shown.lateCount(.delivery), note)
        if !late.isEmpty { outcomes.append("late") }

        let pane = PaneFrame.contentArea(
            of: try #require(ScreenLayout(player.state).frame(of: .latency)))
        let height = (pane.rows - 1) / 2
        let area = (index == 0 ? pane : pane.bottomRows(height + 1)).topRows(height)
        let heading = text(in: area)
        let maximum = number(/max (\d+)/, in: heading)
        let longest = includesLate ? part.latencies.max() : timely.last
        let isBlocked = !part.heldUpValues.isEmpty
        let hasWholeValue = (includesLate ? part.paths + part.caughtPaths : part.undisturbed.paths)
            .contains {
                $0.arrivals.count == 25
            }
        // A value that a fault has stopped gives no maximum.
        let isAwaited = shown.selection == .paired && part.missingCount > 0
        let hasMaximum = hasWholeValue && !(includesLate && isBlocked) && !isAwaited
        // Where both do not fit, the late deliveries matter more than the maximum.
        let isCrowdedOut = maximum == nil && !late.isEmpty && heading.contains(" late")
        #expect(
            hasMaximum && !isCrowdedOut
                ? isClose(maximum, to: longest) : maximum == nil || includesLate && !isBlocked, note
        )

        // A whole number of hops is shown without its jitter, as below the map, also after a fault.
        let isEager = [part.scenario, replay.run.currentScenario].allSatisfy {
            $0.broadcastProtocol.batching == .eager
        }
        if isEager, !player.state.getsVerdict, let maximum, maximum < 1_000 {
            #expect(!(1...5).contains(abs(maximum.remainder(dividingBy: 100))), note)
        }

        // A crowded heading has room for only the missing deliveries.
        let counts = HeadingCounts(heading)
        let omitsLate = counts.missing > 0 && counts.late == 0
        let heldUpCount = counts.missing + (omitsLate ? late.count : counts.late)
        let pendingCount = shown.backlog.underWay.deliveryCount
        #expect(
            heldUpCount + pendingCount == late.count + part.missingCount + part.caughtCount, note)
        if maximum == nil, heldUpCount == 0, pendingCount > 0 {
            #expect(
                number(/(\d+) under way/, in: heading) == Double(pendingCount), note)
        }
        if heldUpCount > late.count { outcomes.append("held up") }

        try checkBars(
            in: area, above: pane.bottomRows(1), timely: timely, isHeldUp: heldUpCount > 0)
        checkCaption(of: part, maximum: late.isEmpty || includesLate ? maximum : nil)
    }

    private func text(in line: Rect) -> String {
        (line.column..<line.endColumn).map { String(canvas[$0, line.row].glyph) }.joined()
    }

    /// Checks that the bars begin and end above the right places of the axis.
    private func checkBars(
        in area: Rect, above labels: Rect, timely: ArraySlice<TimeSpan>, isHeldUp: Bool
    ) throws {
        let filled = (0..<area.columns).filter { column in
            (area.row..<area.endRow).contains {
                "▁▂▃▄▅▆▇█".unicodeScalars.contains(canvas[area.column + column, $0].glyph)
            }
        }
        let bars = filled.filter { $0 < area.columns - 3 }
        #expect(
            filled.contains(area.columns - 1) == isHeldUp && bars.isEmpty == timely.isEmpty, note)

        let axis = text(in: labels)
        let ticks = axis.matches(of: /[\d,]+/).map { match in
            (
                column: axis[..<match.range.lowerBound].count + (match.0.count - 1) / 2,
                time: number(/(\d+)/, in: String(match.0)) ?? 0
            )
        }
        try #require(ticks.count > 1, note)
        let scale = Double(ticks[1].column - ticks[0].column) / ticks[1].time
        for case (let column?, let latency?) in [
            (bars.first, timely.first), (bars.last, timely.last),
        ] {
            let distance = Double(column - ticks[0].column) - latency.inMilliseconds * scale
            #expect(abs(distance) <= Double(area.columns) / 8, note)
        }
    }

    /// Checks that the value on the map does not exceed the maximum of its period.
    private mutating func checkCaption(of part: ReplayedRun.Part, maximum: Double?) {
        guard let maximum,
            part.paths.contains(where: {
                $0.arrivals == player.state.run.cluster.details.shownValueArrivals?.arrivals
            })
        else { return }
        let text = canvas.text.replacing(",", with: "")
        guard let time = number(/have value \d+ after (\d+) ms/, in: text) else { return }
        outcomes.append("caption")
        #expect(time <= maximum, note)
    }

    // MARK: Answers

    /// `ComparisonLawTests` checks the title and the bars.
    private mutating func checkTopologies(_ parts: [ReplayedRun.Part]) throws {
        outcomes.append("topologies")
        let titles = parts.map(\.scenario.topology.title)
        let (old, new) = (parts[0].diameter, parts[1].diameter)
        let forms = [
            "\(titles[0]) \(old) hops \(titles[1]) \(new).",
            "\(old) hops apart on \(titles[0]) and \(new) on \(titles[1]).",
        ]
        let plain = answer.replacing("the ", with: "").replacing(/\s\(up to .*?\)/, with: "")
        if let origin = number(/(?:Hops f|F)rom n(\d+)/, in: answer) {
            let hops = parts.map { FloodProfile($0.scenario).eccentricities[Int(origin)] }
            let own = try Regex(
                "\(titles[0]) (needs )?\(hops[0]) (hops? and )?\(titles[1]) \(hops[1])")
            #expect(plain.contains(own), note)
        } else {
            // Only the sentence on a shortcut of gossip may take the place of the hops.
            let isLuck = plain.contains(/(is|are) luck: gossip found (a shortcut|shortcuts)\./)
            #expect(isLuck || forms.contains(where: plain.contains), note)
        }

        // The key lets a value arrive first, unless it has met the cut or the run has restarted.
        guard replay.previous != nil, player.state.run.cluster.snapshot.blockedLinks.isEmpty else {
            return
        }
        for path in parts[0].paths where path.acceptedAt >= replay.healing?.instant ?? .zero {
            #expect(
                path.arrivals.count == 25
                    && path.arrivals[24].at <= replay.settings.last?.instant ?? .zero, note)
        }
    }

    private mutating func checkBatches(_ parts: [ReplayedRun.Part]) throws {
        outcomes.append("batches")
        let scenario = replay.run.currentScenario
        if scenario.workload.pauseAfterSpread != nil, scenario.broadcastProtocol.batching == .eager
        {
            return #expect(answer.hasPrefix("no batches") && !answer.contains("per value"), note)
        }

        let screen = try BatchScreen(player)
        for part in parts {
            let interval = part.scenario.broadcastProtocol.batching.interval
            let label = interval.map { "\(Int($0.inMilliseconds)) ms" } ?? "unbatched"
            guard let bar = screen.bars.first(where: { $0.label == label }) else {
                // A judged run has its own figure, which needs some operations first.
                let snapshot = player.state.run.cluster.snapshot
                #expect(player.state.getsVerdict && OperationCost(snapshot) == nil, note)
                continue
            }

            // Without batches, the cost of a flood follows from the graph. A value that has come by
            // gossip is sent to one neighbour more.
            guard interval == nil, !player.state.getsVerdict,
                let counts = FloodProfile(part.scenario).hops?.floodMessageCounts
            else { continue }
            let extra = replay.run.currentScenario.broadcastProtocol.antiEntropy == nil ? 0 : 6
            #expect((counts.lowerBound...counts.upperBound + extra).contains(Int(bar.number)), note)
        }
        #expect(!answer.contains("hops"), note)
        #expect(!canvas.text.contains(/\d (messages )?per value/), note)
    }

    private mutating func checkPartition(_ links: LinkGroup) {
        outcomes.append("partition")
        #expect(answer.hasPrefix("partitioned for"), note)
        guard !player.state.run.cluster.showsMissingCurve else { return }
        let value = number(/have value (\d+)/, in: answer).map { ValueID(Int($0)) }
        // A value that no node has accepted yet may have no number.
        guard value != nil || answer.contains("have the new value") else {
            return #expect(player.state.run.cluster.snapshot.valueCount == 0, note)
        }
        let holders = value.flatMap { replay.run.arrivals(of: $0) }?.arrivals.map(\.node) ?? []
        for side in [links.sources, links.destinations] {
            #expect(
                answer.contains(
                    " \(holders.count(where: side.contains)) of \(side.nodes(nodeCount: 25).count)"),
                note)
        }
    }

    private mutating func checkHealing() throws {
        let healing = try #require(replay.healing)
        let earlier = replay.part(from: replay.settings[0], to: healing)
        let last = earlier.paths.compactMap(\.arrivals.last?.at).reduce(.zero, max)
        let hasAgreed = earlier.missingCount == 0 && last > healing.instant
        outcomes.append(hasAgreed ? "repaired" : "healing")

        let episode = try #require(replay.run.latestEpisode)
        if episode.spans.all.count == 1 {
            let length = (healing.instant - episode.start).inSeconds.withOneDecimal
            #expect(answer.hasPrefix("partition healed after \(length) s"), note)
        }
        let isMissing = !player.state.run.cluster.snapshot.outdatedNodes.isEmpty
        #expect(answer.contains(/[Mm]issing(, each| at| per)\s/) == isMissing, note)
        guard !player.state.run.cluster.showsMissingCurve else { return }

        // Once the repair is over, the bar is the slowest value that the cut has met.
        let bar = number(/since cut (\d+) ms/, in: answer)
        guard hasAgreed || bar != nil else { return }
        let cut = try #require(replay.cut)
        let since = replay.part(sinceCut: cut.mark)
        let paths = since.paths + since.caughtPaths
        let durations = paths.filter { $0.arrivals.count == 25 }.compactMap(\.duration)
        #expect(isClose(bar, to: durations.max()), note)
    }
}
