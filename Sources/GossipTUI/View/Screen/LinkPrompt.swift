import Drawing
import Engine

/// The instruction while the user draws a link, with keys or with the mouse.
struct LinkPrompt {
    let selection: Selection
    @Indirect var snapshot: ClusterSnapshot
    let meaning: ModeTraits.Drag
    let keys: KeyMap
    /// False while a popup takes the keys.
    let hasKeys: Bool

    private var drag: Selection.Drag { selection.drag }

    /// The text; nil if no link is being drawn.
    var text: String? {
        if meaning == .drop { return dropPrompt }
        if let source = drag.node, drag.pointer != nil {
            let name = snapshot.names[source]
            guard let node = drag.target, node != source else {
                return "drag from \(name) to another node"
                    + (meaning == .cutOrLink ? ", or across links to cut them" : "")
            }
            let ends = "\(name) and \(snapshot.names[node])"
            guard snapshot.hasLink(between: source, and: node) else {
                return "release to link \(ends)"
            }
            return meaning == .link || snapshot.overlay.hasAddedLink(between: source, and: node)
                ? "release to unlink \(ends)" : "release to cut or heal the link between \(ends)"
        }

        guard let start = selection.linkStart, hasKeys else { return nil }
        let key = keys.label(for: .cluster(.toggleLink))
        let name = snapshot.names[start]
        let cancel = "\(keys.label(for: .close)) cancels"
        guard start != selection.node else {
            return
                "link from \(name): select the other node with the arrows, then \(key); \(cancel)"
        }
        let verb = snapshot.hasLink(between: start, and: selection.node) ? "unlink" : "link"
        return "press \(key) to \(verb) \(name) and \(snapshot.names[selection.node]); \(cancel)"
    }

    /// The instruction while a puzzle's message is being chosen; nil if none is.
    private var dropPrompt: String? {
        guard let source = drag.pointer == nil ? selection.linkStart : drag.node else { return nil }
        let target = drag.pointer == nil ? selection.node : drag.target ?? source
        let start = "the first message from \(snapshot.names[source])"
        guard target != source else { return "\(start): choose its receiver" }
        let verb =
            drag.pointer == nil ? "press \(keys.label(for: .message(.alter(.drop))))" : "release"
        return "\(verb) to drop or restore \(start) to \(snapshot.names[target])"
    }
}
