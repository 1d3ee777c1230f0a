extension HopScale {
    /// The distribution of a tree's levels, its *hops*, over the lines of a picture.
    ///
    /// Hop 0 is the root, called the *origin*. A *row* is a line with the nodes of one or more
    /// hops. The free lines between the rows are for the branches that join nodes to their
    /// children. The *heading*, `hop ms new`, names the labels at the left of each row.
    struct Spacing {
        /// The number of lines from one row to the next, 1 to `maxPitch`.
        var pitch = 1
        /// The number of first hops that have a free line below them although the pitch is 1. If it
        /// is 2, the hops 0 to 4 are on the lines 0, 2, 4, 5 and 6.
        var spacedHopCount = 0
        /// The number of hops that share a row. The origin has a row of its own.
        var hopsPerRow = 1
        /// True if the heading has a line of its own; false if it overwrites the origin's labels.
        var hasHeadingLine: Bool

        /// The pitch that leaves one free line between two rows.
        static let spacedPitch = 2
        static let maxPitch = 4

        /// The first hop without a free line below it; `Int.max` if every hop has one.
        var firstCompactHop: Int { pitch == 1 ? spacedHopCount : .max }

        /// Returns the line of the row that has `hop`.
        func line(ofHop hop: Int) -> Int {
            let headingLines = hasHeadingLine ? 1 : 0
            // The division rounds up, since hop 0 has row 0 to itself.
            let row = (hop + hopsPerRow - 1) / hopsPerRow
            // Each spaced hop above this one adds a free line.
            let spacedHopsAbove = min(hop, spacedHopCount)
            return headingLines + row * pitch + spacedHopsAbove
        }

        /// Returns the most generous spacing at which the hops down to `depth` fit into `lines`. If
        /// it can, it leaves room down to `desiredDepth`, which is at least `depth` and at least 1.
        static func best(depth: Int, desiredDepth: Int, lines: Int, pitchLimit: Int) -> Spacing {
            let linesBelowOrigin = lines - 1

            // 1. Free lines between all rows, with room down to `desiredDepth`.
            let pitch = min(pitchLimit, linesBelowOrigin / desiredDepth)
            if pitch >= spacedPitch {
                let hasSpareLine = pitch * desiredDepth < linesBelowOrigin
                return Spacing(pitch: pitch, hasHeadingLine: hasSpareLine)
            }

            // 2. One free line between all rows, with room only down to `depth`.
            let spacedLines = spacedPitch * depth
            if spacedLines <= linesBelowOrigin {
                return Spacing(pitch: spacedPitch, hasHeadingLine: spacedLines < linesBelowOrigin)
            }

            // 3. A row for each hop. All spare lines go to the branches, and none to the heading.
            if depth <= linesBelowOrigin {
                return Spacing(spacedHopCount: linesBelowOrigin - depth, hasHeadingLine: false)
            }

            // 4. Two or more hops in each row, below a line for the heading and one for the origin.
            let rowCount = max(1, lines - 2)
            let hopsPerRow = max(2, roundHopsPerRow(toFit: depth, into: rowCount))
            return Spacing(hopsPerRow: hopsPerRow, hasHeadingLine: true)
        }

        /// Returns the least round number of hops per row that fits `depth` hops into `rowCount`
        /// rows. A round number is a digit followed by any number of zeros, so 23 becomes 30.
        private static func roundHopsPerRow(toFit depth: Int, into rowCount: Int) -> Int {
            let least = (depth + rowCount - 1) / rowCount
            var unit = 1
            while least > 10 * unit { unit *= 10 }
            return (least + unit - 1) / unit * unit
        }
    }
}
