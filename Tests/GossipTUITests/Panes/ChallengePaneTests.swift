import Drawing
import Engine
import Testing

@testable import GossipTUI

@Suite struct ChallengePaneTests {
    /// Returns a run of the challenge's scenario with one stable latency and a message count for a
    /// hundred operations.
    private func run(_ milliseconds: Int64, messages: Int) -> ClusterSnapshot {
        var snapshot = Scene.quiet()
        snapshot.scenario.broadcastProtocol.antiEntropy = nil
        snapshot.statistics.stable.record(.milliseconds(milliseconds))
        snapshot.statistics.traffic.serverSendCount = messages
        snapshot.statistics.valueCost = ValueCost(
            messageCount: Double(messages) / 50, usefulCount: 24)
        snapshot.statistics.traffic.broadcastCount = 50
        snapshot.statistics.traffic.readCount = 50
        return snapshot
    }

    private func words(_ snapshot: ClusterSnapshot) -> [String] {
        Scene.state(snapshot, columns: 120, rows: 40).outcomes.map { outcome in
            outcome.reason.isEmpty ? outcome.word : "\(outcome.word)  \(outcome.reason)"
        }
    }

    private func reasons(_ snapshot: ClusterSnapshot) -> String {
        let advice = DashboardState(snapshot: snapshot, columns: 200, rows: 50).context.repairAdvice
        return drawn(
            ChallengePane(
                snapshot: snapshot, challenges: BroadcastChallenge.withLimits, repairAdvice: advice),
            columns: 200, rows: 5
        ).text
            .split(separator: "\n").joined(separator: " ")
    }

    /// Challenge 3d allows 30 messages, a median of 400 ms and a maximum of 600 ms; 3e allows 20,
    /// 1,000 ms and 2,000 ms.
    @Test func `Each challenge is passed or not, with the metric and its limit`() {
        #expect(words(Scene.quiet()) == ["3d  not measured yet", "3e  not measured yet"])
        #expect(
            words(run(399, messages: 1_999)) == [
                "3d OK SO FAR  within the limits", "3e OK SO FAR  within the limits",
            ])
        #expect(
            words(run(399, messages: 2_999))
                == ["3d OK SO FAR  within the limits", "3e NOT PASSED  30.0 msgs/op, limit 20"])
        #expect(
            words(run(400, messages: 1_999))
                == ["3d NOT PASSED  median 400 ms, limit 400", "3e OK SO FAR  within the limits"])
        var over = run(399, messages: 7_760)
        over.phase = .finished
        #expect(words(over)[0] == "3d NOT PASSED  77.6 msgs/op, limit 30")
        over.statistics.traffic.serverSendCount = 1_000
        #expect(words(over) == ["3d PASSED  without partitions", "3e PASSED"])
    }

    @Test func `Each failure has its cause, and a common one is there once`() {
        let hops = "The farthest nodes are 8 hops of 100 ms apart."
        let links = "Each value crosses each of the 40 links once or twice."
        #expect(reasons(run(500, messages: 1_500)) == "3d: \(hops)")
        #expect(reasons(run(399, messages: 2_800)) == "3e: \(links)")
        #expect(reasons(run(399, messages: 3_000)) == links)
        #expect(reasons(run(500, messages: 2_800)) == "3d: \(hops) 3e: \(links)")
        #expect(reasons(run(100, messages: 100)).contains("below the limits of both"))
    }

    @Test func `Values that do not arrive fail both challenges, whatever the metrics are`() {
        for antiEntropy in [nil, AntiEntropy.push(every: .seconds(1), fanout: 1, relays: true)] {
            var late = run(100, messages: 100)
            late.scenario.broadcastProtocol.antiEntropy = antiEntropy
            late.loseValues(3)
            let lost = late
            late.phase = .finished
            for run in [late, lost] {
                #expect(words(run)[0] == "3d NOT PASSED  values are missing")
                #expect(words(run)[1] == "3e NOT PASSED  values are missing")
                #expect(reasons(run).hasPrefix("3 values were lost at a cut."))
                // A run that is over takes no command.
                let isRepairable = antiEntropy == nil && run.phase == .operating
                #expect(reasons(run).contains(":gossip-mode push") == isRepairable)
            }
        }
    }

    @Test(arguments: ViewKind.allCases)
    func `The outcome is below the header in every view`(view: ViewKind) throws {
        for (columns, rows) in [(40, 12), (80, 24), (100, 40), (120, 30)] {
            var state = Scene.state(run(500, messages: 1_500), columns: columns, rows: rows)
            state.run.views.current = view
            let row = try #require(render(state).text.split(separator: "\n").dropFirst().first)
            #expect(row.contains("3d NOT PASSED"), "\(columns)x\(rows)")
            state.run.cluster.snapshot.scenario.workload.rate = 2
            #expect(!render(state).text.contains("3d"), "\(columns)x\(rows)")
        }
    }

    @Test func `For a room the outcome has large letters`() {
        var state = Scene.state(run(500, messages: 1_500), columns: 120, rows: 40)
        state.preferences.isForProjector = true
        let rows = render(state).text.split(separator: "\n", omittingEmptySubsequences: false)
        // The first row of NOT.
        #expect(rows[1].contains("█▄ █ █▀█ ▀█▀"))
        #expect(rows[4].contains("median 500 ms, limit 400"))
        state.preferences.glyphs = .ascii
        #expect(render(state).text.contains("3d NOT PASSED"))
    }

    @Test func `After a change, the pane does not deny that earlier values are complete`() throws {
        let player = try Player(options: "--challenge 3d", doing: "heap@2s end@2.05s")

        let text = reasons(player.state.run.cluster.snapshot)

        #expect(text.contains("Nothing is measured since the change"), "\(text)")
    }
}
