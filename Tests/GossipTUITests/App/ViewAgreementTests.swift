import Formats
import TestSupport
import Testing

@testable import Drawing
@testable import Engine
@testable import GossipTUI

/// Figures that two views share, read from the screens of runs with overlapping values and faults.
struct ViewAgreementTests {
    private static let protocols = BareWord.protocolNames + ["push", "pull", "push-pull"]
    private static let loads = ["--rate 0", "--rate 8", "--rest 250ms", "--rate 0 --durable"]

    @Test(.needsOptimizedEngine, arguments: protocols)
    func `Two views give the same figures`(name: String) throws {
        var compared: Set<String> = []
        for seed in 0..<(LongTests.areWanted ? 24 : 4) {
            var random = RandomStream(seed: UInt64(seed), purpose: .faults)
            let options = "--protocol \(name) --node-count 9 --seed \(seed) \(Self.loads[seed % 4])"
            var player = try Player(options: options, columns: 200, rows: 60)
            player.state.run.selection.highlight(NodeID(4))
            var steps: [String] = []

            for _ in 0..<8 {
                let lines = Self.commands(&random)
                let wait = 1 + random.integer(below: 2_500)
                for line in lines { player.type(line) }
                player.play(for: wait)
                if player.comparison != nil { player.press(.escape) }

                steps += lines + ["wait \(wait)"]
                let views = try Views(player, story: "\(options): \(steps)")
                compared.formUnion(try views.compare())
            }
        }
        #expect(compared.isSuperset(of: ["outcomes", "duplicates"]), "\(compared)")
        // The nodes of push-sum show their estimates.
        #expect(compared.contains("sets") == (name != "push-sum"))
        if name == "flood" {
            #expect(
                compared.isSuperset(of: [
                    "outcomes per value", "cost", "maximum", "headline", "no loss",
                ]))
        }
    }

    /// Returns up to three simultaneous broadcasts, and perhaps a fault or its end.
    private static func commands(_ random: inout RandomStream) -> [String] {
        let faults = [
            "", "", "kill n4", "restart", "restart", "partition n3,n4", "cut n1|n4", "heal", "heal",
            "loss 0.3 *|*", "duplicate 0.3 *|*", "pause n2", "resume",
        ]
        let broadcasts = (0..<random.integer(below: 4)).map { _ in
            "broadcast n\(random.integer(below: 9))"
        }
        return broadcasts + [faults[random.integer(below: faults.count)], "select n4"]
    }

    @Test(arguments: ["--rate 0", "--preset memberlist-lan --node-count 25 --rate 0"])
    func `Simultaneous values keep their duplicates`(options: String) throws {
        var player = try Player(options: options)
        for node in [0, 4, 24] { player.type("broadcast n\(node)") }
        player.play(for: 4_000)

        let snapshot = player.state.run.cluster.snapshot
        let settled = try #require(snapshot[.settledDuplicates])
        #expect(settled > 1 && abs(settled - (snapshot[.duplicatesPerNode] ?? 0)) < 1e-9)
    }
}

/// The views of one moment.
private struct Views {
    private let state: DashboardState
    private let snapshot: ClusterSnapshot
    private let map: RenderedScreen
    private let statistics: RenderedScreen
    private let nodes: RenderedScreen
    /// The messages as the sequence diagram has them.
    private let records: [MessageRecord]
    private let note: Comment

    init(_ player: Player, story: String) throws {
        func opening(_ line: String) -> RenderedScreen {
            var copy = player
            copy.type(line)
            return copy.renderedScreen()
        }
        state = player.state
        snapshot = state.run.cluster.snapshot
        map = player.renderedScreen()
        statistics = opening("view statistics")
        nodes = opening("view nodes")
        let count = snapshot.statistics.traffic.serverSendCount
        records = (0..<count).compactMap(player.clusters.first.history.run.message(number:))
        note = "\(story)\n\(map.canvas.text)\n\(statistics.canvas.text)"
        try #require(records.count == count && snapshot.statistics.since == .zero, note)
    }

    /// Returns the names of the figures that were on the screens.
    func compare() throws -> [String] {
        try [outcomes(), cost(), duplicates(), maxima(), sets(), losses()].flatMap(\.self)
    }

    private func text(of pane: PaneKind, in view: RenderedScreen) throws -> String {
        guard view.layout.hasFrame(for: pane) else { return "" }
        return try view.text(of: pane).replacing(/(\d),(\d)/) { "\($0.1)\($0.2)" }
    }

    private func number(before words: String, in text: String) throws -> Double? {
        try Regex<(Substring, Substring)>(#"([\d.]+) \#(words)"#).firstMatch(in: text).flatMap {
            Double($0.1)
        }
    }

    private func count(of outcome: MessageOutcome) -> Double {
        Double(records.count { $0.outcome == outcome })
    }

    private func outcomes() throws -> [String] {
        let traffic = try text(of: .traffic, in: statistics)
        guard traffic.contains(" useful") else { return [] }
        guard traffic.contains("per operation") || traffic.contains("duplicates") else {
            // The bar is per value, as on the map, which rounds to whole messages.
            let pane = try text(of: .statistics, in: map)
            for word in MessageOutcome.allCases.map(\.rawValue) {
                guard let own = try number(before: "\(word)(?! cop)", in: pane) else { continue }
                #expect(
                    try abs(own - (number(before: word, in: traffic) ?? 0)) < 1.5, "\(word) \(note)"
                )
            }
            return ["outcomes per value"]
        }

        let divisor =
            traffic.contains("per operation") ? snapshot.statistics.traffic.operationCount : 1
        for outcome in MessageOutcome.allCases {
            // The legend leaves out what rounds to zero.
            let shown = try number(before: outcome.rawValue, in: traffic) ?? 0
            #expect(abs(shown - count(of: outcome) / Double(divisor)) < 0.051, "\(outcome) \(note)")
        }
        return ["outcomes"]
    }

    private func cost() throws -> [String] {
        let pane = try text(of: .statistics, in: map)
        guard let total = try number(before: "messages? per value", in: pane),
            let parts = pane.firstMatch(of: /[\d.]+ useful.*/).map({ String($0.0) })
        else { return [] }
        if let other = try number(
            before: "messages per value", in: text(of: .traffic, in: statistics))
        {
            #expect(total == other, note)
        }
        let tenths = parts.matches(of: /[\d.]+/).compactMap { Double($0.0) }.map {
            ($0 * 10).rounded()
        }
        #expect(tenths.reduce(0, +) == (total * 10).rounded(), note)

        // Only the map leaves out values that are spreading, and classifies messages in flight.
        guard snapshot.valueStates.incomplete.isEmpty,
            snapshot.scenario.broadcastProtocol.batching == .eager
        else { return [] }
        let valueCount = Double(snapshot.valueStates.acceptedCount)
        let tolerance = 2 + Double(snapshot.messages.count) / valueCount
        for outcome in [MessageOutcome.useful, .redundant, .control] {
            let shown = try number(before: outcome.rawValue, in: parts) ?? 0
            #expect(abs(shown - count(of: outcome) / valueCount) < tolerance, "\(outcome) \(note)")
        }
        return ["cost"]
    }

    private func duplicates() throws -> [String] {
        let shown = try [text(of: .statistics, in: map), text(of: .traffic, in: statistics)]
            .compactMap { try number(before: "duplicates per node", in: $0) }
        #expect(Set(shown).count <= 1, note)
        guard let settled = snapshot[.settledDuplicates] else { return [] }

        // The figure is a mean over some of the values, so it lies among theirs.
        var copies = [Double](repeating: 0, count: snapshot.statistics.traffic.broadcastCount)
        guard records.allSatisfy({ $0.duplicateCount == 0 }) else { return [] }
        for record in records where record.fate == .delivered && record.content.valueCount > 0 {
            for value in record.content.values where !record.newValues.contains(value) {
                copies[value.index] += 1
            }
        }
        let mean = settled * Double(snapshot.statistics.nodeCount)
        #expect(
            copies.contains { $0 <= mean + 1e-6 } && copies.contains { $0 >= mean - 1e-6 },
            "\(mean) \(copies) \(note)")
        return ["duplicates"]
    }

    private func maxima() throws -> [String] {
        let panes = try [
            text(of: .statistics, in: map), text(of: .latency, in: map),
            text(of: .latency, in: statistics),
        ]
        let maxima = panes.flatMap { $0.matches(of: /max (\d+) ms/).compactMap { Double($0.1) } }
        guard let maximum = maxima.first else { return [] }
        #expect(Set(maxima).count == 1, note)

        // The headline's number is in large digits.
        let headline = MapView.headline(of: state).content(suspicion: nil)
        guard headline.heading.contains("time to"), snapshot.protocolState.headline == nil,
            let number = headline.number.flatMap({ Double($0.replacing(",", with: "")) })
        else { return ["maximum"] }
        let isExact = headline.unit.hasPrefix("ms")
        let excess = (isExact ? number : 1_000 * number) - maximum
        let error = headline.heading.hasPrefix("max") ? abs(excess) : excess
        #expect(error <= (isExact ? 0 : 50), "\(headline) \(note)")
        return ["maximum", "headline"]
    }

    private func sets() throws -> [String] {
        func values(_ set: Substring) -> [Int] {
            let ranges = set.split(separator: " ").map {
                $0.split(separator: "-").compactMap { Int($0) }
            }
            let values = ranges.flatMap { Array($0[0]...$0[$0.count - 1]) }
            #expect(values.map { ValueID($0) }.setNotation() == "{\(set)}", note)
            return values
        }
        let screen = nodes.canvas.text
        guard snapshot.nodeStates[4] != .down,
            let pane = try text(of: .node, in: nodes).firstMatch(
                of: /has (all|\d+)[^,]*?values?(?:, lacks \{([\d -]*)\})?/)
        else { return [] }
        let lacked = pane.2.map(values) ?? []
        let heldCount = Int(pane.1) ?? snapshot.valueStates.acceptedCount

        let lines = (screen + map.canvas.text).matches(of: /n4 has \{([\d -]*)\}/).map(\.1)
        for set in lines + [tileSet].compactMap(\.self) {
            #expect(
                values(set).count == heldCount && Set(values(set)).isDisjoint(with: lacked),
                "\(note)\n\(screen)")
        }
        return lines.isEmpty && tileSet == nil ? [] : ["sets"]
    }

    /// The set in the tile of n4, without its braces.
    private var tileSet: Substring? {
        guard let (area, layout) = ScreenGeometry(state: state).pictures.first else {
            return nil
        }
        let tile = layout.area(of: 4)
        let row = tile.columnRange.map {
            String(map.canvas[area.column + $0, area.row + tile.endRow - 1].glyph)
        }
        return row.joined().firstMatch(of: /\{([\d -]*)\}/)?.1
    }

    private func losses() throws -> [String] {
        guard snapshot.statistics.traffic.droppedCount == 0 else { return [] }
        let panes = try text(of: .traffic, in: statistics) + text(of: .statistics, in: map)
        #expect(!panes.contains("✗") && !panes.contains(" lost"), note)
        return ["no loss"]
    }
}
