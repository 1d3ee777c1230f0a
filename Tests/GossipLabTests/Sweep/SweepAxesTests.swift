import Charts
import Engine
import Formats
import Testing
import Text

@testable import GossipLab

/// Sweeps that compare deliveries, or the metrics that the user has chosen.
struct SweepAxesTests {
    private static let question =
        "--preset ethereum --d 4..12 --idontwant --no-idontwant --value-size 2kB,128kB,512kB"

    /// Returns the report on invented runs, in which a larger mesh is faster and has more
    /// duplicates, and IDONTWANT saves one. Without `hasDeliveries`, they are like older runs.
    private static func report(_ options: String, hasDeliveries: Bool = true) throws -> SweepReport
    {
        let plan = try SweepPlan(arguments: options.shellWords(), seedCount: 1)
        return SweepReport(
            of: plan.runs.map { scenario in
                let degree = Double(scenario.text(of: "d")) ?? 1
                let saving = scenario.text(of: "idontwant") == "true" ? 1.0 : 0
                let latency = Double(scenario.workload.valueSize / 1_000) + 600 / degree
                let outcome = RunOutcome(
                    seed: 42, digest: 1, isValid: true,
                    measuring: { metric in
                        if metric == .meanDeliveryLatency { return hasDeliveries ? latency : nil }
                        if metric == .duplicatesPerNode {
                            return hasDeliveries ? degree - saving : nil
                        }
                        return metric == .bytes ? 1e6 * (degree - saving) : 1
                    })
                return (scenario, outcome)
            })
    }

    @Test func `a large cluster with values at an interval needs fewer seeds`() throws {
        let count = { (options: String) in
            try SweepPlan(arguments: options.shellWords(), seedCount: nil).seeds.count
        }
        #expect(try count("--preset ethereum") == 3)
        #expect(try count("--preset ethereum --seed 1..5") == 5)
        #expect(try count("--preset ethereum --node-count 100") == 10)
        #expect(try count("--node-count 1000") == 10)
    }

    @Test func `each size has a plot with a line for IDONTWANT and one without`() throws {
        let report = try Self.report(Self.question).choosingAxes()
        #expect(CombinationNames(report).variedOptions == ["value-size", "d", "idontwant"])
        let chart = TradeOffChart(report)
        #expect(chart.panels.map(\.name) == ["2kB", "128kB", "512kB"])
        for panel in chart.panels {
            for series in panel.chart.series {
                #expect(series.points.map(\.label) == (4...12).map { "\($0)" })
                // Sizes do not compete with each other, and the model cannot judge the largest.
                let isFront = series.name == "idontwant" && panel.name != "512kB"
                #expect(series.points.allSatisfy { ($0.rank == .front) == isFront })
            }
        }
        #expect(chart.svg.contains("Mean delivery latency against duplicates per node"))
    }

    @Test(arguments: [60, 80, 120])
    func `the chart in text has D at its points, and fits`(columns: Int) throws {
        let text = TradeOffChart(try Self.report(Self.question).choosingAxes())
            .text(columns: columns, isUTF8: false)
        for words in ["128kB: mean delivery latency, ms", "a idontwant", "A4", "n12"] {
            #expect(text.contains(words), "\(text)")
        }
        #expect(text.split(separator: "\n").allSatisfy { $0.count <= columns })
        #expect(!text.contains { !$0.isASCII })
    }

    @Test func `each size has its own answer to a goal`() throws {
        let text = try Self.report(Self.question).choosingAxes()
            .text(columns: 80, goals: GoalText.parse("delivery-mean <= 200ms"))
        for words in [
            "cheapest     2kB, d 4, idontwant: delivery-mean 152, 3 MB",
            "cheapest     128kB, d 9, idontwant: ", "not judged   512kB: ",
        ] {
            #expect(text.contains(words), "\(text)")
        }
    }

    @Test func `an option can be an axis, and has no front`() throws {
        let report = try Self.report("--preset ethereum --d 4,8 --validation 1ms,5ms,9ms")
            .choosingAxes(x: Quantity(parsing: "d"), y: Quantity(parsing: "bytes / 1000"))
        let points = TradeOffChart(report).panels[0].chart.points
        #expect(points.map(\.tradeOff) == [TradeOff(x: 4, y: 3_000), TradeOff(x: 8, y: 7_000)])
        #expect(points.allSatisfy { $0.rank == .dominated })
    }

    @Test(arguments: [("delivered-share", false), ("reached-share", false), ("bytes", true)])
    func `an axis has a front only if less is better`(metric: String, hasFront: Bool) throws {
        let report = try Self.report("--preset ethereum --d 4,8")
            .choosingAxes(x: Quantity(.meanDeliveryLatency), y: Quantity(parsing: metric))
        let fronts = report.paretoFronts(CombinationNames(report))
        let expected: [[Int]] = hasFront ? [[1, 0]] : []
        #expect(fronts == expected)
    }

    @Test func `a default that is chosen for the other axis changes places`() throws {
        let report = try Self.report(Self.question).choosingAxes(x: Quantity(.meanDeliveryLatency))
        #expect(report.axes.y == Quantity(.duplicatesPerNode))
    }

    @Test(arguments: [
        ("--bandwidth 1Mbit --value-size 1kB", true, true),
        ("--bandwidth 1Mbit --value-size 1kB", false, false), ("--value-size 1kB", true, false),
        ("--bandwidth 1Mbit", true, false), ("--preset ethereum --node-count 50,100", true, false),
    ])
    func `deliveries are the default only where they are the question, and known`(
        options: String, hasDeliveries: Bool, isDefault: Bool
    ) throws {
        let report = try Self.report(options, hasDeliveries: hasDeliveries).choosingAxes()
        #expect((report.chosenAxes != nil) == isDefault)
    }
}
