import Drawing
import Engine
import Testing

@testable import GossipTUI

@Suite struct UplinkPaneTests {
    /// Returns a paused dashboard of Ethereum's preset with 25 nodes, before its first value.
    private static func player(columns: Int = 80, rows: Int = 24) -> Player {
        var scenario = NamedScenario.ethereum.scenario
        scenario.nodeCount = 25
        var player = Player(scenario, columns: columns, rows: rows)
        player.play(to: .zero + .seconds(4))
        player.press(" ")
        return player
    }

    @Test func `The footer offers the uplink only under a bandwidth limit`() {
        #expect(render(Self.player().state).text.contains("U uplink"))
        var player = Player(columns: 200)
        #expect(!render(player.state).text.contains("uplink"))
        player.press("U")
        #expect(render(player.state).text.contains(":bandwidth 10Mbit"))
        player.press("U")
        #expect(player.state.run.views.mainPane == .cluster)
    }

    @Test func `Selecting a node puts its uplink beside the map, and moves no node`() {
        var player = Self.player()
        let frame = ScreenLayout(player.state).frame(of: .cluster)
        #expect(!ScreenLayout(player.state).isVisible(.uplink))
        player.type("select n3")
        #expect(render(player.state).text.contains("uplink ── n3, 50 Mbit/s"))
        #expect(ScreenLayout(player.state).frame(of: .cluster) == frame)
    }

    @Test func `Steps find the next upload, and go from copy to copy in both directions`() throws {
        var player = Self.player()
        player.press("U")
        #expect(render(player.state).text.contains("n12 has sent no value yet."))
        player.press(".")
        let uplink = try #require(player.state.run.cluster.details.uplink)
        #expect(player.now == uplink.start && uplink.copies.count > 2)
        #expect(render(player.state).text.contains("busy: "))
        for copy in uplink.copies {
            player.press(".")
            #expect(player.now == copy.end)
        }
        #expect(render(player.state).text.contains("idle since"))
        player.press(",")
        #expect(player.now == uplink.start)
        player.press(".")
        player.press(".")
        player.press(",")
        #expect(player.now == uplink.copies[0].end)
    }

    @Test func `The fates of all copies agree with the arrivals of the value`() throws {
        var player = Self.player()
        player.play(to: .zero + .milliseconds(5_600))
        let run = player.clusters.first.history.run
        let arrivals = try #require(run.arrivals(of: ValueID(0))).arrivals
        var noticeCount = 0
        for node in (0..<25).map(NodeID.init) {
            let uplink = run.uplink(of: node)
            let copies = uplink.copies
            let sent = arrivals.filter { $0.source == node && $0.sentAt ?? .zero >= uplink.start }
            let served = copies.filter { $0.status == .useful }.map(\.message.destination)
            #expect(Set(served) == Set(sent.map(\.node)))
            for copy in copies where copy.status == .redundant {
                guard let notice = copy.notice, notice.verb == "IDONTWANT" else { continue }
                let learned = try #require(arrivals.first { $0.node == copy.message.destination })
                #expect(copy.message.sentAt + notice.delay >= learned.at + .milliseconds(50))
                noticeCount += 1
            }
        }
        #expect(noticeCount > 10)
    }

    @Test(arguments: [(80, 24), (120, 40), (50, 16)])
    func `An idle uplink still says how late IDONTWANT came`(columns: Int, rows: Int) {
        var player = Self.player(columns: columns, rows: rows)
        player.play(to: .zero + .seconds(8))
        player.press("U")
        let text = render(player.state).text
        #expect(text.contains(/IDONTWANT (came )?[0-9]+ ms late/), "\(text)")
        player.state.preferences.glyphs = .ascii
        #expect(!render(player.state).text.replacing("? help", with: "").contains("?"))
    }

    @Test func `A queued message has made no progress, and its details give the wait`() throws {
        var player = Self.player(columns: 120, rows: 40)
        player.press("U")
        player.press(".")
        let copy = try #require(player.state.run.cluster.details.uplink?.copies.last)
        let message = try #require(
            player.state.run.cluster.snapshot.messages.first { $0.number == copy.message.number })
        #expect(message.departsAt == copy.start && message.progress(at: copy.start) == 0)
        player.type("message \(message.number)")
        let lines = try #require(
            MessageDetails(
                of: player.state.run.selectedMessage, in: player.state.run.cluster,
                glyphs: player.state.glyphs)
        ).lines(columns: 200, rows: 5)
        let text = lines.map(plain).joined(separator: " ")
        #expect(text.contains("waits in the uplink of n12") && text.contains("upload 20 ms"))
    }

    @Test func `A copy that arrived before it was listed is not shown in flight`() throws {
        let options =
            "--topology star --node-count 200 --bandwidth 10Mbit --value-size 12kB --latency 1 "
            + "--rate 0"
        // One further copy makes the hub discard its oldest, so that the late ones are listed.
        let player = try Player(
            options: options, doing: "line@1.8s broadcast n0@1.8s end@1.803s")

        let copies = player.clusters.first.history.run.uplink(of: NodeID(0)).copies
        let arrived = copies.filter { $0.end + .milliseconds(2) < player.now }

        #expect(!arrived.isEmpty && arrived.allSatisfy { $0.status == .useful })
    }
}
