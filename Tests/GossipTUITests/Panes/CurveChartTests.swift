import Testing

@testable import Drawing

/// Several curves in one chart.
struct CurveChartTests {
    /// Returns a chart of 1,000 nodes, of which each round leaves a tenth without the value.
    private func chart(
        curveCount: Int, _ measure: CurveChart.Measure, glyphs: GlyphSet = .braille,
        columns: Int = 70, rows: Int = 13
    ) -> Canvas {
        let points = [0.001, 0.9, 0.99, 0.999, 1].enumerated().map {
            CurveChart.Point(x: Double($0.offset), share: $0.element)
        }
        let curves = (0..<curveCount).map {
            CurveChart.Curve(name: "c\($0)", points: points, nodeCount: 1_000)
        }
        var canvas = Canvas(columns: columns, rows: rows)
        CurveChart(curves: curves, measure: measure, reaching: (5, "hops"), glyphs: glyphs)
            .draw(on: &canvas, in: canvas.bounds)
        return canvas
    }

    @Test(arguments: 2...4, [CurveChart.Measure.reached, .missing])
    func `Equal curves do not hide each other`(count: Int, measure: CurveChart.Measure) {
        let text = chart(curveCount: count, measure).text
        for mark in Array("●○+x").prefix(count) {
            #expect(text.count { $0 == mark } >= 8, "\(text)")
        }
    }

    @Test func `The missing nodes have an axis in powers of ten, and a row for none`() {
        let lines = chart(curveCount: 1, .missing).text.split(separator: "\n")
        let ticks = lines.enumerated().filter { $0.element.contains("┤") }
        let labels = ticks.map { String($0.element.prefix { $0 != "┤" }.drop { $0 == " " }) }
        #expect(labels == ["1,000", "100", "10", "1", "0"])
        #expect(ticks.map(\.offset) == [0, 3, 6, 9, 10])
        #expect(lines[10].contains("4 ●"))
    }

    @Test func `Without Unicode, every character of a curve can be shown`() {
        let canvas = chart(curveCount: 4, .reached, glyphs: .ascii)
        #expect(!canvas.shown(with: .ascii).text.contains("?"))
    }

    @Test(arguments: [CurveChart.Measure.reached, .missing])
    func `Any size can be drawn`(measure: CurveChart.Measure) {
        for columns in 0...20 {
            for rows in 0...6 {
                let canvas = chart(curveCount: 3, measure, columns: columns, rows: rows)
                let least = measure == .reached ? 13 : 14
                let fits = columns >= least && rows >= 4
                #expect(canvas.text.contains("┤") == fits)
            }
        }
    }
}
