import Drawing
import Engine
import Formats
import TestSupport
import Testing

@testable import GossipTUI

/// Random keys, and the laws of a fair comparison. They are read from the screen, and checked
/// against the graphs and a replay, so nothing here knows how the dashboard gets its figures.
struct ComparisonLawTests {
    enum Law: CaseIterable {
        case winnerHasShorterBar
        case noWinnerWithoutBars
        case savingHasShorterBar
        case barsAreMaxima
        case maximumFollowsGraph
        case batchesAreNoFaster
        case sameValues
        case sameDeliveries
    }

    @Test(.needsOptimizedEngine)
    func `Every comparison on the screen is fair`() throws {
        let seedCount = LongTests.areWanted ? 240 : 12
        var counts: [Law: Int] = [:]
        for seed in 0..<seedCount {
            for law in try play(seed: seed) { counts[law, default: 0] += 1 }
        }

        print("laws applied:", Law.allCases.map { "\($0) \(counts[$0] ?? 0)" })
        for law in Law.allCases { #expect(counts[law] ?? 0 >= seedCount / 4, "\(law)") }
    }

    /// Presses keys, reads the screen three times after each, and returns the laws that applied.
    private func play(seed: Int) throws -> [Law] {
        var random = RandomStream(seed: UInt64(seed), purpose: .faults)
        let size = [(120, 40), (160, 50), (80, 24)][seed % 3]
        let options = ["", "--gossip-mode none", "--rate 10", "--node-count 16"][seed % 4]
        var player = try Player(options: "--seed \(seed) \(options)", columns: size.0, rows: size.1)
        player.play(for: 1 + random.integer(below: 2_000))

        let keys: [[Key]] = [["t"], ["t"], ["T"], ["i"], ["i"], ["p"], ["p", "p"], [.left, "b"]]
        var replay = ReplayedRun(player.clusters.first.session)
        var laws: [Law] = []
        for _ in 0..<7 {
            for key in keys[random.integer(below: keys.count)] {
                player.press(key)
                for limit in [300, 1_000, 3_000] {
                    player.play(for: 1 + random.integer(below: limit))
                    laws += try ScreenReading(player, updating: &replay)?.check() ?? []
                }
            }
        }
        return laws
    }
}

/// The summary and the two histograms of a setting, as a student sees them.
private struct ScreenReading {
    typealias Law = ComparisonLawTests.Law

    let title: String
    let isAboutLatency: Bool
    /// Empty if the summary has none.
    let bars: [(label: String, number: Double?)]
    let headings: [String]
    let histogramLines: [String]
    let replay: ReplayedRun
    let note: Comment

    /// Nil unless the screen has the summary of a topology or of batches.
    init?(_ player: Player, updating replay: inout ReplayedRun) throws {
        guard ScreenLayout(player.state).isVisible(.changeSummary),
            player.comparison?.change.faults == nil
        else { return nil }
        let session = player.clusters.first.session
        replay.catchUp(with: session)
        self.replay = replay

        let screen = player.renderedScreen()
        let lines = try screen.lines(of: .changeSummary).map { $0.replacing(",", with: "") }
        title = lines[0]
        isAboutLatency = lines[1].contains(/^(max )?time/)
        let table = try BatchScreen(screen).bars
        if table.isEmpty {
            let hasBars = isAboutLatency || lines[1].hasPrefix("messages per")
            bars = lines[2...3].filter { _ in hasBars }.map { line in
                let match = line.wholeMatch(of: /(.+) ([\d.]+)( ms)?/)
                return (String(match?.1 ?? ""), match.flatMap { Double($0.2) })
            }
        } else {
            // Of a table of intervals, the two latest are compared.
            bars = replay.settings.suffix(2).map { mark in
                let interval = Int(mark.scenario.interval)
                let label = interval > 0 ? "\(interval) ms" : "unbatched"
                return (label, table.first { $0.label == label }?.number)
            }
        }

        headings = try screen.histogramHeadings()
        histogramLines = try screen.lines(of: .latency)
        note = "\(session.arguments?.shellCommand ?? "")\n\(screen.canvas.text)"
    }

    private var maxima: [Double?] {
        headings.map { $0.firstMatch(of: /max (\d+)/).flatMap { Double($0.1) } }
    }

    /// Returns the number of values that a heading names.
    private func valueCount(_ side: Int) -> Int? {
        // In a narrow pane, the control run has only the name of its setting.
        if side == 0, !headings[0].contains(/\d values?/) { return valueCount(1) }
        return headings[side].firstMatch(of: /(\d+) values?/).flatMap { Int($0.1) }
    }

    func check() -> [Law] {
        guard !bars.isEmpty else { return checkTitle() }

        // A random graph may leave a node out. Nothing else may make a value miss it.
        if headings.joined().contains("missing") {
            let topologies = replay.settings.suffix(2).map(\.scenario.topology)
            let nodeCount = replay.run.scenario.nodeCount
            #expect(topologies.contains { $0.diameter(nodeCount: nodeCount) == nil }, note)
            #expect(!isAboutLatency || title.contains("miss"), note)
            return checkTitle()
        }
        return checkTitle() + checkBars() + checkGraphs() + checkDeliveries()
    }

    // MARK: Law 1

    private func checkTitle() -> [Law] {
        let numbers = bars.compactMap(\.number)
        guard numbers.count == 2 else {
            #expect(!title.contains(/beats|wins|tie|save|messages but/), note)
            return [.noWinnerWithoutBars]
        }
        let best = numbers[0] < numbers[1] ? 0 : 1

        guard isAboutLatency else {
            let intervals = replay.settings.suffix(2).map(\.scenario.interval)
            let isSaving = numbers[0] != numbers[1] && intervals[best] > intervals[1 - best]
            #expect(title.contains(/save|messages but/) == isSaving, note)
            return isSaving ? [.savingHasShorterBar] : []
        }

        let ratio = numbers[best] / numbers[1 - best]
        guard title.contains(/beats|wins/) else {
            #expect(ratio > 0.949 && title.contains(/ties|^a tie/) == (ratio == 1), note)
            return []
        }
        #expect(ratio < 0.951 && title.hasPrefix(bars[best].label.prefix { $0 != "…" }), note)
        return [.winnerHasShorterBar]
    }

    private func checkBars() -> [Law] {
        guard isAboutLatency else { return [] }
        #expect(bars.map(\.number) == maxima, note)
        return [.barsAreMaxima]
    }

    // MARK: Law 2

    private func checkGraphs() -> [Law] {
        let marks = Array(replay.settings.suffix(2))
        let maxima = maxima.compactMap(\.self)
        guard replay.run.currentScenario.broadcastProtocol.antiEntropy == nil, marks.count == 2,
            maxima.count == 2
        else { return [] }

        var laws: [Law] = []
        let intervals = marks.map(\.scenario.interval)
        if let plain = intervals.firstIndex(of: 0), intervals[1 - plain] > 0 {
            #expect(maxima[1 - plain] >= maxima[plain], note)
            laws.append(.batchesAreNoFaster)
        }

        // After a cut, the screen does not say which values are the first.
        guard let count = valueCount(1), replay.healing?.instant ?? .zero < marks[1].instant else {
            return laws
        }
        let origins = replay.present.paths.prefix(count).map(\.origin)
        #expect(headings[1].contains("from") == (Set(origins).count == 1), note)
        for (mark, maximum) in zip(marks, maxima) {
            let hops = Double(origins.map(mark.scenario.hops).max() ?? 0)
            let jitter = 5 + 2 * hops
            let longest = hops * (100 + mark.scenario.interval)
            #expect((hops * 100 - jitter...longest + jitter).contains(maximum), note)
        }
        return laws + [.maximumFollowsGraph]
    }

    // MARK: Law 3

    private func checkDeliveries() -> [Law] {
        guard !maxima.contains(nil), let count = valueCount(1) else { return [] }
        #expect(valueCount(0) == count, note)
        #expect(!headings.joined().contains(/pending|missing|late|blocked/), note)

        // The wide bars of a single value have their deliveries above them.
        let sums = histogramLines.dropLast().split { $0.contains("max") }.dropFirst().map { lines in
            lines.joined(separator: " ").matches(of: /\d+/).reduce(0) { $0 + (Int($1.0) ?? 0) }
        }
        guard sums.contains(where: { $0 > 0 }) else { return [.sameValues] }
        let receiverCount = replay.run.scenario.nodeCount - 1
        #expect(sums == [receiverCount, receiverCount], note)
        return [.sameValues, .sameDeliveries]
    }
}

extension Scenario {
    /// The batch interval in milliseconds.
    fileprivate var interval: Double { broadcastProtocol.batching.interval?.inMilliseconds ?? 0 }

    /// Returns the hops from `origin` to the farthest node.
    fileprivate func hops(from origin: NodeID) -> Int {
        let neighbors = topology.neighbors(nodeCount: nodeCount)
        var reached: Set = [origin]
        var count = 0
        while reached.count < nodeCount, count < nodeCount {
            reached.formUnion(reached.flatMap { neighbors[$0.index] })
            count += 1
        }
        return count
    }
}
