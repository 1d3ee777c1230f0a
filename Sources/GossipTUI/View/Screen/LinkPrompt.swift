import Drawing
import Engine

/// The instruction while the user draws a link, with keys or with the mouse, such as `release to
/// link n1 and n7`.
///
/// With the mouse, the user drags from one node to another. With keys, the user marks a node as
/// `Selection.linkStart`, selects the other node, and presses the key again. In some puzzles, the
/// same gestures choose a message to drop instead, by its sender and its receiver.
struct LinkPrompt {
    let selection: Selection
    @Indirect var snapshot: ClusterSnapshot
    /// The effect of the gesture in the current mode.
    let dragEffect: ModeTraits.Drag
    let keys: KeyMap
    /// False while a popup is open, which gets the key presses instead.
    let acceptsKeys: Bool

    private var drag: Selection.Drag { selection.drag }

    /// The text; nil if no link is being drawn.
    var text: String? {
        guard isDragging || acceptsKeys else { return nil }

        if dragEffect == .drop { return dropPrompt }
        if isDragging, let source = drag.node { return mousePrompt(from: source) }
        if acceptsKeys, let source = selection.linkStart { return keyPrompt(from: source) }
        return nil
    }

    private var isDragging: Bool { drag.pointer != nil }

    private func mousePrompt(from source: NodeID) -> String {
        let name = snapshot.names[source]
        guard let target = drag.target, target != source else {
            return "drag from \(name) to another node"
                + (dragEffect == .cutOrLink ? ", or across links to cut them" : "")
        }

        let ends = "\(name) and \(snapshot.names[target])"
        guard snapshot.hasLink(between: source, and: target) else {
            return "release to link \(ends)"
        }

        // A link that the user has added is removed, and not cut.
        let removesLink =
            dragEffect == .link || snapshot.topology.hasAddedLink(between: source, and: target)
        return removesLink
            ? "release to unlink \(ends)" : "release to cut or heal the link between \(ends)"
    }

    private func keyPrompt(from source: NodeID) -> String {
        let key = keys.label(for: .cluster(.pickLinkEnd))
        let name = snapshot.names[source]
        let cancel = "\(keys.label(for: .close)) cancels"
        guard source != selection.node else {
            return
                "link from \(name): select the other node with the arrows, then \(key); \(cancel)"
        }

        let verb = snapshot.hasLink(between: source, and: selection.node) ? "unlink" : "link"
        return "press \(key) to \(verb) \(name) and \(snapshot.names[selection.node]); \(cancel)"
    }

    /// The instruction while the user chooses a message to drop; nil until the sender is chosen.
    private var dropPrompt: String? {
        guard let source = isDragging ? drag.node : selection.linkStart else { return nil }
        let chosenReceiver = isDragging ? drag.target : selection.node
        let message = "the first message from \(snapshot.names[source])"
        guard let target = chosenReceiver, target != source else {
            return "\(message): choose its receiver"
        }

        let verb = isDragging ? "release" : "press \(keys.label(for: .message(.alter(.drop))))"
        return "\(verb) to drop or restore \(message) to \(snapshot.names[target])"
    }
}
