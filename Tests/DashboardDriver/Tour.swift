import Drawing
import Engine
import Formats

@testable import GossipTUI

/// The README's picture: its keys, played through the dashboard's model on a clock of its own.
struct Tour {
    private struct Scene {
        let key: Key?
        let title: String
        let tenthsOfSecond: Int
    }

    private static let scenes = [
        Scene(key: nil, title: "flood a grid", tenthsOfSecond: 70),
        Scene(key: "t", title: "switch to a heap", tenthsOfSecond: 55),
        Scene(key: "p", title: "cut it in two", tenthsOfSecond: 50),
        Scene(key: "p", title: "heal the cut", tenthsOfSecond: 60),
        Scene(key: "i", title: "send batches", tenthsOfSecond: 80),
    ]

    private var model: DashboardModel
    private var now = ContinuousClock.now
    private var screens: [Canvas] = []
    /// The first and the last screen on which playback rests at the finished grid.
    private var firstRest: ClosedRange<Int>?

    /// Plays all scenes.
    init() {
        let run = ClusterRun(.interactiveDefault)
        model = DashboardModel(
            run,
            Configuration().state(showing: run, size: (120, 38), glyphs: .braille, speed: .opening))
        model.replaceInitialRun(with: .run(.startPlayground))
        model.state.notice.clear()

        for (index, scene) in Self.scenes.enumerated() {
            if let key = scene.key { takeTurn(DashboardInput(keys: [key])) }
            for _ in 0..<scene.tenthsOfSecond {
                takeTurn(DashboardInput(elapsed: .milliseconds(100)))
                if index == 0, model.state.run.clock.pacing == .autoPaused {
                    firstRest = (firstRest?.lowerBound ?? screens.count)...screens.count
                }
                screens.append(screen(in: index))
            }
        }
    }

    /// The animation. Its loop begins and ends with the finished grid, because some viewers show
    /// only the first frame, and others only the last. The grid rests at the end of the loop, so
    /// that something moves within the first second.
    var svg: String {
        let tenthsBeforeMotion = 4
        let start = firstRest.map { max($0.lowerBound, $0.upperBound - tenthsBeforeMotion) } ?? 0
        var picture = ScreenSVG(screens[start], in: .terminal)
        for (tenths, screen) in zip(1..., screens[(start + 1)...] + screens[...start]) {
            picture.add(screen, in: .terminal, at: Double(tenths) / 10)
        }
        return picture.text
    }

    private mutating func takeTurn(_ input: DashboardInput) {
        now += input.elapsed
        model.wallClock = WallClock { [now] in now }
        _ = model.update(input)
    }

    /// Returns the screen above a line with the keys, in which the `current` scene is marked.
    private func screen(in current: Int) -> Canvas {
        let screen = render(model.state)
        let titles = Self.scenes.enumerated().map { index, scene in
            let key = scene.key.map { "\($0.label): " } ?? ""
            return StyledText(" \(key)\(scene.title) ", index == current ? .selected : .faint)
        }

        var canvas = Canvas(columns: screen.columns, rows: screen.rows + 2)
        canvas.draw(screen, column: 0, row: 0)
        canvas.write(
            .joining(titles, by: " → ", style: .faint), centeredIn: canvas.bounds.bottomRows(1))
        return canvas
    }
}
