import Drawing
import Engine
import TestSupport
import Testing

/// A protocol's own marks, links and charts.
struct MarkingOverlayTests {
    private func caption(of run: WatchedRun) throws -> String {
        let snapshot = run.snapshot(newest: 1)
        let pane = ClusterPane(
            snapshot: snapshot, glyphs: .braille, focus: snapshot.recentValues.first)
        return plain(try #require(pane.protocolCaption(within: 44)))
    }

    private func picture(
        of spreading: BroadcastProtocol, nodeCount: Int = 25, after seconds: Int64
    ) -> String {
        var scenario = Scenario(nodeCount: nodeCount, protocol: spreading)
        (scenario.workload.rate, scenario.workload.timeLimit) = (0, nil)
        var run = WatchedRun(scenario)
        run.apply(ClusterCommand.broadcast(at: NodeID(0)))
        run.run(until: .zero + .seconds(seconds))
        let snapshot = run.snapshot(newest: 1)
        var pane = ClusterPane(
            snapshot: snapshot, glyphs: .braille, focus: snapshot.recentValues.first)
        (pane.arrivalDisplay, pane.caption) = (.digits, pane.protocolCaption(within: 78))
        var canvas = Canvas(columns: 80, rows: 20)
        pane.draw(on: &canvas, in: canvas.bounds)
        return canvas.text
    }

    @Test(.needsOptimizedEngine)
    func theEstimatesEvenOut() {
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
        #expect(try caption(of: run).hasPrefix("lost mass: the result is "))
    }

    @Test func nobodyKnowsARumorWhileAllNodesAreDown() throws {
        var run = WatchedRun(Scenario(nodeCount: 2, protocol: .rumor()))
        run.apply(ClusterCommand.broadcast(at: NodeID(0)))
        run.run(until: .zero + .milliseconds(1))
        run.apply(ClusterCommand.strike(.kill(.nodes(.nodes(NodeSet([NodeID(0), NodeID(1)]))))))
        #expect(try caption(of: run) == "no node is running")
    }

    @Test func theChosenLinksOfTheSelectedNodeAreDrawnWithoutATopology() {
        let run = WatchedRun(Scenario(nodeCount: 9, protocol: .infectAndDie()))
        var pane = ClusterPane(
            snapshot: run.snapshot(newest: 1), glyphs: .braille, selectedNode: NodeID(0))
        let inks = [nil, [NodeID(1)], [NodeID(1), NodeID(3)]].map { links in
            pane.peersOfSelectedNode = links
            var canvas = Canvas(columns: 60, rows: 20)
            pane.drawPicture(on: &canvas, in: canvas.bounds)
            return canvas.text.count { !$0.isWhitespace }
        }
        #expect(inks[0] < inks[1] && inks[1] < inks[2])
    }

    @Test(arguments: [(250, "0 2 4 s"), (100, "0.1 0.9 1.7 s"), (10, "0.01 0.09 0.17 s")])
    func theTimeAxisHasTheTimesOfShortRounds(milliseconds: Int64, labels: String) throws {
        let interval = TimeSpan.milliseconds(milliseconds)
        var scenario = Scenario(nodeCount: 4, protocol: .pushSum())
        scenario.broadcastProtocol.rule = .pushSum(roundInterval: interval)
        var run = WatchedRun(scenario)
        for round: Int64 in 1...20 { run.run(until: .zero + interval * round) }
        let chart = try #require(run.snapshot(newest: 1).protocolState.charts.last)
        var canvas = Canvas(columns: 40, rows: 8)
        RoundChart(chart).draw(on: &canvas, in: canvas.bounds)
        let axis = try #require(canvas.text.split(separator: "\n").last)
        #expect(axis.split(separator: " ").joined(separator: " ") == labels)
    }

    @Test func aRumorIsInfectiveUntilItDiesOut() {
        #expect(picture(of: .rumor(), after: 1).contains(" infective, 0 removed"))
        #expect(picture(of: .rumor(), after: 15).contains("rumour 0"))
        #expect(picture(of: .rumor(), after: 15).contains(": residue "))
    }

    @Test func theLegendOfARumorNamesTheUnmarkedNodesAndEveryHolderHasItsSet() {
        var scenario = Scenario(nodeCount: 9, protocol: .rumor())
        (scenario.workload.rate, scenario.workload.timeLimit) = (0, nil)
        var run = WatchedRun(scenario)
        run.apply(ClusterCommand.broadcast(at: NodeID(4)))
        run.run(until: .zero + .milliseconds(1))
        let snapshot = run.snapshot(newest: 1)
        let pane = ClusterPane(
            snapshot: snapshot, glyphs: .braille, focus: snapshot.recentValues.first)
        var canvas = Canvas(columns: 72, rows: 30)
        pane.drawPicture(on: &canvas, in: canvas.bounds)
        let infective = canvas.cells(styled: .heard6).map { canvas[$0.column, $0.row].glyph }
        #expect(Set(infective) == Set(" n4!{0}".unicodeScalars))
        #expect(!canvas.cells(styled: .tile).isEmpty)

        let legend = pane.briefLegend(ofPictureIn: canvas.bounds, within: 70)
        #expect(plain(legend).hasSuffix("  else susceptible"))
    }

    @Test func aLargeClusterShowsOnlyTheThreeStatesOfARumor() {
        let text = picture(of: .rumor(counter: 1), nodeCount: 400, after: 15)
        #expect(text.contains("has died out: residue ") && text.contains("✓"))
        #expect(!text.contains("█"))
    }
}
