import Drawing
import Engine

/// Everything that the screen shows, in parts. Its own methods only coordinate the parts.
///
/// Only `run` belongs to the present run. The other parts outlast a new run and undo.
struct DashboardState: Hashable {
    var run: RunState
    var preferences: Preferences
    var display: Display
    var input = InputState()
    /// The response to the last key, shown for a moment; nil for none.
    var notice: String?
    @Indirect var paretoSearch = ParetoSearch()

    init(
        snapshot: ClusterSnapshot, speed: Speed = .opening, glyphs: GlyphSet = .braille,
        columns: Int, rows: Int
    ) {
        // For a square grid, this node is in the middle.
        let node = NodeID(snapshot.scenario.nodeCount / 2)
        run = RunState(
            cluster: ClusterState(snapshot: snapshot),
            clock: PlaybackClock(speed: speed, pictureSpeed: speed),
            selection: Selection(node: node))
        preferences = Preferences(glyphs: glyphs)
        display = Display(columns: columns, rows: rows, hasUnicode: glyphs != .ascii)
    }

    var columns: Int { display.columns }
    var rows: Int { display.rows }
    var keys: KeyMap { preferences.keys }
    var glyphs: GlyphSet { preferences.glyphs }

    var shownTheme: Theme { display.hasColor ? preferences.theme : .monochrome }

    var arrivalScale: ArrivalScale {
        shownTheme == .monochrome ? .digits : display.hasFewColors ? .digitsOnColors : .colors
    }
}
