import Drawing
import Engine
import Text

extension OriginPlot {
    /// The horizontal axis of an `OriginPlot`. It divides the *lengths* of floods, which are hops
    /// or microseconds, into as many equal *bins* as fit side by side.
    ///
    /// If there is room, the axis is *exact*: all floods of a bin have the same length. Otherwise a
    /// bin covers a range, and is labelled with the round number at which that range ends:
    ///
    ///     exact:            4    5    6    7    8
    ///     otherwise:  up to 200  400  600  800
    ///
    /// The columns before the first bin are left for the names of the topologies.
    struct Axis {
        /// The division of lengths into bins. The last bin ends at `top`, and each earlier bin ends
        /// one `step` lower.
        private struct Binning {
            let top: Int64
            let step: Int64

            /// Returns the number of bins from the bin of `length` to the last bin, inclusive.
            func binCount(from length: Int64) -> Int { Int((top - length) / step) + 1 }
        }

        /// The words at the start of an axis that is not exact.
        private static let upTo = "up to"
        /// The width beyond which a bin does not grow to fill spare room.
        private static let maxStretchedBinColumns = 14

        let binCount: Int
        /// The width of a bin, including the blank after it.
        let binColumns: Int
        /// The axis as text: the label of each bin, above that bin's first column.
        let line: String
        /// The width of the column of names, including the blank after it.
        private let nameColumns: Int
        private let binning: Binning

        /// Creates an axis for `lengths` in `columns` cells; nil if there are no lengths.
        ///
        /// - Parameters:
        ///   - originCount: The largest number of dots that one bin may have to hold.
        ///   - longestName: The width of the longest name of a topology.
        init?(lengths: [Int64], scale: FloodScale, originCount: Int, longestName: Int, columns: Int)
        {
            guard let longest = lengths.max(), let shortest = lengths.min() else { return nil }

            // A bin must be wide enough for the top label, and for a count such as `●×21`.
            func minColumnsPerBin(of binning: Binning) -> Int {
                let countColumns = "●×\(originCount)".count
                return max(scale.number(binning.top).columns, countColumns) + 1
            }

            // 1. Try the exact axis. Its step is the largest that makes every length end a bin.
            let exactStep = lengths.reduce(0) { Self.greatestCommonDivisor($0, longest - $1) }
            var binning = Binning(top: longest, step: max(1, exactStep))
            let maxExactBins = (columns - longestName) / minColumnsPerBin(of: binning)
            let isExact = binning.binCount(from: shortest) <= maxExactBins

            // The blank after the last bin may lie outside the plot, which gains a column.
            let prefix = isExact ? "" : Self.upTo
            let nameColumns = max(longestName, prefix.columns) + 1
            let room = columns - nameColumns + 1

            // 2. Otherwise, take the smallest round step whose bins fit.
            if !isExact {
                for step in Int64.roundNumbers {
                    let longestRoundedUp = (longest + step - 1) / step * step
                    binning = Binning(top: longestRoundedUp, step: step)
                    let maxBins = max(1, room / minColumnsPerBin(of: binning))
                    if binning.binCount(from: shortest) <= maxBins { break }
                }
            }

            // 3. Stretch the bins over the room, and label them from the shortest to the longest.
            let binCount = binning.binCount(from: shortest)
            let stretchedColumns = min(room / binCount, Self.maxStretchedBinColumns)
            let binColumns = max(minColumnsPerBin(of: binning), stretchedColumns)
            var line = prefix.padded(to: nameColumns)
            for stepsBelowTop in (0..<binCount).reversed() {
                let end = binning.top - Int64(stepsBelowTop) * binning.step
                line += scale.number(end).padded(to: binColumns)
            }

            self.binning = binning
            self.binCount = binCount
            self.binColumns = binColumns
            self.nameColumns = nameColumns
            self.line = line.trimmingTrailingBlanks
        }

        /// Returns the bin that holds `length`; the leftmost bin is 0.
        func binIndex(of length: Int64) -> Int { binCount - binning.binCount(from: length) }

        func firstColumn(ofBin index: Int) -> Int { nameColumns + index * binColumns }

        private static func greatestCommonDivisor(_ one: Int64, _ other: Int64) -> Int64 {
            other == 0 ? one : greatestCommonDivisor(other, one % other)
        }
    }
}
