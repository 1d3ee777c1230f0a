import Drawing
import Engine
import Formats
import Lessons
import Testing

@testable import GossipTUI

/// A dashboard with a lesson, without a terminal.
struct Classroom {
    var player: Player

    init(
        _ lesson: Lesson = .defaultCourse, chapter index: Int = 0, columns: Int = 80, rows: Int = 24
    ) {
        player = Player(ClusterRun(Scenario.dashboardBase), columns: columns, rows: rows)
        player.model.startLesson(lesson, chapter: index)
    }

    init(_ course: String, _ chapter: String, columns: Int = 80, rows: Int = 24) throws {
        let (lesson, index) = try Lesson.find(course, chapter: chapter)
        self.init(lesson, chapter: try #require(index), columns: columns, rows: rows)
    }

    var state: DashboardState { player.state }

    var stage: ChapterState.Stage? { state.run.mode.chapter?.stage(at: state.run.cluster.now) }

    var text: String { render(state).text }

    mutating func press(_ keys: Key...) { for key in keys { player.press(key) } }

    /// Plays for this time, unless the lesson stops the clock.
    mutating func play(_ span: TimeSpan) {
        player.play(
            to: min(player.now + span, state.run.mode.chapter?.nextStopTime ?? .distantFuture))
    }

    /// Returns a click on the last occurrence of `words`.
    func click(on words: String) throws -> Key {
        let lines = text.split(separator: "\n", omittingEmptySubsequences: false)
        let row = try #require(lines.lastIndex { $0.contains(words) })
        let start = try #require(lines[row].firstRange(of: words)).lowerBound
        let column = lines[row].distance(from: lines[row].startIndex, to: start)
        return .mouse(Mouse(gesture: .press, column: column, row: row))
    }

    /// Drags from one node to another; a click if they are the same.
    mutating func drag(from source: Int, to destination: Int) throws {
        let (area, positions) = (
            try #require(ScreenGeometry(state: state).clusterArea),
            ScreenGeometry(state: state).clusterLayout.positions
        )
        for (isPress, node) in [(true, source), (false, destination)] {
            let (column, row) = (positions[node].column, positions[node].row)
            press(
                .mouse(
                    Mouse(
                        gesture: isPress ? .press : .release, column: area.column + column,
                        row: area.row + row)))
        }
    }
}
