import Drawing
import Engine
import Formats
import Testing
import Text

@testable import GossipTUI

@Suite struct HeaderAndFooterTests {
    private static func header(_ columns: Int, _ edit: (inout DashboardState) -> Void = { _ in })
        -> String
    {
        var state = Scene.state(Scene.quiet(), columns: columns, rows: 1)
        edit(&state)
        return render(state).text
    }

    @Test func `The header says what runs, how fast, and when it is`() {
        let line = Self.header(120)
        #expect(
            line.hasPrefix(
                " GossipTUI  grid · flood · gossip to 5 peers every 5 s · 100 ms per link · 100 requests/s  "
            ))
        #expect(line.hasSuffix("  ▶ x0.25 speed  0:12.34"))
        #expect(
            Self.header(130) { $0.run.cluster.snapshot.scenario.seed = 7 }.contains("/s · seed 7  ")
        )
    }

    @Test(arguments: [(80, 24), (120, 40)])
    func `The first screen explains its terms, and has each figure once`(columns: Int, rows: Int) {
        var player = Player(
            Scenario.interactiveDefault.withoutAntiEntropy, columns: columns, rows: rows)
        // The third value is halfway.
        player.play(to: .zero + .milliseconds(2_150))
        let text = render(player.state).text
        for words in ["flood: forward", "x0.25 speed", "next: t", "▷ redundant", "· lacks"] {
            #expect(text.contains(words), "\(words) in \(text)")
        }
        #expect(!text.contains("anti-entropy") && !text.contains("seed"))
        #expect(text.ranges(of: "per value").count == 1, "\(text)")
    }

    @Test func `A topology whose links are not used is not named`() {
        let line = Self.header(120) {
            $0.run.cluster.snapshot.scenario.broadcastProtocol.rule = .infectAndDie(
                fanout: 3)
        }
        #expect(line.hasPrefix(" GossipTUI  fan-out 3 · "))
    }

    @Test func `A narrow header loses the scenario from its end, then the speed, then the name`() {
        #expect(Self.header(80).contains("gossip to 5 peers every 5 s  "))
        #expect(!Self.header(80).contains("seed"))
        #expect(Self.header(60).hasPrefix(" GossipTUI  grid · flood · gossip  "))
        #expect(Self.header(60).contains("▶ x0.25"))
        #expect(Self.header(36) == " GossipTUI  grid   ▶ x0.25  0:12.34")
        #expect(Self.header(30) == " GossipTUI  grid      0:12.34")
        #expect(Self.header(20) == " grid       0:12.34")
        #expect(Self.header(7) == "0:12.34")
    }

    @Test(arguments: [40, 60, 80, 100, 120, 200])
    func `The bandwidth is the last part of the scenario to go`(columns: Int) {
        let line = Self.header(columns) {
            $0.run.cluster.snapshot.scenario = NamedScenario.ethereum.scenario
        }
        #expect(line.contains("128 kB at 50 Mbit/s"), "\(line)")
        #expect(line.contains("gossipsub with D = 8") == (columns >= 80), "\(line)")
    }

    @Test func `The summary names each bandwidth limit, and the size of values`() {
        var scenario = NamedScenario.ethereum.scenario
        #expect(scenario.summary.contains(", values of 128 kB, 50 Mbit/s per node, a value every"))
        (scenario.network.linkBandwidth, scenario.workload.valueSize) = (1_500_000, 131_072)
        #expect(scenario.bandwidthPhrase == "131 kB at 50 Mbit/s, 1.5 Mbit/s per link")
        (scenario.network.nodeBandwidth, scenario.workload.valueSize) = (nil, 0)
        #expect(scenario.bandwidthPhrase == "1.5 Mbit/s per link")
        (scenario.network.linkBandwidth, scenario.workload.valueSize) = (nil, 200)
        #expect(scenario.bandwidthPhrase == nil && !scenario.summary.contains("200 B"))
    }

    @Test func `Lazy repair is named only while its settings let it work`() throws {
        let scenario = NamedScenario.ethereum.scenario
        #expect(scenario.words.contains("repair by IHAVE and IWANT"))
        let eager = try scenario.changed(by: ["d-lazy", "0", "gossip-factor", "0"])
        #expect(eager.words.contains("no anti-entropy"))
    }

    @Test func `Pause and the end of a run show, by a glyph and by a word`() {
        #expect(Self.header(80) { $0.run.clock.playback = .paused }.contains("‖ x0.25"))
        let ascii = Self.header(80) {
            $0.run.clock.playback = .paused
            $0.preferences.glyphs = .ascii
        }
        #expect(ascii.contains("|| x0.25"))
        #expect(
            Self.header(80) { $0.run.cluster.snapshot.phase = .recovering }.contains(
                "no more requests"))
        let heading = Self.header(80) {
            $0.run.clock.playback = .runningTo(Waypoint(limit: .zero + .seconds(99)))
        }
        #expect(heading.contains("▶▶ to 1:39.00"))
        let seeking = Self.header(80) {
            $0.run.clock.playback = .runningTo(StepUnit.batch.waypoint(from: .zero))
            $0.preferences.glyphs = .ascii
        }
        #expect(seeking.contains(">> to batch"))
        let finished = Self.header(80) { $0.run.cluster.snapshot.phase = .finished }
        #expect(finished.contains("R again · N new seed  finished"))
    }

    @Test func `Every axis of the protocol and the network has its words`() {
        var scenario = Scenario()
        scenario.broadcastProtocol.batching = .every(.milliseconds(50), sendsEmpty: true)
        scenario.broadcastProtocol.antiEntropy =
            .push(every: .milliseconds(2_500), fanout: 2, relays: false)
        scenario.network.latency = LatencyModel(meanMilliseconds: 20, distribution: .exponential)
        scenario.network.loss = 0.05
        scenario.workload.rate = 12.5
        #expect(
            scenario.words == [
                "grid", "batches every 50 ms, empty ones too",
                "gossip to 2 peers every 2500 ms, not relayed", "links 20 ms exponential",
                "loss 0.05", "12.5 requests/s", "seed 42",
            ])
    }

    @Test func `Other ways to spread values have their words too`() throws {
        func part(_ index: Int, _ change: (inout BroadcastProtocol) -> Void) -> String {
            var scenario = Scenario()
            change(&scenario.broadcastProtocol)
            return scenario.words[index]
        }
        #expect(part(1) { $0.rule = .antiEntropyOnly } == "no dissemination")
        #expect(
            part(1) { $0.rule = .infectAndDie(fanout: 3) } == "fan-out 3")
        let words: [(AntiEntropy.Mode, AntiEntropy.Clock, String)] = [
            (.pull, .periodic, "pull from 2 peers every 5 s"),
            (.pushPull, .poisson, "push-pull with 2 peers about every 5 s"),
            (.pushPullDigest, .synchronous, "digests with 2 peers in rounds of 5 s"),
        ]
        for (mode, clock, text) in words {
            var antiEntropy = AntiEntropy(mode, every: .seconds(5), fanout: 2)
            antiEntropy.clock = clock
            #expect(part(2) { $0.antiEntropy = antiEntropy } == text)
        }
    }

    @Test func `Faults are told in full where there is room, else in a word`() {
        var scenario = Scenario()
        scenario.nemesis.families = [.partition, .clog]
        scenario.faults = [ScheduledFault(.kill(.one), from: .seconds(2), to: .seconds(6))]
        #expect(
            scenario.words == [
                "grid", "flood", "no anti-entropy", "partition,clog about every 10 s",
                "kill one at 2s for 4s", "links 100 ms", "100 requests/s", "seed 42",
            ])
        #expect(Array(scenario.briefPhrases[3...4]) == ["nemesis", "1 fault"])
        scenario.network.delivery = .ideal
        #expect(scenario.briefPhrases.contains("links 100 ms, ideal"))
        scenario.faults.append(ScheduledFault(.pause(.minority), from: .seconds(3)))
        #expect(scenario.words[4] == "2 faults")
        #expect(scenario.briefPhrases[4] == "2 faults")
        func header(_ columns: Int) -> String {
            Self.header(columns) {
                $0.run.cluster.snapshot.scenario.faults = scenario.faults.dropLast()
            }
        }
        #expect(
            header(150).contains(
                " · kill one at 2s for 4s · 100 ms per link · 100 requests/s  "))
        #expect(header(130).contains(" · 1 fault · 100 ms per link · 100 requests/s  "))
        #expect(header(90).contains("gossip to 5 peers every 5 s · 1 fault  "))
    }

    @Test func `Help and quit are in the footer from the width that they take`() {
        let footer = Footer(Scene.state(Scene.quiet(), columns: 80, rows: 24))
        for width in 14...200 {
            let actions = footer.fitting(within: width).map(\.action)
            #expect(actions.suffix(2) == [.help(.toggle), .quit], "\(width)")
        }
    }

    @Test func `The footer never exceeds its width`() {
        for width in 0...140 {
            let line = Footer(Scene.state(Scene.quiet(), columns: 80, rows: 24)).fitting(
                within: width
            )
            .map { "\($0.label) \($0.footerWord ?? "")" }.joined(separator: "  ")
            #expect(line.displayWidth <= width)
        }
    }

    private func typing(_ text: String, columns: Int) -> String {
        var state = Scene.state(Scene.quiet(), columns: columns, rows: 1)
        _ = state.perform(.input(.openCommandLine("")))
        for character in text { _ = state.perform(.input(.edit(.character(character)))) }
        return render(state).text
    }

    @Test func `The command line shows completions, truncated if necessary`() {
        #expect(typing("topology ", columns: 40) == " :topology    grid  line  total  …")
        #expect(typing("topology tree", columns: 40) == " :topology tree   tree2  tree3  tree4")
        #expect(typing("kill ", columns: 40) == " :kill    n3, n0-n4, 20%, one, minority")
        #expect(typing("kill n3", columns: 40) == " :kill n3")
        #expect(typing("batch-interval 50ms", columns: 10) == " :al 50ms")
        for columns in 0...3 { _ = typing("topology ", columns: columns) }
    }

    @Test func `Long completions and notices go above the line`() {
        var state = Scene.state(Scene.quiet(), columns: 40, rows: 12)
        _ = state.perform(.input(.openCommandLine("")))
        for character in "topology " { _ = state.perform(.input(.edit(.character(character)))) }
        let typing = render(state).text.split(separator: "\n")
        #expect(typing.last == " :topology")
        #expect(typing.suffix(7).contains(" grid line total tree2 tree3 tree4 ring"))
        state.input.popup = .closed
        state.notice.show(
            Notice("a notice of many words " + String(repeating: "word ", count: 12) + "end"),
            at: .now)
        let notice = render(state).text.split(separator: "\n")
        #expect(notice.suffix(4).first == " a notice of many words word word word")
        #expect(notice.suffix(2).first?.hasSuffix("word end") == true)
        #expect(notice.last?.hasSuffix("q quit") == true)
    }
}

extension Scenario {
    fileprivate var words: [String] { phrases(isBrief: false).map(\.text) }
    fileprivate var briefPhrases: [String] { phrases(isBrief: true).map(\.text) }
}
