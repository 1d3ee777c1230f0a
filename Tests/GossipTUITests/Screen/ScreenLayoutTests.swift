import Drawing
import TestSupport
import Testing

@testable import GossipTUI

@Suite struct ScreenLayoutTests {
    private static let sizes =
        (1...230).filter { $0 % 9 < 2 }.flatMap { columns in
            (1...70).filter { $0 % 4 == 0 || $0 < 20 }.map { (columns, $0) }
        }

    @Test(arguments: LongTests.areWanted ? [1, 25, 1_000] : [25])
    func `Panes stay between header and footer and share at most an edge`(nodeCount: Int) {
        for (index, (columns, rows)) in Self.sizes.enumerated() {
            var content = ScreenLayout.Content(nodeCount: nodeCount)
            let panes = ViewKind.allCases.flatMap { $0.definition.panes.map(\.kind) }
            content.mainPane = index % 2 == 0 ? .cluster : panes[index / 2 % panes.count]
            content.outcomeRows = rows >= 10 && index % 7 < 3 ? 1 : 0
            (content.hasAdvice, content.hasKeyedData) = (index % 7 == 0, index % 11 == 0)
            (content.topologyRows, content.hasMembership) = (index % 3 * 4, index % 13 < 4)
            content.hasChangeSummary = index % 3 == 2
            content.replyPaneRows = index % 11 < 2 ? (nodeCount + 1) / 2 : nil
            let layout = ScreenLayout(columns: columns, rows: rows, content)
            let size = "\(columns)x\(rows)"
            var taken = [Int](repeating: 0, count: columns * rows)
            for slot in layout.slots {
                let inside = slot.frame.insideBorder
                #expect(inside.columns >= 1 && inside.rows >= 1, "\(size) \(slot)")
                #expect(slot.frame.row >= 1, "\(size) \(slot)")
                #expect(
                    slot.frame.column >= 0 && slot.frame.column + slot.frame.columns <= columns,
                    "\(size) \(slot)")
                #expect(
                    slot.frame.row + slot.frame.rows <= layout.footerRow ?? rows, "\(size) \(slot)")
                let first = slot.frame.row + (slot.isFirst ? 0 : 1)
                for row in first..<slot.frame.row + slot.frame.rows {
                    for column in slot.frame.column..<slot.frame.column + slot.frame.columns {
                        taken[row * columns + column] += 1
                    }
                }
            }
            for line in layout.summaryLines {
                #expect((1..<rows).contains(line.row) && line.row != layout.footerRow, "\(size)")
                for column in 0..<columns { taken[line.row * columns + column] += 1 }
            }
            #expect(taken.allSatisfy { $0 <= 1 }, "\(size) with \(nodeCount) nodes overlaps")
        }
    }

    @Test func `The pane asked for is shown, and no pane twice`() {
        for (columns, rows) in Self.sizes where columns >= 30 && rows >= 12 {
            for pane in [.cluster] + PaneKind.shortcuts.map(\.pane) {
                let content = ScreenLayout.Content(nodeCount: 25, mainPane: pane, outcomeRows: 1)
                let layout = ScreenLayout(columns: columns, rows: rows, content)
                let panes = layout.slots.map(\.pane) + layout.summaryLines.map(\.pane)
                #expect(Set(panes).count == panes.count, "\(columns)x\(rows)")
                #expect(layout.hasFrame(for: pane), "\(pane) at \(columns)x\(rows)")
            }
        }
    }

    @Test(arguments: [0, 1], [false, true])
    func `From 80x24 on, the map keeps its frame beside legible panes`(
        outcomeRows: Int, isComparing: Bool
    ) throws {
        for (columns, rows) in Self.sizes + [(80, 24)] where columns >= 80 && rows >= 24 {
            var content = ScreenLayout.Content(nodeCount: 25, outcomeRows: outcomeRows)
            let map = ScreenLayout(columns: columns, rows: rows, content).frame(of: .cluster)
            (content.topologyRows, content.hasChangeSummary) = (6, isComparing)
            let layout = ScreenLayout(columns: columns, rows: rows, content)
            #expect(layout.frame(of: .cluster) == map)
            let least: [(PaneKind, Int)] = [
                (.cluster, 14), (.latency, 7), (isComparing ? .changeSummary : .statistics, 5),
                (.values, 4),
            ]
            for (pane, paneRows) in least {
                let area = PaneFrame.contentArea(of: try #require(layout.frame(of: pane)))
                #expect(area.columns >= 30 && area.rows >= paneRows, "\(pane) \(columns)x\(rows)")
            }
        }
    }

    @Test func `The headline holds the place of the answer, and advice is always shown`() {
        var content = ScreenLayout.Content(nodeCount: 25)
        #expect(ScreenLayout(columns: 120, rows: 40, content).hasFrame(for: .statistics))
        #expect(ScreenLayout(columns: 80, rows: 24, content).hasFrame(for: .statistics))
        (content.outcomeRows, content.verdictRows, content.hasAdvice) = (1, 11, true)
        for (columns, rows) in Self.sizes where columns >= 30 && rows >= 16 {
            let layout = ScreenLayout(columns: columns, rows: rows, content)
            #expect(layout.isVisible(.challenge), "\(columns)x\(rows)")
        }
    }

    @Test func `A tiny screen keeps only numbers, the most important first`() {
        let layout = ScreenLayout(columns: 20, rows: 3, .init(nodeCount: 25))
        #expect(layout.slots.isEmpty)
        #expect(layout.footerRow == nil)
        #expect(layout.summaryLines.map(\.pane) == [.latency, .traffic])
    }
}
