import Drawing
import Engine

/// The help for a beginner, which follows the main keys: how to use the arrows and the mouse, and
/// some commands to type.
extension HelpOverlay {
    /// The two sections for a beginner. Unlike the lists of keys, they are written by hand.
    var firstSteps: [Section] { [nodesAndMouse, exampleCommands] }

    private var nodesAndMouse: Section {
        // Usually `←↑↓→`, but the user may have bound other keys.
        let arrows = [Direction.left, .up, .down, .right].compactMap { direction in
            let binding = state.keys.mainScreen.first { $0.action == .selection(.move(direction)) }
            return binding?.keys.first?.label
        }
        let clickBroadcasts = state.context.refusal(of: .broadcasts) == nil
        return section(
            "Nodes and the mouse",
            [
                (arrows.joined(), "select a node"),
                (state.keys.label(for: .cluster(.killOrRestart)), "kill or restart it"),
                ("click", clickBroadcasts ? "select a node, broadcast there" : "select a node"),
                ("drag", "across links: cut them"),
                ("drag", "node to node: link, or cut"),
            ])
    }

    private var exampleCommands: Section {
        let context = state.context
        var rows = [
            (context.partitionExample, "cut nodes off"),
            (context.typedCommand("cut n1|n2"), "cut one link"),
            (context.typedCommand("heal"), "end all cuts"),
            (context.typedCommand("latency 200"), "change a setting"),
        ]

        // The action for batches stands for all changes of the protocol.
        let canChangeProtocol = context.refusal(of: .cluster(.cycleBatchInterval)) == nil
        if canChangeProtocol {
            rows.append((context.typedCommand("gossip-mode none"), "switch gossip off"))
        }
        let canReset = context.refusal(of: .run(.reset)) == nil
        if canReset {
            rows.append((context.typedCommand("reset"), "back to the opening cluster"))
        }
        return section("Commands to type", rows)
    }

    private func section(_ heading: String, _ rows: [(label: String, summary: String)]) -> Section {
        Section(
            heading: heading, entries: rows.map { Entry(label: StyledText($0, .key), summary: $1) })
    }
}
