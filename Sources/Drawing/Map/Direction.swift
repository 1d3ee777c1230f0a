/// The four directions on the screen, clockwise. The raw values index tables such as
/// `ClusterGlyphs.arrows`.
package enum Direction: Int, Sendable {
    case right
    case down
    case left
    case up
}
