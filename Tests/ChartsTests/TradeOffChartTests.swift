import Engine
import Foundation
import Testing

@testable import Charts

@Suite struct TradeOffChartTests {
    /// Three series with falling curves. The points of the last one are on the front.
    private static let chart = TradeOffChart(
        (0..<3).map { series in
            let points = (0..<8).map { step in
                var point = TradeOffChart.Point(
                    TradeOff(
                        latency: 300 * pow(1.3, Double(step)),
                        messages: (40 - 12 * Double(series)) * pow(0.7, Double(step))),
                    label: "\(50 * step)ms")
                if series == 2 { point.rank = .front }
                return point
            }
            return TradeOffChart.Series(
                name: "tree\(series)", sign: ["a", "b", "c"][series], points: points)
        }, isChallenge: true, hasLines: true)

    // MARK: The layout

    private static let layouts = [
        ChartLayout(
            chart, in: ChartLayout.Box(x: 70, y: 80, width: 860, height: 430), unit: .pixel),
        ChartLayout(chart, in: ChartLayout.Box(x: 6, y: 0, width: 70, height: 20), unit: .cell),
    ]

    @Test(arguments: layouts)
    func `Labels stay in the plot and cover neither points nor each other`(layout: ChartLayout) {
        #expect(layout.labels.count > 5)
        for (index, label) in layout.labels.enumerated() {
            #expect(layout.plot.contains(label.box), "\(label)")
            for other in layout.labels[..<index] { #expect(!label.box.overlaps(other.box)) }
            for mark in layout.marks {
                let point = ChartLayout.Box(x: mark.place.x, y: mark.place.y, width: 0, height: 0)
                #expect(!label.box.overlaps(point), "\(label)")
            }
        }
        for limits in ChallengeLimits.all {
            #expect(layout.labels.contains { $0.text == limits.name })
        }
    }

    @Test(arguments: layouts)
    func `A point is placed by its metrics`(layout: ChartLayout) {
        for series in Self.chart.series {
            let places = series.points.map { layout.place(of: $0.tradeOff) }
            #expect(places.map(\.x) == places.map(\.x).sorted())
            #expect(places.map(\.y) == places.map(\.y).sorted())
        }
        let corner = layout.place(of: TradeOff(latency: 1e9, messages: 0))
        #expect(abs(corner.x - layout.plot.x - layout.plot.width) <= 1)
        #expect(abs(corner.y - layout.plot.y - layout.plot.height) <= 1)
    }

    // MARK: Cells

    private func text(_ chart: CellChart) -> String {
        chart.rows.map { String($0.map { $0?.character ?? " " }) }.joined(separator: "\n")
    }

    @Test func `Cells show points, limits, the reference and the axes`() {
        let chart = CellChart(Self.chart, columns: 76, rows: 22, isASCII: false)
        #expect(chart.rows.count == 22 && chart.rows.allSatisfy { $0.count == 76 })
        let text = text(chart)
        let names = ChallengeLimits.all.map { "\($0.name)┐" }
        for words in names + ["C", "a", "·", "1,000", "ms"] {
            #expect(text.contains(words), "\(words)\n\(text)")
        }
        let ascii = self.text(CellChart(Self.chart, columns: 76, rows: 22, isASCII: true))
        #expect(!ascii.contains { !$0.isASCII })
    }

    @Test func `A small chart has fixed axes, short names, and a label in any case`() {
        func chart(_ latency: Double) -> CellChart {
            let crowd = (0..<200).map { step in
                let latency = 100 + 10 * Double(step)
                return TradeOffChart.Point(
                    TradeOff(latency: latency, messages: Double(1 + step % 20)))
            }
            var chosen = TradeOffChart.Point(TradeOff(latency: latency, messages: 5), label: "this")
            (chosen.rank, chosen.labelPriority) = (.front, .absolute)
            return CellChart(
                TradeOffChart(
                    [
                        .init(sign: ".", points: crowd, isBackground: true),
                        .init(sign: "*", points: [chosen]),
                    ],
                    isChallenge: true, latencies: 50...5_000,
                    messages: 0.5...50),
                columns: 40, rows: 10, isASCII: false)
        }
        let (left, right) = (text(chart(150)), text(chart(4_000)))
        for text in [left, right] {
            #expect(text.contains("3d") && text.contains("3e") && !text.contains("challenge"))
            #expect(text.contains("this"), "\(text)")
        }
        #expect(left.split(separator: "\n").last == right.split(separator: "\n").last)
    }

    @Test func `A chart of any size is drawn`() {
        for chart in [Self.chart, TradeOffChart([], isChallenge: false)] {
            for columns in stride(from: 0, through: 40, by: 3) {
                for rows in 0...8 {
                    #expect(
                        CellChart(chart, columns: columns, rows: rows, isASCII: false).rows.count
                            >= rows)
                }
            }
        }
    }

    @Test func `A series that others cover names what covers it`() {
        let series = ["a", "b"].map {
            TradeOffChart.Series(
                sign: $0, points: [TradeOffChart.Point(TradeOff(latency: 500, messages: 20))])
        }
        let chart = CellChart(
            TradeOffChart(series, isChallenge: false), columns: 40, rows: 10, isASCII: false)
        #expect(chart.coveringCharacter(ofSeries: 0) == "b")
        #expect(chart.coveringCharacter(ofSeries: 1) == nil)
    }

    // MARK: SVG

    /// The relative luminance by WCAG 2.
    private static func luminance(_ color: String) throws -> Double {
        let digits = try #require(UInt32(color.dropFirst(), radix: 16))
        let parts = [16, 8, 0].map { shift -> Double in
            let part = Double(digits >> shift & 0xFF) / 255
            return part <= 0.04045 ? part / 12.92 : pow((part + 0.055) / 1.055, 2.4)
        }
        return 0.2126 * parts[0] + 0.7152 * parts[1] + 0.0722 * parts[2]
    }

    @Test(arguments: SVGDocument.colors + [SVGDocument.ink], ["#ffffff", "#0d1117", "#000000"])
    func `Every colour is readable on white and on dark`(color: String, background: String) throws {
        let lights = try [color, background].map(Self.luminance).sorted()
        #expect((lights[1] + 0.05) / (lights[0] + 0.05) > 4)
    }

    @Test func `Sixteen series look different`() {
        let center = ChartLayout.Point(x: 0, y: 0)
        let looks = (0..<16).map { index in
            SVGDocument.colors[index % SVGDocument.colors.count]
                + SVGDocument.marker(ofSeries: index, at: center, radius: 1)
        }
        #expect(Set(looks).count == 16)
    }

    @Test func `Names of any kind are well-formed XML`() {
        let name = "a<b> & \"c\"\u{1}\u{7}\n'd'"
        #expect(name.escapedForXML == "a&lt;b&gt; &amp; &quot;c&quot; 'd'")
        #expect("<\u{338}\u{9B}".escapedForXML == "&lt;\u{338}\\u{9b}")
    }
}
