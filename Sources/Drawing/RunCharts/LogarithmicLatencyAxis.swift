import Charts
import Engine
import Platform
import Text

/// A logarithmic axis for a histogram of latencies, on which short latencies and a long tail both
/// fit.
///
/// A decade, which is a factor of ten, has 20 bars, or fewer if there is little room. With 20 bars,
/// the latencies 1, 2, 5, 10 ms and so on are each within 0.3 % of the middle of a bar, and the
/// first nine multiples of a constant latency of 1 ms or more lie in bars of their own.
///
/// A *step* is a position on the endless scale of such bars: step n stands for
/// 10^(n / `barsPerDecade`) milliseconds, so step 0 is 1 ms. The axis shows a range of steps.
struct LogarithmicLatencyAxis: LatencyAxis {
    let barColumns: Int
    let barCount: Int
    private(set) var ticks: [Int] = []
    let unit = "log ms"
    let hop: TimeSpan

    private let barsPerDecade: Int
    /// The step of bar 0.
    private let firstStep: Int

    private static let maxBarColumns = 6
    private static let maxTickCount = 12

    /// Creates an axis for latencies from `minimum` to `maximum` in `columns` cells, 1 or more.
    /// Latencies below 1 ms count as 1 ms.
    init(
        from minimum: TimeSpan, upTo maximum: TimeSpan, columns: Int,
        constantHopTime hop: TimeSpan = .zero
    ) {
        self.hop = hop

        // The steps that the axis needs. It has a spare bar at each end, so that the one bar of a
        // histogram with equal latencies is not the whole chart.
        func steps(perDecade: Int) -> ClosedRange<Int> {
            let lowest = Self.step(of: minimum, perDecade: perDecade)
            let highest = Self.step(of: maximum, perDecade: perDecade)
            return (lowest - 1)...(highest + 1)
        }

        // Take the finest division in which each bar gets two columns.
        barsPerDecade = [20, 10, 5, 3, 2].first { 2 * steps(perDecade: $0).count <= columns } ?? 1
        let shownSteps = steps(perDecade: barsPerDecade)
        firstStep = shownSteps.lowerBound
        barColumns = max(1, min(Self.maxBarColumns, columns / shownSteps.count))
        barCount = min(shownSteps.count, max(1, columns))

        // The ticks are whole milliseconds, usually from 1, 2, 5, 10 and so on. Their range ends
        // 5 % past the maximum, so that one can lie just above it, and at 2 ms at the earliest.
        let tickRange = max(1, minimum.inMilliseconds)...max(2, maximum.inMilliseconds * 1.05)
        let roundTicks = AxisScale(.logarithmic, range: tickRange).ticks(atMost: Self.maxTickCount)
        ticks = withoutCrowding(roundTicks.filter { $0 >= 1 }.map { Int($0) })
    }

    func bar(of latency: TimeSpan) -> Int? {
        let bar = max(0, Self.step(of: latency, perDecade: barsPerDecade) - firstStep)
        return bar < barCount ? bar : nil
    }

    private static func step(of latency: TimeSpan, perDecade barsPerDecade: Int) -> Int {
        Int((log10(max(1, latency.inMilliseconds)) * Double(barsPerDecade)).rounded())
    }

    /// Removes each tick that is off the axis, or whose label would touch the previous label or
    /// start left of the axis.
    private func withoutCrowding(_ ticks: [Int]) -> [Int] {
        var firstFreeColumn = 0
        return ticks.filter { tick in
            guard let column = column(at: tick) else { return false }
            let width = tick.grouped.displayWidth
            let start = column - (width - 1) / 2
            guard start >= firstFreeColumn else { return false }
            firstFreeColumn = start + width + 1
            return true
        }
    }
}
