import Drawing
import Engine
import Testing

/// The estimates of push-sum and the state of a rumour on the map.
struct EpidemicOverlayTests {
    private func picture(
        of spreading: BroadcastProtocol, nodeCount: Int = 25, after seconds: Int64
    ) -> String {
        var scenario = Scenario(nodeCount: nodeCount, protocol: spreading)
        (scenario.workload.rate, scenario.workload.timeLimit) = (0, nil)
        var run = WatchedRun(scenario)
        run.apply(LiveCommand.broadcast(at: NodeID(0)))
        run.run(until: .zero + .seconds(seconds))
        let snapshot = run.snapshot(newest: 1)
        var pane = ClusterPane(
            snapshot: snapshot, glyphs: .braille, focus: snapshot.recentValues.first)
        (pane.scale, pane.caption) = (.digits, pane.epidemic?.caption(in: snapshot, within: 78))
        var canvas = Canvas(columns: 80, rows: 20)
        pane.draw(on: &canvas, in: canvas.bounds)
        return canvas.text
    }

    @Test func theScaleIsSymmetricAroundTheTrueMean() {
        let estimates: [Double] = [50, 80, 95, 99.5, 100.05, 100.5, 105, 120, 150]
        #expect(estimates.map { EpidemicOverlay.step(of: $0, mean: 100) } == Array(1...9))
    }

    @Test func theEstimatesEvenOut() {
        #expect(picture(of: .pushSum(), after: 1).contains("true mean 13.00"))
        #expect(picture(of: .pushSum(), after: 15).contains("within 0.1 % of 13.00"))
        #expect(picture(of: .pushSum(), nodeCount: 900, after: 12).contains("5555555555"))
    }

    @Test func theShiftedResultIsNotTakenForTheLostMass() throws {
        var scenario = Scenario(nodeCount: 25, protocol: .pushSum())
        (scenario.workload.rate, scenario.workload.timeLimit) = (0, nil)
        scenario.network.loss = 0.2
        var run = WatchedRun(scenario)
        run.run(until: .zero + .seconds(5))
        let snapshot = run.snapshot(newest: 1)
        let overlay = EpidemicOverlay.estimates(try #require(snapshot.averaging))
        #expect(
            plain(overlay.caption(in: snapshot, within: 44)).hasPrefix("lost mass: the result is "))
    }

    @Test func nobodyKnowsARumorWhileAllNodesAreDown() throws {
        let snapshot = ClusterSnapshot.example(.grid, nodeCount: 2).knowing([]).with([0, 1], .down)
        let overlay = EpidemicOverlay.rumor(
            try #require(snapshot.recentValues.first), infective: NodeSet())
        #expect(plain(overlay.caption(in: snapshot, within: 44)) == "no node is running")
    }

    @Test(arguments: [(250, "0 2 4 s"), (100, "0.1 0.9 1.7 s"), (10, "0.01 0.09 0.17 s")])
    func theTimeAxisHasTheTimesOfShortRounds(milliseconds: Int64, labels: String) throws {
        let interval = TimeSpan.milliseconds(milliseconds)
        var scenario = Scenario(nodeCount: 4, protocol: .pushSum())
        scenario.broadcastProtocol.rule = .pushSum(roundInterval: interval)
        var run = WatchedRun(scenario)
        for round: Int64 in 1...20 { run.run(until: .zero + interval * round) }
        let history = try #require(run.snapshot(newest: 1).averaging).history
        var canvas = Canvas(columns: 40, rows: 8)
        AveragingChart(history, of: .error).draw(on: &canvas, in: canvas.bounds)
        let axis = try #require(canvas.text.split(separator: "\n").last)
        #expect(axis.split(separator: " ").joined(separator: " ") == labels)
    }

    @Test func aRumorIsInfectiveUntilItDiesOut() {
        #expect(picture(of: .rumor(), after: 1).contains(" infective, 0 removed"))
        #expect(picture(of: .rumor(), after: 15).contains("has died out"))
    }
}
