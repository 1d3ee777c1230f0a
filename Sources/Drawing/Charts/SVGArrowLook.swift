import Engine

/// The appearance of one kind of arrow in the SVG picture of a `SequenceDiagram`.
///
/// The look shows what became of a message. Each look has a head of its own, which the picture
/// defines once, in `headDefinitions`, and to which the arrows refer by the look's `name`.
struct SVGArrowLook {
    /// The CSS class of the arrow's label, and the ID of its head.
    let name: String
    let legendText: String
    let color: String
    /// The SVG attributes of the line.
    let stroke: String

    static let useful = SVGArrowLook(
        name: "useful", legendText: "new values", color: "#048b3f", stroke: #"stroke-width="2""#)
    static let redundant = SVGArrowLook(
        name: "redundant", legendText: "redundant", color: "#8a8a8a",
        stroke: #"stroke-width="0.8" stroke-dasharray="6 3""#)
    /// A message that was delivered from node to node, and is neither useful nor redundant.
    static let other = SVGArrowLook(
        name: "other", legendText: "no values", color: "#333333", stroke: #"stroke-width="1""#)
    static let client = SVGArrowLook(
        name: "client", legendText: "client", color: "#1577e0", stroke: #"stroke-width="1""#)
    static let inFlight = SVGArrowLook(
        name: "flight", legendText: "in flight", color: "#ba5f02",
        stroke: #"stroke-width="1.2" stroke-dasharray="2 3""#)
    /// A message that was dropped, or a reply that never came.
    static let lost = SVGArrowLook(
        name: "lost", legendText: "lost or cut", color: "#dd3b33", stroke: #"stroke-width="1.2""#)

    /// All looks, in the order of the legend.
    static let all = [useful, redundant, other, client, inFlight, lost]

    /// The ID of the head that a duplicated message has in place of the head of its look.
    static let doubleHead = "twice"
    private static let doubleHeadColor = "#8a5ce6"

    static func of(_ record: MessageRecord) -> SVGArrowLook {
        switch record.fate {
        case .inFlight: return inFlight
        case .dropped, .timedOut: return lost
        case .delivered:
            // Only messages between nodes have an outcome.
            guard let outcome = record.outcome else { return client }
            switch outcome {
            case .useful: return useful
            case .redundant: return redundant
            case .empty, .control, .undelivered: return other
            }
        }
    }

    /// Returns the SVG element of an arrow. `head` is the ID of one of the `headDefinitions`.
    func arrow(along path: String, head: String, tooltip: String) -> String {
        #"<path d="\#(path)" fill="none" stroke="\#(color)" \#(stroke) "#
            + #"marker-end="url(#\#(head))"><title>\#(tooltip.escapedForXML)</title></path>"#
    }

    /// The SVG markers for the heads of all looks, and for the double head.
    static var headDefinitions: String {
        let heads = all.map { head(id: $0.name, color: $0.color) }
        return heads.joined() + head(id: doubleHead, color: doubleHeadColor)
    }

    /// Returns the marker for one head. The point (16, 5), which is the tip of the triangle and the
    /// middle of the cross, is put on the end of the arrow.
    private static func head(id: String, color: String) -> String {
        let triangle = "M9 2l7 3l-7 3z"
        let triangleBehind = "M1 2l7 3l-7 3z"
        let cross = "M12 1l8 8m0-8l-8 8"
        let shape =
            switch id {
            case lost.name: #"d="\#(cross)" stroke-width="2" fill="none""#
            case inFlight.name: #"d="\#(triangle)" fill="white""#
            case doubleHead: #"d="\#(triangle)\#(triangleBehind)" fill="\#(color)""#
            default: #"d="\#(triangle)" fill="\#(color)""#
            }
        return #"<marker id="\#(id)" markerUnits="userSpaceOnUse" markerWidth="22" "#
            + #"markerHeight="10" refX="16" refY="5" orient="auto">"#
            + #"<path \#(shape) stroke="\#(color)"/></marker>"#
    }
}
