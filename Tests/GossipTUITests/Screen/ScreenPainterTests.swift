import Drawing
import Engine
import Formats
import Lessons
import TestSupport
import Testing

@testable import GossipTUI

struct ScreenPainterTests {
    /// Returns a busy screen on which a message has just left n12.
    private func watched(columns: Int, rows: Int) -> DashboardState {
        var state = Scene.watched(columns: columns, rows: rows)
        state.run.cluster.snapshot = state.run.cluster.snapshot.sending(
            .useful, from: 12, to: 13, hundredths: 5, values: [1_235])
        return state
    }

    /// Returns the same screen a moment later, when the messages have moved on.
    private func later(_ state: DashboardState) -> DashboardState {
        var state = state
        state.run.cluster.snapshot.now = state.run.cluster.snapshot.now + .milliseconds(90)
        state.run.cluster.snapshot.statistics.traffic.serverSendCount += 900
        return state
    }

    private func picture(
        of second: DashboardState, after first: DashboardState, seconds: Double,
        isInvalid: Bool = false
    ) -> Canvas {
        var painter = ScreenPainter()
        _ = painter.picture(of: first, at: 1)
        if isInvalid { painter.invalidate() }
        return painter.picture(of: second, at: 1 + seconds)
    }

    @Test(arguments: GlyphSet.allCases)
    func `Messages move in each frame, and the rest ten times a second`(
        glyphs: GlyphSet
    ) throws {
        var first = watched(columns: 120, rows: 40)
        first.preferences.glyphs = glyphs
        let second = later(first)
        let (old, new) = (render(first), render(second))
        let brief = picture(of: second, after: first, seconds: 0.033)
        let area = try #require(ScreenGeometry(state: first).clusterArea)
        #expect(brief.cells(in: area) == new.cells(in: area))
        #expect(brief.cells(in: area) != old.cells(in: area))
        // The header has the clock.
        let header = old.bounds.line(0)
        #expect(brief.cells(in: header) == old.cells(in: header))
        #expect(brief.cells(in: header) != new.cells(in: header))
        #expect(picture(of: second, after: first, seconds: 0.1) == new)
    }

    @Test(.needsOptimizedEngine, arguments: [false, true])
    func `The caption counts the nodes that are lit, in every frame`(isLoaded: Bool) throws {
        var player = Player(isLoaded ? Scenario() : .interactiveDefault)
        if isLoaded {
            player.play(to: .zero + .milliseconds(1_400))
            player.press("v")
        }
        var (painter, counts) = (ScreenPainter(), Set<Int>())
        for frame in 0..<40 {
            player.play(to: .zero + .milliseconds(Int64(1_450 + 20 * frame)))
            player.model.state.run.clock.playback = .playing
            let canvas = painter.picture(of: player.state, at: Double(frame) / 30)
            guard let match = canvas.text.firstMatch(of: /(\d+) of 25 nodes have/) else { continue }
            let (area, layout) = (
                try #require(ScreenGeometry(state: player.state).clusterArea),
                ScreenGeometry(state: player.state).clusterLayout
            )
            let litCount = (0..<25).map(layout.area).count {
                (Style.heard + [.holder]).contains(
                    canvas[area.column + $0.column, area.row + $0.row].style)
            }
            #expect(Int(match.output.1) == litCount, "frame \(frame)")
            counts.insert(litCount)
        }
        #expect(counts.count > 2)
    }

    @Test func `After a key, in menus and on a screen that stays, everything is right`() {
        let first = Scene.watched(columns: 120, rows: 40)
        let second = later(first)
        #expect(picture(of: second, after: first, seconds: 0.03, isInvalid: true) == render(second))
        for change in [
            { (state: inout DashboardState) in state.run.clock.playback = .paused },
            { $0.run.cluster.snapshot.phase = .finished },
            { $0.input.popup = .help(HelpBrowser()) }, { $0.input.popup = .partitionMenu },
            { $0.display.columns = 100 }, { $0.display.rows = 30 },
            {
                $0.run.mode = .lesson(
                    LessonMode(chapterState: ChapterState(LessonStep(.defaultCourse, index: 2))))
            }, { $0.run.mode = .intro(IntroMode()) },
            { ($0.display.columns, $0.display.rows) = (20, 6) },
        ] {
            var other = second
            change(&other)
            #expect(picture(of: other, after: first, seconds: 0.03) == render(other))
        }
    }

    @Test(arguments: [(120, 40), (80, 24), (60, 20)])
    func `Both clusters of a race move`(columns: Int, rows: Int) throws {
        var first = watched(columns: columns, rows: rows)
        _ = first.start(race: [Scenario(), Scenario()], names: ["grid", "heap"])
        first.run.clock.playback = .playing
        let rival = first.run.cluster.snapshot
        first.run.cluster.rivals[0] = rival
        var second = first
        second.run.cluster.snapshot = later(first).run.cluster.snapshot
        second.run.cluster.rivals[0] = later(first).run.cluster.snapshot
        let race = try #require(first.race)
        let areas = RaceScreen(state: first, race: race).pictureAreas(in: ScreenLayout(first).body)
        #expect(areas.count == 2)
        let brief = picture(of: second, after: first, seconds: 0.033)
        for area in areas {
            #expect(brief.cells(in: area) == render(second).cells(in: area))
            #expect(brief.cells(in: area) != render(first).cells(in: area))
        }
    }

    @Test func `The map is not redrawn alone under a notice that wraps`() {
        var state = watched(columns: 80, rows: 12)
        state.notice.show(Notice(String(repeating: "a long word ", count: 9)), at: .now)
        var canvas = render(state)
        #expect(!Screen(state: later(state)).redrawClusters(on: &canvas))
    }
}
