import Drawing

extension ScreenSVG {
    /// The first frame that shows a character, and the first frame that no longer shows it.
    struct FrameRange: Hashable {
        let first: Int
        let end: Int
    }

    struct LayerKey: Hashable {
        let frames: FrameRange
        let appearance: Appearance
    }

    /// Characters that appear and disappear together, and have the same colours and attributes.
    struct Layer {
        /// The characters, in pieces that each become one text element.
        private(set) var runs: [TextRun] = []
        /// The backgrounds of the cells, as an SVG path of horizontal lines that are as thick as a
        /// cell. For the first two cells of the screen, it is `M0 8.5h9h9`.
        private(set) var backgroundPath = ""
        /// The cell after the last cell of that path.
        private var backgroundEnd: Point?
        /// The approximate size of the runs, and of the elements around them.
        private var textBytes = Layer.overheadBytes

        /// An estimate of the size of the elements around a layer, such as its animation.
        private static let overheadBytes = 130

        var byteCount: Int { textBytes + backgroundPath.utf8.count }

        mutating func add(_ glyph: Unicode.Scalar, at place: Point, isUnderlined: Bool) {
            if let last = runs.indices.last {
                let bytesBefore = runs[last].byteCount
                // An underlined run may have no gap, or the gap would be underlined too.
                if runs[last].append(glyph, at: place, allowsGap: !isUnderlined) {
                    textBytes += runs[last].byteCount - bytesBefore
                    return
                }
            }

            runs.append(TextRun(glyph, at: place))
            textBytes += runs[runs.count - 1].byteCount
        }

        /// Extends `backgroundPath` with a line (`h`) across the cell at `place`. Unless the path
        /// already ends at that cell, it first moves there (`M`).
        mutating func addBackground(at place: Point) {
            if backgroundEnd != place {
                // The height of a cell is odd, so its middle is half a pixel further down.
                let middle = place.row * cellSize.height + cellSize.height / 2
                backgroundPath += "M\(place.column * cellSize.width) \(middle).5"
            }
            backgroundPath += "h\(cellSize.width)"
            backgroundEnd = Point(column: place.column + 1, row: place.row)
        }
    }
}
