import Drawing
import Engine
import Text

/// A part of the screen with a title, such as the log. `Screen` draws the frame and the title, and
/// lets the pane fill the inside. A pane without room for a frame may get a line for its summary.
protocol Pane {
    /// The name and, after ` ── `, an optional description: `path to n5 ── value 3`.
    var title: String { get }
    /// Returns the title, shortened to `columns` if possible.
    func title(within columns: Int) -> String
    /// Returns a summary in at most `columns`, for screens with only one line for the pane.
    func summary(within columns: Int) -> StyledText
    func draw(on canvas: inout Canvas, in area: Rect)
}

extension Pane {
    func title(within columns: Int) -> String { title }
}

/// The map of the cluster is declared in the module `Drawing`, which does not know `Pane`. It
/// already has a title, draws itself, and has its `summary` as a plain string.
extension ClusterPane: Pane {
    func summary(within columns: Int) -> StyledText { .label(summary.shortened(to: columns)) }
}
