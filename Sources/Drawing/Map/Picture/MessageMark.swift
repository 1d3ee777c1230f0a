import Engine

/// The single cell that stands for a message under load, and for any batch. A mark grows with the
/// number of values in its message:
///
///     ◦ none    • 1    ▪ 2-3    ■ 4-7    ▇ 8+
///
/// The same sizes set the length of the *gauge* in a node, which shows the values that are queued
/// for its next batch.
package enum MessageMark: Equatable {
    /// A message with values. `size` is 0 for one value, and grows by one as they double.
    case values(size: Int)
    case emptyBatch
    case control
    case repair

    /// The glyphs of the sizes: with braille, with blocks only, and in ASCII. The largest leaves a
    /// gap at its top, so that two above each other can be told apart.
    private static let sizeGlyphs: [(Unicode.Scalar, Unicode.Scalar, Unicode.Scalar)] = [
        ("•", "•", "*"), ("▪", "■", "o"), ("■", "▌", "O"), ("▇", "█", "#"),
    ]
    /// The numbers of values of each size.
    private static let sizeLabels = ["1", "2-3", "4-7", "8+"]

    /// A sample of a gauge, for legends and captions.
    static var gaugeSample: StyledText { .sign("▒", .message, count: 2) }

    /// Creates the mark of a message with at least one value.
    init(valueCount: Int) {
        self = .values(size: min(Self.doublings(of: valueCount), Self.sizeGlyphs.count - 1))
    }

    /// Returns 0 for 1 value, 1 for 2 or 3 values, 2 for 4 to 7, and so on.
    static func doublings(of valueCount: Int) -> Int {
        Int.bitWidth - 1 - valueCount.leadingZeroBitCount
    }

    package func glyph(in glyphs: ClusterGlyphs) -> Unicode.Scalar {
        switch self {
        case .values(let size):
            let (braille, blocks, ascii) = Self.sizeGlyphs[size]
            return glyphs.pick(braille, blocks, ascii)
        case .emptyBatch: return glyphs.pick("◦", "°", ".")
        case .control: return glyphs.control
        case .repair: return glyphs.repair
        }
    }

    /// Returns the glyphs of all sizes, for the help.
    package static func sizes(in glyphs: ClusterGlyphs) -> StyledText {
        .joining(
            sizeGlyphs.indices.map { .sign(values(size: $0).glyph(in: glyphs), .message) }, by: "")
    }

    /// Returns all sizes with their numbers of values, for a legend: `• 1  ▪ 2-3  ■ 4-7  ▇ 8+`.
    package static func scale(in glyphs: ClusterGlyphs, style: Style, gap: String) -> StyledText {
        let entries = sizeLabels.enumerated().map { size, label -> StyledText in
            .sign(values(size: size).glyph(in: glyphs), style) + .label(" \(label)")
        }
        return .joining(entries, by: gap)
    }
}
