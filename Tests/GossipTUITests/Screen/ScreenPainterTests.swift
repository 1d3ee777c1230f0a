import Drawing
import Engine
import Lessons
import Testing

@testable import GossipTUI

struct ScreenPainterTests {
    /// Returns the same screen a moment later, when more messages are under way and one more value
    /// has come.
    private func later(_ state: DashboardState) -> DashboardState {
        var state = state
        state.snapshot.now = state.snapshot.now + .milliseconds(30)
        state.snapshot.valueCount += 1
        state.snapshot.statistics.traffic.serverSendCount += 900
        state.snapshot = state.snapshot.sending(.useful, from: 12, to: 13, hundredths: 50)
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
    func `The cluster moves in each frame, and the rest ten times a second`(
        glyphs: GlyphSet
    ) throws {
        var first = Scene.watched(columns: 120, rows: 40)
        first.preferences.glyphs = glyphs
        let second = later(first)
        let (old, new) = (render(first), render(second))
        let brief = picture(of: second, after: first, seconds: 0.033)
        let area = try #require(first.clusterArea)
        #expect(brief.cells(in: area) == new.cells(in: area))
        #expect(brief.cells(in: area) != old.cells(in: area))
        // The header has the clock.
        let header = old.bounds.line(0)
        #expect(brief.cells(in: header) == old.cells(in: header))
        #expect(brief.cells(in: header) != new.cells(in: header))
        #expect(picture(of: second, after: first, seconds: 0.1) == new)
    }

    @Test func `After a key, in menus and on a screen that stays, everything is right`() {
        let first = Scene.watched(columns: 120, rows: 40)
        let second = later(first)
        #expect(picture(of: second, after: first, seconds: 0.03, isInvalid: true) == render(second))
        for change in [
            { (state: inout DashboardState) in state.playback = .paused },
            { $0.snapshot.phase = .finished }, { $0.popup = .help }, { $0.popup = .partitionMenu },
            { $0.display.columns = 100 }, { $0.display.rows = 30 },
            { $0.mode = .lesson(LessonMode(shown: ChapterState(lesson: .first, index: 2))) },
            { $0.mode = .intro(IntroMode()) }, { ($0.display.columns, $0.display.rows) = (20, 6) },
        ] {
            var other = second
            change(&other)
            #expect(picture(of: other, after: first, seconds: 0.03) == render(other))
        }
    }

    @Test(arguments: [(120, 40), (80, 24), (60, 20)])
    func `Both clusters of a race move`(columns: Int, rows: Int) throws {
        var first = Scene.watched(columns: columns, rows: rows)
        _ = first.start(race: [Scenario(), Scenario()], names: ["grid", "heap"])
        first.playback = .playing
        var second = first
        second.snapshot = later(first).snapshot
        second.race?.rivals[0] = later(first).snapshot
        let race = try #require(first.race)
        let areas = RaceScreen(state: first, race: race).pictures(in: ScreenLayout(first).body)
        #expect(areas.count == 2)
        let brief = picture(of: second, after: first, seconds: 0.033)
        for area in areas {
            #expect(brief.cells(in: area) == render(second).cells(in: area))
            #expect(brief.cells(in: area) != render(first).cells(in: area))
        }
    }
}
