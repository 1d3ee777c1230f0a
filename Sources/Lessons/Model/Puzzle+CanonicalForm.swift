import Engine
import Formats
import Text

/// Writing an attempt in its canonical form: the differences from the puzzle's initial cluster,
/// with settings first, then links, crashes and drops.
///
/// The moves are derived from the resulting cluster, and not from what the learner typed. So
/// `link n8 n0; link n0 n4` becomes `link n0 n4, link n0 n8`, and `link n0 n8, unlink n8 n0`
/// becomes no move at all.
///
/// A `NodeID` prints as the node's position, such as `n0`, but a topology may also give its nodes
/// names.
extension Puzzle {
    /// An option with its value, as command-line arguments: `["--batch-interval", "50ms"]`.
    private typealias OptionArguments = [String]

    /// The ends of the links that were added and removed: `n0 n4`, or `n0>n4`.
    private struct LinkChanges {
        var added: [String] = []
        var removed: [String] = []
    }

    func canonicalAttempt(_ scenario: Scenario, crashes: [NodeID], drops: [MessageCommand])
        -> Attempt
    {
        let links = linkChanges(to: scenario)
        let linkCommands = links.added.map { "link \($0)" } + links.removed.map { "unlink \($0)" }
        let linkMoves = linkCommands.map { Self.moveText(ofLinkCommand: $0, over: scenario) }

        let faults = crashes.map(ClusterCommand.kill) + drops.map(ClusterCommand.message)
        let faultMoves = faults.map { Self.moveText(of: $0, over: scenario) }

        let counts = MoveCounts(
            addedLinks: links.added.count, removedLinks: links.removed.count, drops: drops.count,
            crashes: crashes.count)
        return Attempt(
            scenario: scenario, crashes: crashes, drops: drops,
            moves: settingMoves(to: scenario) + linkMoves + faultMoves, counts: counts)
    }

    /// Returns a command as a move: `kill n3`, `drop n1>n0`.
    static func moveText(of command: ClusterCommand, over scenario: Scenario) -> String {
        // As a command, a drop is written `drop next n1>n0`.
        let move = command.line(over: scenario).replacing("drop next ", with: "drop ")
        return usingNodeNames(move, in: scenario)
    }

    /// Returns a command with positions, such as `link n0 n4`, as a move.
    private static func moveText(ofLinkCommand command: String, over scenario: Scenario) -> String {
        // 1. The names that are necessary. If the topology calls its nodes `n1`, `n2` …, the first
        // node has the position `n0` but the name `n1`, so `link n0 n4` must become `link n1 n5`.
        let unambiguous = scenario.disambiguatingNodeNames(command)

        // 2. The names that are only easier to read, such as `Zürich`.
        return usingNodeNames(unambiguous, in: scenario)
    }

    // MARK: Names of nodes

    /// Returns `move` with the topology's names for its nodes: `unlink n0 n1` may become
    /// `unlink Zürich "Bad Ems"`. It is unchanged if that text would not read back the same.
    private static func usingNodeNames(_ move: String, in scenario: Scenario) -> String {
        let names = scenario.topology.nodeNames
        let hasNamedNodes = !names.list.isEmpty
        guard hasNamedNodes else { return move }

        let namedMove = move.replacing(#/\bn(\d+)\b/#) { match in
            let (word, digits) = match.output
            let name = Int(digits).map { names[NodeID($0)] } ?? String(word)
            return name.contains(" ") ? "\"\(name)\"" : name
        }

        // Released versions of the program cannot read a solution if a name in it has one of these
        // characters.
        let unreadableCharacters = "',;@"
        guard !namedMove.contains(where: unreadableCharacters.contains) else { return move }

        // When it is parsed again, the text must still be one move, with the same nodes.
        guard let readBack = try? moveTexts(in: namedMove), readBack.count == 1 else { return move }
        let resolver = NodeResolver(scenario)
        let meansSameNodes = nodes(in: readBack[0], resolver) == nodes(in: move, resolver)
        return meansSameNodes ? namedMove : move
    }

    /// Returns one element for each word after the verb: the nodes that the word stands for, or nil
    /// if it names no node.
    private static func nodes(in move: String, _ resolver: NodeResolver) -> [[NodeID]?] {
        let words = CommandWord.split(move, punctuation: CommandWord.nodeSeparators)
        return words.dropFirst().map { try? resolver.endpoints(of: NodeReference($0.text)) }
    }

    // MARK: Settings

    /// Returns the moves that turn the puzzle's initial settings into those of `scenario`, such as
    /// `topology ring` and `batch-interval 50ms`.
    private func settingMoves(to scenario: Scenario) -> [String] {
        // Edited links are moves of their own, so they must not count as another topology.
        var target = scenario
        target.topology = topologyBeforeLinkMoves(in: scenario)
        var options = optionsLeading(to: target, startingWith: [])

        // The protocols `push`, `pull` and `push-pull` (textbook gossip) each stand for several
        // settings, which the puzzle may not allow one by one. If the options so far do not give
        // the target's protocol, start again with an option such as `--protocol push`.
        // `dissemination` is the internal name of the setting that `--protocol` changes.
        let settingBehindProtocolOption = "dissemination"
        let mayChangeProtocol = allowedChanges.contains(.setting(settingBehindProtocolOption))
        if mayChangeProtocol, let name = target.textbookGossipName {
            let reachedProtocol = scenarioIfAllowed(with: options)?.broadcastProtocol
            if reachedProtocol != target.broadcastProtocol {
                options = optionsLeading(to: target, startingWith: [["--protocol", name]])
            }
        }

        return options.map { arguments in
            arguments.map { $0.trimmingPrefix("--") }.joined(separator: " ")
        }
    }

    /// Returns the options that lead from the initial scenario to `target`: those in `first`, and
    /// then one for each allowed setting that still differs from `target`.
    private func optionsLeading(to target: Scenario, startingWith first: [OptionArguments])
        -> [OptionArguments]
    {
        var options = first
        var reached = scenarioIfAllowed(with: options) ?? initialScene.scenario
        for setting in Setting.all where allowedChanges.contains(.setting(setting.name)) {
            let value = setting.value(target)
            let appliesToTarget = value != .absent
            guard value != setting.value(reached), appliesToTarget else { continue }

            options.append(value.arguments(of: Setting.usualName(of: setting.name)))
            // An option may bring defaults for other settings, which then need no move.
            reached = scenarioIfAllowed(with: options) ?? reached
        }
        return options
    }

    /// Returns the initial scenario with `options` applied; nil if the puzzle rejects them.
    private func scenarioIfAllowed(with options: [OptionArguments]) -> Scenario? {
        try? scenario(with: Array(options.joined()))
    }

    // MARK: Links

    /// Returns the topology of `scenario` before the learner edited any link: the puzzle's own,
    /// with its author's edits, or the one that the learner has chosen instead.
    private func topologyBeforeLinkMoves(in scenario: Scenario) -> ClusterTopology {
        let initial = initialScene.scenario.topology
        let chosen = scenario.topology.base
        return chosen == initial.base ? initial : chosen
    }

    private func linkChanges(to scenario: Scenario) -> LinkChanges {
        let original = topologyBeforeLinkMoves(in: scenario)
        let edited = scenario.topology
        guard edited != original else { return LinkChanges() }

        let before = original.neighbors(nodeCount: scenario.nodeCount)
        let after = edited.neighbors(nodeCount: scenario.nodeCount)
        let isUndirected = original.isUndirected && edited.isUndirected
        return LinkChanges(
            added: Self.links(in: after, butNotIn: before, isUndirected: isUndirected),
            removed: Self.links(in: before, butNotIn: after, isUndirected: isUndirected))
    }

    /// Returns the ends of each link that only the first neighbour lists have: `n0 n4`, or
    /// `n0>n4` in a directed graph.
    private static func links(
        in neighbors: [[NodeID]], butNotIn otherNeighbors: [[NodeID]], isUndirected: Bool
    ) -> [String] {
        var links: [String] = []
        for index in neighbors.indices where neighbors[index] != otherNeighbors[index] {
            let source = NodeID(index)
            let excluded = NodeSet(otherNeighbors[index])
            for destination in neighbors[index] where !excluded.contains(destination) {
                if !isUndirected {
                    links.append("\(source)>\(destination)")
                } else if index < destination.index {
                    // An undirected link is in the lists of both its ends, but is one move.
                    links.append("\(source) \(destination)")
                }
            }
        }
        return links
    }
}
