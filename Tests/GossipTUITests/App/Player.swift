import Drawing
import Engine
import Formats
import Testing

@testable import GossipTUI

/// A dashboard that is played with in virtual time, without a terminal.
struct Player {
    var model: DashboardModel

    init(_ run: ClusterRun, columns: Int = 120, rows: Int = 40) {
        model = DashboardModel(
            run,
            DashboardState(
                snapshot: run.snapshot(recentValueCount: columns), columns: columns, rows: rows))
        // Steps and seeks end at once.
        model.stepBudget = .seconds(3_600)
        model.updateState(runningControlFor: nil)
    }

    init(_ scenario: Scenario = .interactiveDefault, columns: Int = 120, rows: Int = 40) {
        self.init(ClusterRun(scenario), columns: columns, rows: rows)
    }

    var clusters: Clusters {
        get { model.clusters }
        set { model.clusters = newValue }
    }

    var state: DashboardState {
        get { model.state }
        set { model.state = newValue }
    }

    var now: Instant { clusters.now }

    var comparison: Comparison? { state.run.cluster.comparison }

    /// The value on the map; nil for none.
    var value: ValueSpread? { state.run.cluster.snapshot.spread(of: state.run.selection.value) }

    /// Draws the screen. Keep the result to read several panes.
    func renderedScreen() -> RenderedScreen { RenderedScreen(state) }

    func lines(of pane: PaneKind) throws -> [String] { try renderedScreen().lines(of: pane) }

    func text(of pane: PaneKind) throws -> String { try renderedScreen().text(of: pane) }

    mutating func press(_ key: Key) {
        model.press(key)
        model.updateState(runningControlFor: nil)
    }

    mutating func type(_ line: String) {
        model.perform(.input(.openCommandLine(line)))
        press(.enter)
    }

    /// Lets time pass up to `instant`.
    mutating func play(to instant: Instant) {
        _ = model.clusters.advance(to: Waypoint(limit: instant)) { true }
        model.updateState(runningControlFor: nil)
    }

    /// Takes a turn as the main loop does, a twentieth of a second after the last, so that the
    /// clock pauses and fast-forwards as it does for a user.
    mutating func takeTurn(pressing keys: Key...) {
        let instant = model.wallClock.now + .milliseconds(50)
        model.wallClock = WallClock { instant }
        _ = model.update(DashboardInput(keys: keys, elapsed: .milliseconds(50)))
    }

    /// Watches for a time on the wall clock, in tenths of a second, with a few frames a second.
    mutating func wait(_ tenths: Int) {
        for start in stride(from: 0, to: tenths, by: 2) {
            let frame = TimeSpan.milliseconds(Int64(min(2, tenths - start)) * 100)
            play(to: now + state.run.clock.speed.simulatedSpan(of: frame))
        }
    }
}
