import Drawing
import Engine
import Formats
import TestSupport
import Testing
import Text

@testable import GossipTUI

/// Random faults, designs and loads. The curve and the answer are compared with a count from the
/// trace, and each key or command that a screen suggests is carried out.
struct RandomFaultsTests {
    private static let designs = [
        "--topology grid", "--topology heap", "--topology line", "--topology ring",
        "--topology heap --batch-interval 50ms", "--topology grid --batch-interval 200ms",
        "--protocol acked-flood", "--protocol plumtree", "--protocol gossipsub", "--protocol push",
    ]
    private static let repairs = [
        "", "--gossip-mode none", "--gossip-mode push --gossip-interval 1s",
    ]
    private static let loads = [
        "", "--rate 0", "--rate 12", "--rate 40", "--rate 20 --time-limit 5",
    ]

    /// Commands that begin a fault, each with one that ends it.
    private static let faults = [
        ("partition n0-n3", "heal"), ("partition majority", "heal"), ("cut n0|n1", "heal"),
        ("cut n2>*", "heal"), ("kill n4", "restart"), ("kill n1,n7", "restart n1"),
        ("pause n3", "resume"), ("loss 0.3 *|*", "heal"), ("loss 30%", "loss 0"),
        ("clog 700ms n1|*", "heal"), ("duplicate 0.5 *|*", "heal"),
    ]

    @Test(.needsOptimizedEngine, arguments: LongTests.sample(0..<300, oneIn: 25))
    func `The answer agrees with the trace, and its advice works`(seed: Int) throws {
        var random = RandomStream(seed: UInt64(seed), purpose: .faults)
        func draw<Element>(_ choices: [Element]) -> Element {
            choices[random.integer(below: choices.count)]
        }

        let design = draw(Self.designs)
        let repair = design.hasSuffix("push") ? "" : draw(Self.repairs)
        let nemesis = draw(["", "", "", "", "--nemesis partition,kill,pause --nemesis-interval 2s"])
        let options =
            "--seed \(seed) --node-count 9 \(design) \(repair) \(draw(Self.loads)) \(nemesis)"
        var scenario = try Player(options: options).clusters.first.scenario
        if random.integer(below: 4) == 0 {
            let fault = draw(Self.faults.filter { $0.0 != "loss 30%" }).0
            scenario = try ScenarioOptions.parse(reading: ["--fault", "\(fault) at 1s for 2s"])
                .given.interactiveScenario(base: scenario)
        }

        let size = draw([(80, 24), (120, 40), (160, 50)])
        var player = Player(scenario, columns: size.0, rows: size.1)
        player.state.run.exploration.enablesAntiEntropyAtFault = repair.isEmpty
        player.play(for: 1_200)

        var endings: [String] = []
        for _ in 0..<5 {
            if endings.isEmpty || random.integer(below: 3) == 0 {
                let (beginning, ending) = draw(Self.faults)
                player.type(beginning)
                endings.append(ending)
            } else {
                player.type(endings.removeFirst())
            }
            if random.integer(below: 2) == 0 { player.press("b") }
            player.play(for: draw([30, 400, 1_500, 4_000]))

            let check = try ScreenCheck(player, options: options)
            try check.checkAnswer()
            try check.followSuggestions()
        }
    }
}

/// One screen of a run with faults, and the trace of that run.
private struct ScreenCheck {
    let player: Player
    let trace: TraceCount
    let snapshot: ClusterSnapshot
    let screen: String
    let note: Comment
    /// The hops from each node to each other; nil if the protocol is no flood.
    private let hops: [[Int64]]?

    init(_ player: Player, options: String) throws {
        let session = player.clusters.first.session
        self.player = player
        trace = TraceCount(of: session, until: player.now)
        snapshot = player.state.run.cluster.snapshot
        hops = snapshot.scenario.broadcastProtocol.rule.floods ? Self.hops(in: snapshot) : nil
        screen = render(player.state).text
        let commands = (session.timedLines ?? []).joined(separator: " ")
        note = "\(options) \(session.scenario.faults) --do '\(commands)'\n\(screen)"
    }

    private static func hops(in snapshot: ClusterSnapshot) -> [[Int64]] {
        let neighbors = snapshot.neighbors
        let nodes = snapshot.nodeStates.indices.map(NodeID.init)
        return nodes.map { origin in
            nodes.map { node in
                var reached = [origin]
                var hops = Int64(0)
                while !reached.contains(node) {
                    reached = Array(Set(reached.flatMap { neighbors[$0.index] }))
                    hops += 1
                }
                return hops
            }
        }
    }

    // MARK: The answer

    func checkAnswer() throws {
        #expect(!screen.contains(/pending|blocked|overdue|unfinished|held up/), note)
        guard snapshot.disturbances.hasFaults else { return }
        let faults = try #require(player.comparison?.change.faults, note)
        let answer = try player.text(of: .changeSummary)

        checkCurve(faults.curve)
        checkMissing(in: answer)
        checkLate(faults, in: answer)
        checkTime(faults, in: answer)
    }

    /// The shortest and the longest time in which a flood brings `value` to `node`; nil if the
    /// protocol is no flood.
    private func floodTime(of value: ValueID, to node: NodeID) -> ClosedRange<TimeSpan>? {
        guard let origin = trace.starts[value]?.origin, let hops = hops?[origin.index][node.index]
        else { return nil }

        let interval = snapshot.scenario.broadcastProtocol.batching.interval
        let slowestHop = .milliseconds(105) + (interval ?? .zero)
        return .milliseconds(100) * hops...(slowestHop * max(1, hops) + .milliseconds(50))
    }

    /// Returns the values that a live node lacks, and those of them that a flood would have brought
    /// there by `instant`. The missing values lie between the two.
    private func bounds(in state: TraceCount.State, at instant: Instant) -> ClosedRange<Int> {
        let lacking = state.holders.keys.filter { !state.lackingNodes(of: $0).isEmpty }
        let overdueCount = lacking.count { value in
            state.lackingNodes(of: value).contains { node in
                guard let time = floodTime(of: value, to: node), let start = trace.starts[value]
                else { return false }
                return start.instant + time.upperBound < instant
            }
        }
        return overdueCount...lacking.count
    }

    private func checkCurve(_ curve: MissingCurve) {
        let instants = curve.samples.indices.map(curve.time(ofSample:))
        trace.forEachState(at: instants) { index, state in
            let expected = bounds(in: state, at: instants[index])
            let count = curve.samples[index].count
            #expect(expected.contains(count), "at \(instants[index]): \(note)")
        }
    }

    private func checkMissing(in answer: String) {
        let entries = snapshot.missingEntries
        trace.forEachState(at: [snapshot.now]) { _, state in
            #expect(bounds(in: state, at: snapshot.now).contains(entries.count), note)
            for entry in entries {
                #expect(
                    state.lackingNodes(of: entry.value).isSuperset(of: entry.missingNodes), note)
            }
        }

        if let match = answer.firstMatch(of: /missing values: (\w+)/) {
            #expect(Int(match.1) ?? 0 == entries.count, note)
        }
        checkSentence(in: answer, word: "missing", countsByNode: snapshot.missingCountsByNode)

        // The bars of a partition say who has the value instead.
        let saysWho =
            answer.contains(/[Mm]issing(, each| at| per)\s/) || answer.contains("nodes that have")
        #expect(saysWho || entries.isEmpty, note)
    }

    /// Checks the nodes and their counts in the sentence on the values that are missing or late.
    private func checkSentence(in answer: String, word: String, countsByNode: [Int]) {
        let counts = countsByNode.filter { $0 > 0 }
        let text = answer.lowercased().replacing(/\b(is|are|was|were)\s/, with: "")
        if let match = text.firstMatch(of: /(missing|late) at (?:each of )?(\d+) nodes\./),
            match.1 == word
        {
            #expect(Int(match.2) == counts.count, note)
        }
        if let match = text.firstMatch(of: /(\d+) (?:values )?(missing|late) at n(\d+)\b/),
            match.2 == word,
            !text.contains("value \(match.1) \(word)")
        {
            #expect(Int(match.1) == counts.max(), note)
            #expect(countsByNode[Int(match.3) ?? 0] == counts.max(), note)
        }
        if let match = text.firstMatch(of: /(\d+)(?: to |-)(\d+) (?:values )?(missing|late)/),
            match.3 == word
        {
            #expect(Int(match.1) == counts.min() && Int(match.2) == counts.max(), note)
        }
    }

    private func checkLate(_ faults: FaultProgress, in answer: String) {
        let late = faults.episode.late
        let valueCounts = late.countsByNode.map { min($0, late.values.count) }
        checkSentence(in: answer, word: "late", countsByNode: valueCounts)
        guard snapshot.scenario.broadcastProtocol.rule.floods else { return }

        // A delivery cannot be late before the flood's shortest time, and is after its longest.
        var possibly = [Int](repeating: 0, count: snapshot.nodeStates.count)
        var certainly = possibly
        for delivery in trace.deliveries where delivery.instant >= faults.episode.start {
            guard let time = floodTime(of: delivery.value, to: delivery.node),
                let start = trace.starts[delivery.value]
            else { continue }
            let latency = delivery.instant - start.instant
            if latency > time.lowerBound { possibly[delivery.node.index] += 1 }
            if latency > time.upperBound { certainly[delivery.node.index] += 1 }
        }
        for node in possibly.indices {
            let count = node < late.countsByNode.count ? late.countsByNode[node] : 0
            #expect((certainly[node]...possibly[node]).contains(count), "n\(node): \(note)")
        }
    }

    /// Checks the time in the title of a single fault.
    private func checkTime(_ faults: FaultProgress, in answer: String) {
        guard faults.spans.count == 1, let span = faults.spans.first else { return }
        let changes = trace.events.filter { if case .learned = $0.event { false } else { true } }
        for instant in [span.start, span.end].compactMap(\.self) {
            #expect(changes.contains { $0.instant == instant }, note)
        }
        let length = (span.end ?? snapshot.now) - span.start
        let word = span.isActive ? "for" : "after"
        let times = ["\(length.inSeconds.withOneDecimal) s", "\(length.wholeMilliseconds) ms"]
        #expect(times.contains { answer.contains("\(word) \($0)") }, note)
    }

    // MARK: Suggestions

    func followSuggestions() throws {
        let panes = try [PaneKind.changeSummary, .challenge]
            .filter(ScreenLayout(player.state).hasFrame).map(player.text)
        let text = ([screen] + panes).joined(separator: " ")

        // Every command on the screen must be one of those that are tried below.
        let commands = Set(text.matches(of: /\s:([a-z-]+)/).map { String($0.1) })
        #expect(
            commands.isSubset(of: [
                "gossip-mode", "heal", "resume", "restart", "partition", "again",
            ]), note)

        if commands.contains("gossip-mode") { followAdviceOnGossip(in: text) }
        for command in ["heal", "resume", "restart"] where commands.contains(command) {
            #expect(after { $0.type(command) }.faults != snapshot.faults, note)
        }
        if let match = text.firstMatch(of: /:(partition [n\d,-]+)/) {
            #expect(after { $0.type(String(match.1)) }.isPartitioned, note)
        }

        if text.contains(/\bp (or 0 )?heal|with p\b/) {
            #expect(after { $0.press("p") }.faults.count < snapshot.faults.count, note)
        }
        if text.contains(/\bp (partition|cuts)/) {
            #expect(after { $0.press("p") }.faults.contains { $0.isCut }, note)
            #expect(after { $0.press("p") }.sides.contains(1), note)
        }
        if text.contains(/\bt (topology|turns)/) {
            #expect(after { $0.press("t") }.scenario.topology != snapshot.scenario.topology, note)
        }
        if commands.contains("again") { #expect(after { $0.type("again") }.now == .zero, note) }
        if text.contains(/\bR (again|runs)/) { #expect(after { $0.press("R") }.now == .zero, note) }
    }

    private func after(_ action: (inout Player) -> Void) -> ClusterSnapshot {
        var player = player
        action(&player)
        return player.state.run.cluster.snapshot
    }

    /// Checks that gossip brings the values that `advice` promises, once the faults that it names
    /// have ended.
    private func followAdviceOnGossip(in advice: String) {
        var player = player
        player.type("gossip-mode push")
        #expect(player.clusters.first.scenario.broadcastProtocol.antiEntropy != nil, note)

        // A later crash could destroy the last copy of a value.
        guard snapshot.scenario.nemesis == Nemesis(), snapshot.now > .zero + .seconds(3) else {
            return
        }
        let endings = [
            "after healing": ["heal"], "after the pause": ["resume"],
            "after the faults": ["heal", "resume", "loss 0"],
        ]
        for (condition, commands) in endings where advice.lowercased().contains(condition) {
            for command in commands { player.type(command) }
        }
        player.type("rate 0")
        player.play(for: 30_000)
        let remaining = player.state.run.cluster.snapshot.missingEntries
        #expect(remaining.allSatisfy { $0.holders.isEmpty }, note)
        #expect(remaining.isEmpty || advice.contains(/would (bring (some|those)|help)/), note)
    }
}
