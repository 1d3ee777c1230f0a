import Drawing

extension Canvas {
    /// The styles, one letter per cell (its raw value), one line per row, without trailing plain
    /// cells.
    var styleText: String { plane { $0.style == .plain ? " " : $0.style.rawValue } }
}
