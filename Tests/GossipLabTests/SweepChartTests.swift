import Charts
import Files
import Foundation
import Testing

@testable import Engine
@testable import GossipLab

#if canImport(FoundationXML)
    import FoundationXML
#endif

@Suite struct SweepChartTests {
    // MARK: SVG

    @Test func thePictureIsWellFormedAndHasEveryPoint() throws {
        let report = SweepReport(of: try exampleRuns())
        let chart = TradeOffChart(report)
        let svg = chart.svg
        for best in chart.points where !best.bestForChallenges.isEmpty {
            let label = svg.split(separator: "\n").first { $0.hasSuffix(">\(best.label)</text>") }
            #expect(label?.contains("strong") == true, "\(best.name)")
        }
        let titles = Titles()
        let parser = XMLParser(data: Data(svg.utf8))
        parser.delegate = titles
        #expect(parser.parse(), "\(String(describing: parser.parserError))")
        #expect(titles.texts.count == report.combinations.count)
        let names = CombinationNames(report)
        for combination in report.combinations {
            let name = names.name(of: combination) + ": "
            #expect(titles.texts.contains { $0.hasPrefix(name) }, "\(name)")
        }
        let name = ">\(ChallengeLimits.challenge3d.name)<"
        for words in ["messages per operation", "maximum stable latency, ms", name] {
            #expect(svg.contains(words), "\(words)")
        }
    }

    @Test func aPictureOfNothingIsStillAPicture() {
        let svg = TradeOffChart(SweepReport([])).svg
        #expect(XMLParser(data: Data(svg.utf8)).parse())
        #expect(FileKind(prefix: TradeOffChart.svgStart).matchesPrefix(Array(svg.utf8)))
    }

    /// Collects the texts of all `title` elements.
    private final class Titles: NSObject, XMLParserDelegate {
        var texts: [String] = []
        private var isWithin = false

        func parser(
            _: XMLParser, didStartElement name: String, namespaceURI: String?,
            qualifiedName: String?, attributes: [String: String]
        ) {
            isWithin = name == "title"
            if isWithin { texts.append("") }
        }

        func parser(_: XMLParser, foundCharacters text: String) {
            if isWithin { texts[texts.count - 1] += text }
        }

        func parser(
            _: XMLParser, didEndElement name: String, namespaceURI: String?, qualifiedName: String?
        ) {
            isWithin = false
        }
    }

    // MARK: Text

    @Test(arguments: [60, 80, 120])
    func theChartFitsIntoItsColumns(columns: Int) throws {
        let text = TradeOffChart(SweepReport(of: try exampleRuns()))
            .text(columns: columns, isUTF8: true)
        let widest = text.split(separator: "\n").map(\.count).max() ?? 0
        #expect(widest <= columns)
        let names = ChallengeLimits.all.map(\.name)
        for words in names + ["msgs/op", "max stable latency", "x values lost or unmeasured"] {
            #expect(text.contains(words), "\(words)\n\(text)")
        }
    }

    @Test func withoutUTF8ItIsASCII() throws {
        let report = SweepReport(of: try exampleRuns())
        let text = report.text(columns: 80, isUTF8: false)
        #expect(!text.contains { !$0.isASCII })
    }

    @Test func whatIsCoveredIsNamedInTheKeyOnly() throws {
        let runs = try ["none", "push", "push-pull"].map { mode in
            let plan = try SweepPlan(
                arguments: ["--gossip-mode", mode, "--batch-interval", "50ms"], seedCount: 1)
            return (
                scenario: plan.runs[0],
                outcome: RunOutcome(seed: 42, digest: 0, isValid: true) { metric in
                    switch metric {
                    case .messagesPerOperation: 20
                    case .stableLatency(1): 500
                    default: nil
                    }
                }
            )
        }
        let text = TradeOffChart(SweepReport(of: runs)).text(columns: 80, isUTF8: true)
        let parts = text.split(separator: "max stable latency", maxSplits: 1)
        // The series drawn last covers the others, and only its name is beside the point.
        #expect(parts[0].contains(" push-pull "), "\(text)")
        #expect(!parts[0].contains("no gossip-mode"))
        #expect(parts[1].contains("no gossip-mode (under B)"))
        #expect(parts[1].contains("push (under B)"))
    }

    // MARK: Best combinations

    @Test func theBestCombinationsAreTheCheapestWithinTheLimits() throws {
        // The valid runs have 25 msgs/op at 300 ms, 21 at 500 ms, 17 at 700 ms and 13 at 900 ms, in
        // the order of the plan. Challenge 3d needs a median below 400 ms, challenge 3e less than
        // 20 msgs/op and a median below 1 s.
        let report = SweepReport(of: try exampleRuns())
        let best = TradeOffChart(report).points.filter { !$0.bestForChallenges.isEmpty }
        #expect(
            Set(best.map(\.name)) == [
                "grid, loss 0, batch-interval 0ms", "tree4, loss 0, batch-interval 100ms",
            ])
        #expect(
            best.first { $0.name.hasPrefix("grid") }?.bestForChallenges == [
                ChallengeLimits.challenge3d.name
            ])
        #expect(
            best.first { $0.name.hasPrefix("tree4") }?.bestForChallenges == [
                ChallengeLimits.challenge3e.name
            ]
        )
        #expect(report.text(columns: 80).contains("both         none, in no run"))
    }
}

/// Returns runs of the challenge's cluster with invented outcomes.
func exampleRuns() throws -> [(scenario: Scenario, outcome: RunOutcome)] {
    let plan = try SweepPlan(
        arguments: [
            "--topology", "grid,tree4", "--batch-interval", "0ms,100ms", "--loss", "0,0.3",
        ],
        seedCount: 3)
    return plan.runs.enumerated().map { index, scenario in
        let outcome = RunOutcome(
            seed: scenario.seed, digest: 1, isValid: scenario.network.loss == 0
        ) { metric in
            let index = Double(index % plan.combinations.count)
            return switch metric {
            case .messagesPerOperation: 25 - 2 * index
            case _ where Quantiles<Int>.shares.map(Metric.stableLatency).contains(metric):
                300 + 100 * index + Double(scenario.seed % 3)
            default: 1
            }
        }
        return (scenario, outcome)
    }
}
