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

            /// Returns the number of bins from the bin of `length` to the last bin, inclusive. If
            /// `top` is 800 and `step` is 200, that is 3 for 350: the bins up to 400, 600 and 800.
            func binCount(from length: Int64) -> Int { Int((top - length) / step) + 1 }

            /// Returns the lengths at which the last `count` bins end, ascending.
            func ends(ofLast count: Int) -> [Int64] {
                (0..<count).reversed().map { stepsBelowTop in top - Int64(stepsBelowTop) * step }
            }
        }

        /// The horizontal space, which the names of the topologies and the bins share.
        private struct Space {
            /// The width of the column of names, including the blank after it.
            let nameColumns: Int
            /// The columns for all bins, each with the blank after it.
            let roomForBins: Int

            init(columns: Int, longestName: Int) {
                nameColumns = longestName + 1
                // The blank after the last bin may lie outside the plot, which gains a column.
                roomForBins = columns - nameColumns + 1
            }
        }

        /// The words at the start of an axis that is not exact. They stand above the names.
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
                return max(scale.label(binning.top).displayWidth, countColumns) + 1
            }

            // 1. Try the exact axis.
            var binning = Self.exactBinning(of: lengths, longest: longest)
            var space = Space(columns: columns, longestName: longestName)
            let maxExactBins = space.roomForBins / minColumnsPerBin(of: binning)
            let isExact = binning.binCount(from: shortest) <= maxExactBins

            // 2. If it does not fit, make room for "up to", and take the smallest round step whose
            //    bins fit. The round steps are 1, 2, 5, 10, 20 and so on.
            if !isExact {
                space = Space(
                    columns: columns, longestName: max(longestName, Self.upTo.displayWidth))
                for step in Int64.roundNumbers {
                    let longestRoundedUp = (longest + step - 1) / step * step
                    binning = Binning(top: longestRoundedUp, step: step)
                    let maxBins = max(1, space.roomForBins / minColumnsPerBin(of: binning))
                    if binning.binCount(from: shortest) <= maxBins { break }
                }
            }

            // 3. Stretch the bins over the space, and label them.
            self.binning = binning
            nameColumns = space.nameColumns
            binCount = binning.binCount(from: shortest)
            let stretchedColumns = min(space.roomForBins / binCount, Self.maxStretchedBinColumns)
            binColumns = max(minColumnsPerBin(of: binning), stretchedColumns)

            var line = (isExact ? "" : Self.upTo).padded(to: nameColumns)
            for end in binning.ends(ofLast: binCount) {
                line += scale.label(end).padded(to: binColumns)
            }
            self.line = line.trimmingTrailingBlanks
        }

        /// Returns the bin that holds `length`; the leftmost bin is 0.
        func binIndex(of length: Int64) -> Int { binCount - binning.binCount(from: length) }

        func firstColumn(ofBin index: Int) -> Int { nameColumns + index * binColumns }

        /// Returns the binning with the largest step at which each of the `lengths` ends a bin. For
        /// 400, 600 and 1,000, the step is 200.
        private static func exactBinning(of lengths: [Int64], longest: Int64) -> Binning {
            let distancesFromTop = lengths.map { longest - $0 }
            let step = distancesFromTop.reduce(0, greatestCommonDivisor)
            return Binning(top: longest, step: max(1, step))
        }

        private static func greatestCommonDivisor(_ one: Int64, _ other: Int64) -> Int64 {
            other == 0 ? one : greatestCommonDivisor(other, one % other)
        }
    }
}
