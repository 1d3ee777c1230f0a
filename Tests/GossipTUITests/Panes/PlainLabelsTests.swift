import Engine
import Testing

@testable import Drawing
@testable import GossipTUI

/// Labels that must not read as something else, and panes that must not be empty.
struct PlainLabelsTests {
    @Test(arguments: [(120, 40), (80, 24), (160, 50)])
    func `A batch lights up a label, and leaves its text alone`(size: (Int, Int)) throws {
        var player = try Player(
            options: "--preset blog-heap-batched", columns: size.0, rows: size.1)
        player.play(for: 2_000)
        let area = try #require(ScreenGeometry(state: player.state).clusterArea)
        let pane = MapView.mainMap(of: player.state, in: nil)
        let picture = ClusterPicture(
            pane, layout: pane.layoutWithoutAnimation(in: area), columns: area.columns,
            rows: area.rows)

        #expect(picture.scene.plan.labels.count >= 12)
        #expect(
            picture.scene.plan.labels.contains { picture.canvas[$0.markCell].style == .message })
        for label in picture.scene.plan.labels {
            let cells = label.area.columnRange.map { picture.canvas[$0, label.area.row] }
            #expect(String(String.UnicodeScalarView(cells.map(\.glyph))) == label.text)
            #expect([.message, .faint].contains(cells[0].style))
            let before = picture.canvas[label.area.column - 1, label.area.row]
            #expect(!GlyphSet.digits.contains(before.glyph))
        }
    }

    @Test func `The values of a side are not named like a node`() throws {
        var player = try Player(options: "--preset blog-fault-tolerant --rate 8")
        player.play(for: 8_000)
        #expect(try player.lines(of: .values)[1].hasPrefix("value from n0-n3 from n4"))
    }

    @Test func `The trade-off has a pane only on request, or after a search`() throws {
        var player = try Player(options: "--preset blog-heap-batched")
        player.type("view statistics")
        #expect(ScreenLayout(player.state).hasFrame(for: .traffic))
        #expect(!ScreenLayout(player.state).isVisible(.tradeOff))
        player.press(.character("5"))
        #expect(ScreenLayout(player.state).hasFrame(for: .tradeOff))
    }

    @Test func `A short notice covers the whole label of the timeline`() throws {
        var player = try Player(options: "")
        player.play(for: 500)
        player.state.notice.show(Notice("heal"), at: player.model.wallClock.now)
        let lines = render(player.state).text.split(separator: "\n")
        #expect(lines[lines.count - 2].hasPrefix(" heal     ◀"))
    }
}
