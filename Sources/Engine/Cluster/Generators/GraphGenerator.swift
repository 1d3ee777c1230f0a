import Text

/// A family of undirected graphs, such as `small-world`.
///
/// Users write the name of a generator with its arguments, as in `small-world:4:0.1`. That makes an
/// `ClusterTopology`, which calls `generate` when it needs the links for some number of nodes.
///
/// To add one, define it in an extension and list it in `all` or `variants`. A generator must serve
/// any number of nodes up to its `largestNodeCount`, and give the same graph on every platform. Its
/// time should grow in proportion to the number of links.
///
/// A random graph that turns out to be disconnected is not drawn again. Redrawing would change the
/// random model, and might never end.
package struct GraphGenerator: Hashable, Sendable {
    /// A number after the name of a generator.
    struct Parameter: Sendable {
        /// The numbers within `range` that are accepted; `fractional` accepts all.
        enum NumberKind { case fractional, whole, even }

        let name: String
        /// The value if none is given; nil if the generator chooses one for the number of nodes.
        let defaultValue: Double?
        let range: ClosedRange<Double>
        var kind = NumberKind.whole

        func accepts(_ value: Double) -> Bool {
            guard range.contains(value) else { return false }
            return switch kind {
            case .fractional: true
            case .whole: Int(exactly: value) != nil
            case .even: Int(exactly: value / 2) != nil
            }
        }

        /// The values that are accepted, in words, such as "an even number from 2 to 100".
        var expectation: String {
            let number =
                switch kind {
                case .fractional: "a number"
                case .whole: "a whole number"
                case .even: "an even number"
                }
            return "\(number) from \(text(of: range.lowerBound)) to "
                + text(of: range.upperBound)
        }
    }

    /// An argument that a generator does not accept, or an unknown generator.
    package struct Failure: Error, CustomStringConvertible {
        package let description: String
    }

    package let name: String
    /// Other names, each written as its `normalizedName`.
    var synonyms: [String] = []
    var parameters: [Parameter] = []
    /// True if the links depend on the seed.
    var isRandom = false
    var outline = ClusterTopology.Outline.free
    /// Returns the largest number of nodes, so that the links fit into memory.
    var largestNodeCount: @Sendable (_ arguments: [Double]) -> Int = { _ in .max }
    /// Returns the graph. `arguments` has a value for each parameter, in order. A parameter
    /// without a default, such as the radius of `geometric`, is missing unless the user gave it.
    let generate:
        @Sendable (_ nodeCount: Int, _ arguments: [Double], inout RandomStream) -> TopologyGraph

    /// The generators that the dashboard steps through, in the order of the help.
    package static let all = [
        torus, grid3D, hypercube, imperfectGrid, randomRegular, smallWorld, scaleFree, geometric,
    ]

    /// Further lattices, known from course assignments. Users can choose them by name, but the
    /// dashboard does not step through them.
    package static let variants = [
        torus3D, honeycomb, imperfectLine, imperfectGrid3D, imperfectHoneycomb,
    ]

    /// The largest number of entries in the neighbour lists of a generated graph. Each link
    /// has two entries (arcs), one for each direction.
    static let maxArcCount = 40_000_000

    /// Returns the generator with this name or synonym, in any case and with any hyphens.
    package static func named(_ name: some StringProtocol) -> GraphGenerator? {
        let key = name.normalizedName
        return (all + variants).first { $0.name.normalizedName == key || $0.synonyms.contains(key) }
    }

    /// Compares generators by name, since their closures cannot be compared.
    package static func == (left: Self, right: Self) -> Bool { left.name == right.name }

    package func hash(into hasher: inout Hasher) { hasher.combine(name) }

    /// The name with its parameters, such as `small-world:DEGREE:PROBABILITY`.
    package var usage: String {
        ([name] + parameters.map { $0.name.uppercased() }).joined(separator: ":")
    }

    func name(with arguments: [Double]) -> String {
        ([name] + arguments.map(text(of:))).joined(separator: ":")
    }

    func topology(_ given: [Double] = []) -> ClusterTopology {
        for (parameter, value) in zip(parameters, given) {
            precondition(
                parameter.accepts(value),
                "the \(parameter.name) of \(name) must be \(parameter.expectation), not \(value)")
        }

        let arguments = given + parameters.dropFirst(given.count).compactMap(\.defaultValue)
        return ClusterTopology(source: .generator(self, arguments: arguments))
    }
}

/// Returns a number as text, without a fraction if it is whole: `4`, `0.1`.
private func text(of number: Double) -> String {
    Int(exactly: number).map { "\($0)" } ?? "\(number)"
}

extension ClusterTopology {
    /// Returns the generated topology that `text` names, such as `random-regular:4`.
    package static func generated(_ text: String) throws(GraphGenerator.Failure) -> ClusterTopology
    {
        let words = text.split(separator: ":", omittingEmptySubsequences: false)
        let name = words[0]
        let argumentWords = words.dropFirst()
        guard let generator = GraphGenerator.named(name) else {
            throw GraphGenerator.Failure(description: "there is no generator '\(name)'")
        }
        guard argumentWords.count <= generator.parameters.count else {
            throw GraphGenerator.Failure(
                description: "it has too many parameters: write \(generator.usage)")
        }

        var arguments: [Double] = []
        for (parameter, word) in zip(generator.parameters, argumentWords) {
            guard let value = Double(word), parameter.accepts(value) else {
                throw GraphGenerator.Failure(
                    description: "in \(generator.usage), the \(parameter.name) must be "
                        + "\(parameter.expectation), not '\(word)'")
            }
            arguments.append(value)
        }
        return generator.topology(arguments)
    }
}
