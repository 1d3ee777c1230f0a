/// The variants of a box-drawing line. Each table is indexed by a mask of `Direction.bit`
/// with the sides of the cell to which the line leads: `light[3]`, for right and down, is `╭`.
enum LineWeight {
    /// An ordinary link.
    static let light = Array(" ─│╭──╮┬│╰│├╯┴┤┼".unicodeScalars)
    /// A link with much traffic, or the wall between the sides of a partition.
    static let heavy = Array(" ━┃┏━━┓┳┃┗┃┣┛┻┫╋".unicodeScalars)
    /// A link of the selected node.
    static let double = Array(" ═║╔══╗╦║╚║╠╝╩╣╬".unicodeScalars)
}
