import ArgumentParser
package import Engine
import Text

/// The nodes that the words of a command stand for in a cluster.
///
/// A node goes by its name, by its label if that is unique, and by its position, such as `n3`. If a
/// name looks like the position of another node, positions are not accepted. Keywords and groups
/// come before names, unless the name is in quotes. A share such as `20%` stands for the nodes that
/// the scenario's seed chooses.
///
/// Its methods throw a `ValidationError` that lists the names if a word stands for no node.
package struct NodeResolver: Sendable {
    private static let randomTargets: [NodeTarget] = [
        .one, .subset, .minorityThird, .minority, .majority,
    ]
    /// Words that mean something else where a node may stand.
    private static let keywords = ["*", "all", "at"] + randomTargets.map { "\($0)" }

    private let nodeCount: Int
    private let groups: NamedGroups?
    /// The unique names of the nodes; empty if they are called `n0`, `n1` ….
    private let names: [String]
    /// The names on the screen, which may be labels; as many as `names`.
    private let shown: [String]
    /// True if a name looks like the position of another node.
    private let hasClash: Bool
    /// True if names come before keywords and groups, as those of real nodes do.
    private var prefersNames = false
    /// The seed that chooses the nodes of a share.
    var seed = Scenario().seed

    /// Creates the resolver for the topology and the latency map of `scenario`.
    package init(_ scenario: Scenario) {
        let (names, shown) = (scenario.overlay.names, scenario.overlay.nodeNames.list)
        self.init(
            nodeCount: scenario.nodeCount, groups: scenario.network.latencyMap?.namedGroups,
            names: names.isEmpty ? shown : names, displayNames: shown)
        seed = scenario.seed
    }

    /// Creates the resolver for real nodes, which have their own `names`, in a run of `scenario`.
    package init(_ scenario: Scenario, realNodes names: NodeNames) {
        self.init(
            nodeCount: scenario.nodeCount, groups: scenario.network.latencyMap?.namedGroups,
            names: names.list, displayNames: names.list)
        (prefersNames, seed) = (true, scenario.seed)
    }

    init(
        nodeCount: Int, groups: NamedGroups? = nil, names: [String] = [],
        displayNames shown: [String] = []
    ) {
        (self.nodeCount, self.groups, self.names, self.shown) = (nodeCount, groups, names, shown)
        hasClash = names.indices.contains { index in
            [names[index], shown[index]].contains {
                $0.utf8.first == UInt8(ascii: "n") && $0 != "n\(index)" && Self.isPositions($0[...])
            }
        }
    }

    /// The names for messages, in place of positions.
    var nodeNames: NodeNames { NodeNames(shown) }

    // MARK: Single nodes

    /// Returns true if `reference` names a node or a range of them, or has the form of positions.
    package func isNode(_ reference: NodeReference) -> Bool {
        lookUp(reference) != nil || Self.isPositions(reference.text[...])
    }

    /// Returns the node of the cluster that `reference` names.
    package func node(_ reference: NodeReference) throws -> NodeID {
        let nodes = try endpoints(of: reference)
        guard nodes.count == 1 else { throw unknown(reference) }
        return nodes[0]
    }

    /// Returns a node of the cluster, or the two nodes of a word such as `n3-n0`, in that order.
    package func endpoints(of reference: NodeReference) throws -> [NodeID] {
        guard let nodes = lookUp(reference) else { throw unknown(reference) }
        if let missing = nodes.first(where: { $0.index >= nodeCount }) {
            throw unknown(NodeReference("\(missing)"))
        }
        return nodes
    }

    /// Returns the ends of a link. A hyphen that is not part of a name separates them: `n0 - n3`.
    func endpoints(ofLink references: [NodeReference]) throws -> [NodeID] {
        guard names.isEmpty else {
            return try references.filter { $0.text != "-" || isNode($0) }.flatMap(endpoints)
        }
        return try references.flatMap { $0.text.split(separator: "-") }
            .map { try node(NodeReference(String($0))) }
    }

    // MARK: Lists of nodes

    /// Returns the nodes in a list, or a random choice such as `minority`. The caller checks that
    /// positions are in the cluster, whose size may be unknown.
    func target(_ references: [NodeReference]) throws -> NodeTarget {
        if references.count == 1, lookUp(references[0]) == nil,
            let target = Self.randomTargets.first(where: { "\($0)" == references[0].text })
        {
            return target
        }
        return .nodes(try list(references).nodes)
    }

    /// Returns the links. Opposite a group, `*` stands for the other nodes, so that `cut eu|*` cuts
    /// no link within `eu`. The caller checks that positions are in the cluster.
    func links(_ links: LinkReference) throws -> LinkGroup {
        guard try share(links.sources) == nil || share(links.destinations) == nil else {
            throw ValidationError("only one end of the links can be a share, as in '20%|*'")
        }
        let (sources, destinations) = (try list(links.sources), try list(links.destinations))
        return LinkGroup(
            from: side(sources.nodes, opposite: destinations),
            to: side(destinations.nodes, opposite: sources), isMutual: links.isMutual)
    }

    /// Returns all links between the nodes of `side` and the other nodes. The caller checks that
    /// positions are in the cluster, and that there are other nodes.
    func links(around side: [NodeReference]) throws -> LinkGroup {
        // A single word may be a mistyped kind. A share would need another rest for each seed.
        if side.count == 1, !isNode(side[0]), groups?.nodes(of: side[0].text) == nil {
            throw ValidationError(
                "expected \(CommandSyntax.partitionArguments), found '\(side[0].text.terminalEscaped)'"
            )
        }
        guard case .nodes(let nodes) = try list(side).nodes else {
            return LinkGroup(from: .everyone, to: .nodes(NodeSet()), isMutual: true)
        }
        let others = nodes.complement(nodeCount: nodeCount)
        return LinkGroup(from: .nodes(nodes), to: .nodes(others), isMutual: true)
    }

    /// Returns the share that `references` name; nil if they name nodes in another way.
    func share(_ references: [NodeReference]) throws -> NodeShare? {
        guard let word = references.first(where: { $0.text.hasSuffix("%") && lookUp($0) == nil }),
            let percent = Double(word.text.dropLast())
        else { return nil }
        guard (0...100).contains(percent) else {
            throw ValidationError("a share of the nodes is from 0% to 100%, not \(word.text)")
        }
        guard references.count == 1 else {
            throw ValidationError(
                "a share cannot be in a list: give '\(word.text)' a command of its own")
        }
        return NodeShare(percent: abs(percent), of: nodeCount, seed: seed)
    }

    private typealias List = (nodes: NodeGroup, hasGroup: Bool)

    /// A group of one node has no internal links to exclude.
    private func side(_ side: NodeGroup, opposite other: List) -> NodeGroup {
        guard side == .everyone, other.hasGroup, case .nodes(let nodes) = other.nodes, let groups,
            nodes.count > 1, nodes.count < groups.nodeCount
        else { return side }
        return .nodes(nodes.complement(nodeCount: groups.nodeCount))
    }

    private func list(_ references: [NodeReference]) throws -> List {
        if let share = try share(references) { return (share.nodes, false) }
        var (nodes, isEveryone, hasGroup) = (NodeSet(), false, false)
        for reference in references {
            if let ends = lookUp(reference), let first = ends.first, let last = ends.last {
                guard first <= last else {
                    let forwards = nodeNames.naming("\(last)-\(first)")
                    throw ValidationError("'\(reference.text)' is backwards: write '\(forwards)'")
                }
                for index in first.index...last.index { nodes.insert(NodeID(index)) }
            } else if ["*", "all"].contains(reference.text) {
                isEveryone = true
            } else if let group = groups?.nodes(of: reference.text) {
                (nodes, hasGroup) = (nodes.union(group), true)
            } else {
                throw unknown(reference, inList: true)
            }
        }
        return (isEveryone ? .everyone : .nodes(nodes), hasGroup)
    }

    // MARK: Words

    /// Returns the node of a name or a position, or both ends of a range; nil for any other word.
    private func lookUp(_ reference: NodeReference) -> [NodeID]? {
        guard prefersNames || !isReserved(reference.text) else { return nil }
        // In this form, a hyphen in quotes separates nothing.
        let word = reference.text.withQuotationsPercentEncoded[...]
        if let node = named(word) { return [node] }
        // Names may have hyphens themselves.
        for hyphen in word.indices where word[hyphen] == "-" {
            if let first = named(word[..<hyphen]), let last = named(word[hyphen...].dropFirst()) {
                return [first, last]
            }
        }
        guard !hasClash, Self.isPositions(word) else { return nil }
        let positions = word.split(separator: "-").compactMap(Self.position)
        return positions.contains { $0 > NodeRangeText.maxNodeIndex }
            ? nil : positions.map(NodeID.init)
    }

    private func isReserved(_ word: String) -> Bool {
        Self.keywords.contains(word) || groups?.names.contains(word) == true
    }

    private func named(_ word: Substring) -> NodeID? {
        guard !names.isEmpty else { return nil }
        for name in [word.percentDecoded, String(word)] {
            if let index = names.firstIndex(of: name) ?? shown.firstIndex(of: name) {
                return NodeID(index)
            }
        }
        return nil
    }

    private static func isPositions(_ word: Substring) -> Bool {
        let ends = word.split(separator: "-", omittingEmptySubsequences: false)
        return ends.count <= 2 && ends.allSatisfy { position($0) != nil }
    }

    private static func position(_ word: Substring) -> Int? {
        Int(digits: word.dropFirst()).flatMap { word == "n\($0)" ? $0 : nil }
    }

    private func unknown(_ reference: NodeReference, inList: Bool = false) -> ValidationError {
        let name = reference.text.withQuotationsPercentEncoded.percentDecoded
        if isReserved(reference.text), shown.contains(name) || names.contains(name) {
            return ValidationError(
                "'\(name.terminalEscaped)' is a keyword or a group: for the node, write \"\(name.terminalEscaped)\""
            )
        }
        let list = shown.prefix(9).map { $0.contains(" ") ? "\"\($0)\"" : $0 }
        var known =
            shown.isEmpty
            ? ": nodes are n0 to n\(nodeCount - 1)"
            : ": nodes are called \(list.listed(atMost: 8, separator: ", "))"
        var candidates = Array(shown.prefix(2_000))
        if inList { candidates += Self.randomTargets.map { "\($0)" }.filter { $0 != name } }
        if inList, let groups {
            known += "; groups are \(groups.names.listed(atMost: 12, separator: ", "))"
            candidates += groups.names
        }
        if inList, Double(name) != nil { known += "; a share of them is written like 20%" }
        // Every position is similar to the others.
        if Self.isPositions(name[...]) { candidates = [] }
        return ValidationError(
            "there is no node '\(name.terminalEscaped)'"
                + name.didYouMeanSuffix(among: candidates, or: known))
    }

    // MARK: Writing

    /// Returns `line`, which has positions, so that it is read back with the same nodes.
    ///
    /// Stored commands refer to nodes by position, so that one text works for all graphs. They use
    /// names only where a position would be misread.
    func unambiguous(_ line: String) -> String {
        guard hasClash else { return line }
        return line.replacing(#/[^\s|>,]+/#) { match in
            guard Self.isPositions(match.output) else { return String(match.output) }
            let ends = match.output.split(separator: "-").compactMap(Self.position)
                .map { names.indices.contains($0) ? names[$0] : "n\($0)" }
            let positions = ends.compactMap { Self.position($0[...]) }
            // Version 0.7.0 refuses a range that looks descending.
            let isDescending = positions.count == 2 && positions[0] > positions[1]
            return ends.map { name in
                isDescending || isReserved(name)
                    ? name.percentEncodedAsLiteral : name.percentEncoded()
            }.joined(separator: "-")
        }
    }
}
