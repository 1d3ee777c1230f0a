import Engine
import Testing
import Text

@testable import Drawing
@testable import GossipTUI

@Suite struct LinearLatencyAxisTests {
    private static let maxima: [Int64] = [0, 1, 7, 99, 100, 640, 796, 800, 2_380, 9_999, 123_456]

    @Test(arguments: [30, 100] as [Int64], [20, 39, 78])
    func `No edge between two bars divides a hop`(hop: Int64, columns: Int) {
        let (maximum, hopTime) = (TimeSpan.milliseconds(hop * 24), TimeSpan.milliseconds(hop))
        let axes: [any LatencyAxis] = [
            LinearLatencyAxis(upTo: maximum, columns: columns, constantHopTime: hopTime),
            LogarithmicLatencyAxis(
                from: hopTime, upTo: maximum, columns: columns, constantHopTime: hopTime),
        ]
        for count in Int64(1)...24 {
            var latencies = LatencyHistogram()
            for jitter: Int64 in [-2, 0, 3] {
                latencies.record(.milliseconds(hop * count + jitter))
            }
            #expect(axes.allSatisfy { $0.countsPerBar(of: latencies).contains(3) }, "hop \(count)")
        }
    }

    @Test(arguments: [1, 5, 20, 42, 44, 78, 160])
    func `The maximum has a bar, bars fit, and ticks are round and apart`(columns: Int) {
        for maximum in Self.maxima {
            let axis = LinearLatencyAxis(upTo: .milliseconds(maximum), columns: columns)
            #expect(axis.barCount * axis.barColumns <= columns)
            #expect(axis.column(at: Int(maximum)) != nil, "\(maximum) in \(columns)")
            #expect(axis.tickMilliseconds % axis.barMilliseconds == 0)
            for (tick, next) in zip(axis.ticks, axis.ticks.dropFirst()) {
                guard let from = axis.column(at: tick), let to = axis.column(at: next) else {
                    Issue.record("tick \(next) is off the axis")
                    continue
                }
                #expect(to - from >= next.grouped.displayWidth + 1)
            }
            for round in [axis.barMilliseconds, axis.tickMilliseconds] {
                let first = "\(round)".first
                #expect(first == "1" || first == "2" || first == "5")
                #expect("\(round)".dropFirst().allSatisfy { $0 == "0" })
            }
        }
    }

    @Test func `Four digits at 44 columns are labelled every 1,000`() {
        let axis = LinearLatencyAxis(upTo: .milliseconds(2_600), columns: 44)
        #expect(axis.barMilliseconds == 200)
        #expect(axis.ticks == [0, 1_000, 2_000])
    }

    @Test func `Whole hops of constant latency each have a bar of their own, on its tick`() {
        var latencies = LatencyHistogram()
        for (hops, count) in [(4, 3), (7, 5), (8, 2)] {
            for _ in 0..<count { latencies.record(.milliseconds(Int64(hops * 100))) }
        }
        let axis = LinearLatencyAxis(upTo: .milliseconds(800), columns: 44)
        let bars = axis.countsPerBar(of: latencies)
        #expect(axis.barMilliseconds == 50)
        #expect(bars.enumerated().filter { $0.element > 0 }.map(\.offset) == [8, 14, 16])
        #expect(bars[8] == 3 && bars[14] == 5 && bars[16] == 2)
    }

    @Test func `Every latency counts for some bar`() {
        var latencies = LatencyHistogram()
        var random = RandomStream(seed: 7, purpose: .workload)
        for _ in 0..<1_000 { latencies.record(random.span(below: .milliseconds(1_234))) }
        for columns in [20, 33, 60, 100] {
            let axis = LinearLatencyAxis(upTo: latencies.maximum ?? .zero, columns: columns)
            #expect(axis.countsPerBar(of: latencies).reduce(0, +) == 1_000)
        }
    }
}

@Suite struct LogarithmicLatencyAxisTests {
    @Test(arguments: [1, 5, 20, 42, 44, 78, 160])
    func `Every latency counts for some bar, and bars and ticks fit`(columns: Int) {
        var latencies = LatencyHistogram()
        var random = RandomStream(seed: 7, purpose: .workload)
        for _ in 0..<500 {
            latencies.record(random.span(below: .milliseconds(300)))
            latencies.record(random.span(below: .seconds(20)))
        }
        let axis = LogarithmicLatencyAxis(
            from: latencies.minimum ?? .zero, upTo: latencies.maximum ?? .zero, columns: columns)
        #expect(axis.barCount * axis.barColumns <= columns)
        #expect(axis.countsPerBar(of: latencies).reduce(0, +) == 1_000)
        for (tick, next) in zip(axis.ticks, axis.ticks.dropFirst()) {
            guard let from = axis.column(at: tick), let to = axis.column(at: next) else {
                Issue.record("tick \(next) is off the axis")
                continue
            }
            #expect(to - from >= next.grouped.displayWidth / 2 + tick.grouped.displayWidth / 2)
        }
    }

    @Test(arguments: [1, 5, 10, 100] as [Int64])
    func `Whole hops of constant latency each have a bar of their own`(hop: Int64) {
        let axis = LogarithmicLatencyAxis(
            from: .milliseconds(hop), upTo: .milliseconds(9 * hop), columns: 80)
        let bars = (1...9).compactMap { axis.bar(of: .milliseconds(hop * $0)) }
        #expect(Set(bars).count == 9)
        #expect(bars == bars.sorted())
    }

    @Test func `Equal factors are equal steps, and round numbers are named`() throws {
        let axis = LogarithmicLatencyAxis(
            from: .milliseconds(10), upTo: .milliseconds(10_000), columns: 160)
        let columns = try [10, 100, 1_000, 10_000].map { try #require(axis.column(at: $0)) }
        let steps = zip(columns, columns.dropFirst()).map { $1 - $0 }
        #expect(Set(steps).count == 1)
        #expect(axis.ticks == [10, 20, 50, 100, 200, 500, 1_000, 2_000, 5_000, 10_000])
    }

    @Test func `What takes no time is in the first bar`() {
        let axis = LogarithmicLatencyAxis(from: .zero, upTo: .milliseconds(3), columns: 40)
        #expect(axis.bar(of: .zero) == axis.bar(of: .milliseconds(1)))
    }

    // MARK: In the pane

    private func pane(_ scale: LatencyScale) -> LatencyPane {
        LatencyPane(snapshot: Scene.busy(), scale: scale)
    }

    @Test func `The axis says that it is logarithmic`() {
        #expect(drawn(pane(.logarithmic), columns: 60, rows: 14).text.contains("log ms"))
        #expect(!drawn(pane(.linear), columns: 60, rows: 14).text.contains("log ms"))
        #expect(render(toggled()).text.contains("log ms"))
    }

    private func toggled() -> DashboardState {
        var state = Scene.state(Scene.busy(), columns: 120, rows: 40)
        _ = state.action(for: "y").map { state.perform($0) }
        return state
    }
}
