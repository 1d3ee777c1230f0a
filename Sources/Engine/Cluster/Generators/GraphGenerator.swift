import Text

/// A family of undirected graphs, such as `small-world:4:0.1`.
///
/// To add one, define it in a file of its own and list it in `all`. A generator serves any number
/// of nodes, takes time linear in the number of links, and is the same on every platform.
///
/// A random graph that turns out to be disconnected is not drawn again. Redrawing would change the
/// random model, and might never end.
package struct GraphGenerator: Hashable, Sendable {
    /// A number after the name of a generator.
    struct Parameter: Sendable {
        let name: String
        /// The value if none is given; nil if the generator chooses one for the number of nodes.
        let standard: Double?
        let range: ClosedRange<Double>
        /// The number of which values are multiples; nil for any number.
        var step: Int? = 1

        func accepts(_ value: Double) -> Bool {
            guard range.contains(value) else { return false }
            guard let step else { return true }
            return Int(exactly: value)?.isMultiple(of: step) ?? false
        }

        /// The values that are accepted, in words.
        var expectation: String {
            let kind = step == nil ? "a" : step == 2 ? "an even" : "a whole"
            return "\(kind) number from \(text(of: range.lowerBound)) to "
                + text(of: range.upperBound)
        }
    }

    /// An argument that a generator does not accept, or an unknown generator.
    package struct Failure: Error, CustomStringConvertible {
        package let description: String
    }

    package let name: String
    /// Other names, by their `nameKey`.
    var synonyms: [String] = []
    var parameters: [Parameter] = []
    var isRandom = false
    var outline = Overlay.Outline.free
    /// Returns the largest number of nodes, so that the links fit into memory.
    var largestNodeCount: @Sendable (_ arguments: [Double]) -> Int = { _ in .max }
    let generate:
        @Sendable (_ nodeCount: Int, _ arguments: [Double], inout RandomStream) -> TopologyGraph

    /// The generators that the dashboard steps through, in the order of the help.
    package static let all = [
        torus, grid3D, hypercube, imperfectGrid, randomRegular, smallWorld, scaleFree, geometric,
    ]

    /// The other lattices of course assignments, which are chosen only by name.
    package static let variants = [
        torus3D, honeycomb, imperfectLine, imperfectGrid3D, imperfectHoneycomb,
    ]

    /// The largest number of entries in the neighbour lists of a generated graph.
    static let maxArcCount = 40_000_000

    /// Returns the generator with this name or synonym, in any case and with any hyphens.
    package static func named(_ name: some StringProtocol) -> GraphGenerator? {
        let key = name.nameKey
        return (all + variants).first { $0.name.nameKey == key || $0.synonyms.contains(key) }
    }

    package static func == (left: Self, right: Self) -> Bool { left.name == right.name }

    package func hash(into hasher: inout Hasher) { hasher.combine(name) }

    /// The name with its parameters, such as `small-world:DEGREE:PROBABILITY`.
    package var usage: String {
        ([name] + parameters.map { $0.name.uppercased() }).joined(separator: ":")
    }

    func name(with arguments: [Double]) -> String {
        ([name] + arguments.map(text(of:))).joined(separator: ":")
    }

    /// Returns the topology with these arguments, and the defaults for the other parameters.
    func overlay(_ given: [Double] = []) -> Overlay {
        for (parameter, value) in zip(parameters, given) {
            precondition(
                parameter.accepts(value),
                "the \(parameter.name) of \(name) must be \(parameter.expectation), not \(value)")
        }
        let arguments = given + parameters.dropFirst(given.count).compactMap(\.standard)
        return Overlay(source: .generator(self, arguments: arguments))
    }
}

private func text(of number: Double) -> String {
    Int(exactly: number).map { "\($0)" } ?? "\(number)"
}

extension Overlay {
    /// Returns the generated topology that `text` names, such as `random-regular:4`.
    package static func generated(_ text: String) throws(GraphGenerator.Failure) -> Overlay {
        let words = text.split(separator: ":", omittingEmptySubsequences: false)
        guard let generator = GraphGenerator.named(words[0]) else {
            throw GraphGenerator.Failure(description: "there is no generator '\(words[0])'")
        }
        guard words.count - 1 <= generator.parameters.count else {
            throw GraphGenerator.Failure(
                description: "it has too many parameters: write \(generator.usage)")
        }
        var arguments: [Double] = []
        for (parameter, word) in zip(generator.parameters, words.dropFirst()) {
            guard let value = Double(word), parameter.accepts(value) else {
                throw GraphGenerator.Failure(
                    description: "in \(generator.usage), the \(parameter.name) must be "
                        + "\(parameter.expectation), not '\(word)'")
            }
            arguments.append(value)
        }
        return generator.overlay(arguments)
    }
}

/// An undirected graph under construction, without self-loops and parallel links.
struct UndirectedGraph {
    private(set) var neighbors: [[NodeID]]

    init(nodeCount: Int) { neighbors = Array(repeating: [], count: nodeCount) }

    init(neighbors: [[NodeID]]) { self.neighbors = neighbors }

    /// The finished graph, with ascending lists.
    var graph: TopologyGraph { TopologyGraph(neighbors: neighbors.map { $0.sorted() }) }

    /// Returns true if the nodes differ and have no link yet. O(degree of `one`).
    func canLink(_ one: Int, _ other: Int) -> Bool {
        one != other && !neighbors[one].contains(NodeID(other))
    }

    /// Links two different nodes that have no link yet.
    mutating func link(_ one: Int, _ other: Int) {
        neighbors[one].append(NodeID(other))
        neighbors[other].append(NodeID(one))
    }

    mutating func linkIfPossible(_ one: Int, _ other: Int) {
        if canLink(one, other) { link(one, other) }
    }

    mutating func unlink(_ one: Int, _ other: Int) {
        neighbors[one].removeAll { $0.index == other }
        neighbors[other].removeAll { $0.index == one }
    }
}
