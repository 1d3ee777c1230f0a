import ArgumentParser
package import Engine
import Text

/// Looks up the nodes that the words of a command stand for in a cluster.
///
///     n3            a position: the node with index 3
///     "New York"    a name from the graph file, or a node's label there if that is unique
///     n0-n4         a range between two positions or names
///     eu            a group of nodes, such as a region, that the latency map defines
///     * or all      all nodes
///     minority      a keyword for a random choice
///     20%           a share of the nodes, which the scenario's seed chooses
///
/// Keywords and groups are *reserved* words: they take precedence over a node of the same name,
/// unless the name is in quotes. If a name looks like the position of another node, positions are
/// not accepted.
///
/// If a word stands for no node, the methods throw a `ValidationError` that suggests valid words.
package struct NodeResolver: Sendable {
    private static let randomTargets: [NodeTarget] = [
        .one, .subset, .minorityThird, .minority, .majority,
    ]
    private static let randomTargetWords = randomTargets.map { "\($0)" }
    private static let wordsForAllNodes = ["*", "all"]
    /// The words that are not taken for names. `at` begins a time, as in `kill n3 at 2s`.
    private static let keywords = wordsForAllNodes + ["at"] + randomTargetWords

    private let nodeCount: Int
    private let groups: NamedGroups?
    /// The unique names of the nodes; empty if they are called `n0`, `n1` ….
    private let names: [String]
    /// The names on the screen; as many as `names`. A node's unique label, such as `Bern` for the
    /// node `17`, takes the place of its name here.
    private let displayNames: [String]
    /// True if a name looks like the position of another node, as when the first node is `n1`.
    private let hasMisleadingName: Bool
    /// True for real nodes, whose names take precedence over reserved words.
    private var prefersNames = false
    /// The seed that chooses the nodes of a share.
    private let seed: UInt64

    package init(_ scenario: Scenario) {
        let names = scenario.topology.names
        let displayNames = scenario.topology.nodeNames.list
        // If a graph has labels but no names, its display names serve as both.
        self.init(
            nodeCount: scenario.nodeCount, groups: scenario.network.latencyMap?.namedGroups,
            names: names.isEmpty ? displayNames : names, displayNames: displayNames,
            seed: scenario.seed)
    }

    /// Creates the resolver for real nodes with their own `names`, in a run of `scenario`.
    package init(_ scenario: Scenario, realNodes names: NodeNames) {
        self.init(
            nodeCount: scenario.nodeCount, groups: scenario.network.latencyMap?.namedGroups,
            names: names.list, displayNames: names.list, seed: scenario.seed)
        prefersNames = true
    }

    init(
        nodeCount: Int, groups: NamedGroups? = nil, names: [String] = [],
        displayNames: [String] = [], seed: UInt64 = Scenario().seed
    ) {
        self.nodeCount = nodeCount
        self.groups = groups
        self.names = names
        self.displayNames = displayNames
        self.seed = seed
        hasMisleadingName = names.indices.contains { index in
            Self.isMisleading(names[index], forNodeAt: index)
                || Self.isMisleading(displayNames[index], forNodeAt: index)
        }
    }

    /// The names that error messages show in place of positions.
    var nodeNames: NodeNames { NodeNames(displayNames) }

    // MARK: Single nodes

    // The *ends* of a word are one node for `n3`, and two nodes for a range such as `n0-n4`.

    /// Returns true if `reference` names a node or a range of them. Any word like `n3` or `n0-n4`
    /// counts too, even if it cannot be looked up.
    package func isNode(_ reference: NodeReference) -> Bool {
        lookUpEnds(reference) != nil || Self.isPositionOrRange(reference.text[...])
    }

    package func node(_ reference: NodeReference) throws -> NodeID {
        let nodes = try endpoints(of: reference)
        guard nodes.count == 1 else { throw unknown(reference) }
        return nodes[0]
    }

    /// Returns a node of the cluster, or the two nodes of a word such as `n3-n0`, in that order.
    package func endpoints(of reference: NodeReference) throws -> [NodeID] {
        guard let nodes = lookUpEnds(reference) else { throw unknown(reference) }
        if let missing = nodes.first(where: { $0.index >= nodeCount }) {
            throw unknown(NodeReference("\(missing)"))
        }
        return nodes
    }

    /// Returns the ends of a link. A hyphen that is not part of a name separates them: `n0 - n3`.
    func endpoints(ofLink references: [NodeReference]) throws -> [NodeID] {
        // Without names, there are only positions, so every hyphen separates: `n0-n3`, `n0 -n3`.
        if names.isEmpty {
            let words = references.flatMap { $0.text.split(separator: "-") }
            return try words.map { try node(NodeReference(String($0))) }
        }

        // Names may contain hyphens, so leave `Bern-Genf` to `endpoints(of:)`. Drop the lone hyphen
        // in `Bern - Genf`, unless a node is called `-`.
        let ends = references.filter { $0.text != "-" || isNode($0) }
        return try ends.flatMap(endpoints(of:))
    }

    // MARK: Lists of nodes

    /// The nodes of a list such as `n1,n3-n5,eu`.
    private struct NodeList {
        let nodes: NodeGroup
        let hasGroup: Bool
    }

    /// Returns the nodes in a list, or a random choice such as `minority`. The cluster's size may
    /// not be known yet, so the caller must check that positions such as `n30` are in the cluster.
    func target(_ references: [NodeReference]) throws -> NodeTarget {
        if references.count == 1, let choice = randomTarget(references[0]) { return choice }
        return .nodes(try list(references).nodes)
    }

    /// Returns the random choice for a keyword such as `minority`; nil for any other word.
    private func randomTarget(_ reference: NodeReference) -> NodeTarget? {
        // A keyword is found as a node only if a real node has that name, which then wins.
        let isNodeName = lookUpEnds(reference) != nil
        if isNodeName { return nil }
        return Self.randomTargets.first { "\($0)" == reference.text }
    }

    /// Returns the links of a reference such as `n1,n2|eu`. The caller checks that positions are in
    /// the cluster.
    func links(_ links: LinkReference) throws -> LinkGroup {
        let areBothEndsShares =
            try nodeShare(links.sources) != nil && nodeShare(links.destinations) != nil
        if areBothEndsShares {
            throw ValidationError("only one end of the links can be a share, as in '20%|*'")
        }

        let sources = try list(links.sources)
        let destinations = try list(links.destinations)
        return LinkGroup(
            from: nodes(of: sources, opposite: destinations),
            to: nodes(of: destinations, opposite: sources), isMutual: links.isMutual)
    }

    /// Returns all links between the nodes of `side` and the other nodes, for `partition n3,n4`.
    /// The caller checks that positions are in the cluster, and that there are other nodes.
    func links(around side: [NodeReference]) throws -> LinkGroup {
        // A single word must be nodes or a group. Any other word may be a mistyped kind of
        // partition, so the error shows the syntax. This also refuses a share such as `20%`, whose
        // other side would differ with each seed.
        if side.count == 1, !isNode(side[0]), groups?.nodes(of: side[0].text) == nil {
            let word = side[0].text.terminalEscaped
            throw ValidationError("expected \(CommandSyntax.partitionArguments), found '\(word)'")
        }

        guard case .nodes(let nodes) = try list(side).nodes else {
            // The side has `*`, which leaves no other nodes. The result then has no links.
            return LinkGroup(from: .everyone, to: .nodes(NodeSet()), isMutual: true)
        }
        let others = nodes.complement(nodeCount: nodeCount)
        return LinkGroup(from: .nodes(nodes), to: .nodes(others), isMutual: true)
    }

    /// Returns the share that `references` name, such as `20%`; nil if they name nodes in another
    /// way.
    func nodeShare(_ references: [NodeReference]) throws -> NodeShare? {
        // A word that ends in `%` is a percentage, unless a node has that name.
        let percentage = references.first { $0.text.hasSuffix("%") && lookUpEnds($0) == nil }
        guard let word = percentage?.text, let percent = Double(word.dropLast()) else { return nil }

        guard (0...100).contains(percent) else {
            throw ValidationError("a share of the nodes is from 0% to 100%, not \(word)")
        }
        guard references.count == 1 else {
            throw ValidationError(
                "a share cannot be in a list: give '\(word)' a command of its own")
        }

        // `abs` turns `-0%` into `0%`.
        return NodeShare(percent: abs(percent), of: nodeCount, seed: seed)
    }

    /// Returns the nodes at one end of links. Opposite a group, `*` stands for the other nodes, so
    /// that `cut eu|*` cuts no link within `eu`.
    private func nodes(of end: NodeList, opposite otherEnd: NodeList) -> NodeGroup {
        let isStarOppositeGroup = end.nodes == .everyone && otherEnd.hasGroup
        guard isStarOppositeGroup, let groups else { return end.nodes }

        // The other end may have a `*` beside its group, as in `eu,*|*`. Nothing is excluded then.
        guard case .nodes(let excluded) = otherEnd.nodes else { return end.nodes }

        // A group of one node has no internal links to exclude, and a group of all nodes would
        // leave no other nodes.
        guard excluded.count > 1, excluded.count < groups.nodeCount else { return end.nodes }
        return .nodes(excluded.complement(nodeCount: groups.nodeCount))
    }

    private func list(_ references: [NodeReference]) throws -> NodeList {
        if let share = try nodeShare(references) {
            return NodeList(nodes: share.nodes, hasGroup: false)
        }

        var nodes = NodeSet()
        var isEveryone = false
        var hasGroup = false
        for reference in references {
            if let ends = lookUpEnds(reference), let first = ends.first, let last = ends.last {
                guard first <= last else {
                    let forwards = nodeNames.naming("\(last)-\(first)")
                    throw ValidationError("'\(reference.text)' is backwards: write '\(forwards)'")
                }
                for index in first.index...last.index { nodes.insert(NodeID(index)) }
            } else if Self.wordsForAllNodes.contains(reference.text) {
                isEveryone = true
            } else if let group = groups?.nodes(of: reference.text) {
                nodes = nodes.union(group)
                hasGroup = true
            } else {
                throw unknown(reference, inList: true)
            }
        }
        return NodeList(nodes: isEveryone ? .everyone : .nodes(nodes), hasGroup: hasGroup)
    }

    // MARK: Names and positions

    /// Returns the node of a name or a position, or both ends of a range; nil for any other word.
    /// A position may be beyond the cluster.
    private func lookUpEnds(_ reference: NodeReference) -> [NodeID]? {
        // The text still has its quotes, so `all` is reserved, but `"all"` is not.
        if !prefersNames, isReserved(reference.text) { return nil }

        // `"n1-a"` becomes `%6E1%2Da`, which cannot be taken for a range or a position.
        let word = reference.text.withQuotationsPercentEncoded[...]

        // 1. A name: `Bern`.
        if let node = node(named: word) { return [node] }

        // 2. A range of names: `Bern-Genf`. Names may have hyphens themselves, so we try each.
        for hyphen in word.indices where word[hyphen] == "-" {
            guard let first = node(named: word[..<hyphen]),
                let last = node(named: word[hyphen...].dropFirst())
            else { continue }
            return [first, last]
        }

        // 3. A position, or a range of positions: `n3`, `n0-n4`.
        guard !hasMisleadingName, Self.isPositionOrRange(word) else { return nil }
        let positions = word.split(separator: "-").compactMap(Self.position)
        guard positions.allSatisfy({ $0 <= NodeRangeText.maxNodeIndex }) else { return nil }
        return positions.map(NodeID.init)
    }

    private func isReserved(_ word: String) -> Bool {
        if Self.keywords.contains(word) { return true }
        return groups?.names.contains(word) ?? false
    }

    /// Returns the node with a name or label, which may be percent-encoded: `New%20York`.
    private func node(named word: Substring) -> NodeID? {
        guard !names.isEmpty else { return nil }
        // Try the word as it is written too, since a name may itself contain `%20`.
        for name in [word.percentDecoded, String(word)] {
            if let index = names.firstIndex(of: name) ?? displayNames.firstIndex(of: name) {
                return NodeID(index)
            }
        }
        return nil
    }

    /// Returns true if `name` has the form of positions, but is not the node's own position.
    private static func isMisleading(_ name: String, forNodeAt index: Int) -> Bool {
        // A quick test, which spares most names the rest.
        guard name.utf8.first == UInt8(ascii: "n") else { return false }
        return name != "n\(index)" && isPositionOrRange(name[...])
    }

    /// Returns true for words such as `n3` and `n0-n4`.
    private static func isPositionOrRange(_ word: Substring) -> Bool {
        let ends = word.split(separator: "-", omittingEmptySubsequences: false)
        return ends.count <= 2 && ends.allSatisfy { position($0) != nil }
    }

    /// Returns 3 for `n3`; nil for any other spelling, such as `n03`.
    private static func position(_ word: Substring) -> Int? {
        guard let index = Int(digits: word.dropFirst()), word == "n\(index)" else { return nil }
        return index
    }

    // MARK: Errors

    /// Returns the error for a word that stands for no node, such as `there is no node 'n30': nodes
    /// are n0 to n24`. `inList` is true where groups, random choices and shares are valid too.
    private func unknown(_ reference: NodeReference, inList: Bool = false) -> ValidationError {
        let name = reference.text.withQuotationsPercentEncoded.percentDecoded
        let escapedName = name.terminalEscaped

        // A node has this name, but the reserved word hides it.
        if isReserved(reference.text), displayNames.contains(name) || names.contains(name) {
            return ValidationError(
                "'\(escapedName)' is a keyword or a group: for the node, write \"\(escapedName)\"")
        }

        let advice = name.didYouMeanSuffix(
            among: suggestions(for: name, inList: inList),
            or: describeValidWords(insteadOf: name, inList: inList))
        return ValidationError("there is no node '\(escapedName)'\(advice)")
    }

    /// Returns the words of which `name` may be a misspelling.
    private func suggestions(for name: String, inList: Bool) -> [String] {
        // All positions are spelled alike, so a suggestion of `n3` for `n30` would be arbitrary.
        if Self.isPositionOrRange(name[...]) { return [] }

        let maxComparedNames = 2_000
        var words = Array(displayNames.prefix(maxComparedNames))
        if inList {
            words += Self.randomTargetWords.filter { $0 != name }
            words += groups?.names ?? []
        }
        return words
    }

    /// Returns the end of an error, such as `: nodes are n0 to n24; groups are eu, us`.
    private func describeValidWords(insteadOf name: String, inList: Bool) -> String {
        var text: String
        if displayNames.isEmpty {
            text = ": nodes are n0 to n\(nodeCount - 1)"
        } else {
            // Pass one name more than is shown, so that `listed` marks a longer list as cut off.
            let maxListedNames = 8
            let firstNames = displayNames.prefix(maxListedNames + 1)
            let quoted = firstNames.map { $0.contains(" ") ? "\"\($0)\"" : $0 }
            text = ": nodes are called \(quoted.listed(atMost: maxListedNames, separator: ", "))"
        }
        guard inList else { return text }

        if let groups { text += "; groups are \(groups.names.listed(atMost: 12, separator: ", "))" }
        let isNumber = Double(name) != nil
        if isNumber { text += "; a share of them is written like 20%" }
        return text
    }

    // MARK: Writing

    /// Returns `line` with names in place of its positions if any name is misleading. Otherwise
    /// positions stay, so that a stored command works for all graphs. If the nodes are called `n1`,
    /// `n2` …, then `kill n0`, for the first node, becomes `kill n1`.
    func unambiguous(_ line: String) -> String {
        guard hasMisleadingName else { return line }

        // Words end at spaces, `|`, `>` and commas: `cut`, `n0-n4` and `n7` in `cut n0-n4|n7`.
        return line.replacing(#/[^\s|>,]+/#) { match in
            let word = match.output
            return Self.isPositionOrRange(word) ? replacingPositions(in: word) : String(word)
        }
    }

    /// Returns a position (`n3`) or a range (`n0-n4`) with encoded names in place of the positions.
    private func replacingPositions(in word: Substring) -> String {
        let indices = word.split(separator: "-").compactMap(Self.position)
        // A position beyond the last node has no name, and stays as it is.
        let endNames = indices.map { names.indices.contains($0) ? names[$0] : "n\($0)" }

        let encodedNames = endNames.map { name in
            isReserved(name) ? name.percentEncodedAsLiteral : name.percentEncoded()
        }
        return encodedNames.joined(separator: "-")
    }
}
