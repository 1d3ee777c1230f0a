import Engine
import Formats
import Maelstrom
import Text

/// The statistics of a graph, as text and as JSON. These are some of the lines for a grid of 25:
///
///     links        40
///     diameter     8 hops
///     cut vertices none
///     flood        56 messages per value, of which 32 redundant
///
/// A *cut vertex* is a node, and a *bridge* is a link, whose loss would split the graph.
struct TopologyReport {
    private static let maxListedCount = 8

    private let graph: TopologyGraph
    private let title: String
    private let statistics: GraphStatistics
    /// The lengths of the shortest paths; nil if the graph is not connected.
    private let hops: HopStatistics?
    /// The settings that the graph was made from, which tell the format of its file and the
    /// latencies of its links.
    var scenario = Scenario()

    /// Measures `graph`. If all its shortest paths would take more than `stepLimit` steps to find,
    /// the hops are estimated from a sample of the nodes.
    init(_ graph: TopologyGraph, title: String, stepLimit: Int = TopologyGraph.defaultStepLimit) {
        self.graph = graph
        self.title = title
        statistics = graph.statistics
        hops = statistics.isConnected ? graph.hopStatistics(stepLimit: stepLimit) : nil
    }

    private var minimumDegree: Int { statistics.degrees.min() ?? 0 }
    private var maximumDegree: Int { statistics.degrees.max() ?? 0 }
    private var meanDegree: Double {
        Double(statistics.degrees.reduce(0, +)) / Double(statistics.nodeCount)
    }

    /// The format of the graph's file; nil if it has none.
    private var fileFormat: String? { scenario.topology.metadata.format }

    private func name(of node: NodeID) -> String {
        graph.names.isEmpty ? node.description : graph.names[node.index]
    }

    // MARK: Text

    var text: String {
        var facts = [Fact("topology", title)]
        if let fileFormat { facts.append(Fact("format", fileFormat)) }
        facts += [
            Fact("nodes", statistics.nodeCount.grouped),
            Fact("links", linksText),
            Fact(statistics.isDirected ? "out-degree" : "degree", degreesText),
        ]
        facts += pathFacts
        facts += weakPointFacts
        facts.append(Fact("flood", floodText))
        if let latencyText { facts.append(Fact("latency", latencyText)) }

        return facts.flatMap { $0.lines() }.joined(separator: "\n")
    }

    /// A text such as `40`, or `12, directed, and 1 self-loop`.
    private var linksText: String {
        var text = statistics.linkCount.grouped
        if statistics.isDirected { text += ", directed" }
        if statistics.selfLoopCount > 0 {
            text += ", and \(statistics.selfLoopCount.groupedWithNoun("self-loop"))"
        }
        return text
    }

    /// A text such as `2 at every node`, or `min 2, mean 3.20, max 4`.
    private var degreesText: String {
        let minimum = minimumDegree
        let maximum = maximumDegree
        if minimum == maximum { return "\(minimum.grouped) at every node" }
        return "min \(minimum.grouped), mean \(meanDegree.withTwoDecimals), max \(maximum.grouped)"
    }

    private var pathFacts: [Fact] {
        guard let hops else {
            return [
                Fact("connected", disconnectionText),
                Fact("diameter", "infinite"),
                Fact("mean hops", "infinite"),
            ]
        }

        let diameter = hops.diameter.groupedWithNoun("hop")
        let radius = "\(hops.radius.groupedWithNoun("hop")), from \(labeledName(of: hops.center))"
        if hops.isExact {
            return [
                Fact("diameter", diameter),
                Fact("radius", radius),
                Fact("mean hops", hops.meanHops.withTwoDecimals),
            ]
        }

        let estimate =
            "about \(hops.meanHops.withOneDecimal), from a sample of "
            + "\(hops.searches.count.grouped) origins: the graph is too large for all pairs"
        return [
            Fact("diameter", "at least \(diameter)"),
            Fact("radius", "at most \(radius)"),
            Fact("mean hops", estimate),
        ]
    }

    /// A text such as `no: 2 parts, with 5, 3 nodes; no path from n0 to n5`.
    private var disconnectionText: String {
        var text = "no: "

        let sizes = statistics.componentSizes.sorted(by: >)
        if sizes.count > 1 {
            let list = sizes.listed(atMost: Self.maxListedCount, separator: ", ")
            text += "\(sizes.count.grouped) parts, with \(list) nodes; "
        }

        if let path = statistics.missingPath {
            let source = labeledName(of: path.source)
            text += "no path from \(source) to \(labeledName(of: path.destination))"
        }
        return text
    }

    private var weakPointFacts: [Fact] {
        // The lists are lazy, because only their first items are named.
        let vertices = statistics.cutVertices.lazy.map(labeledName(of:))
        let dash = (statistics.followsDirections ? " -> " : " -- ").nonBreaking
        let bridges = statistics.bridges.lazy.map {
            labeledName(of: $0.first) + dash + labeledName(of: $0.second)
        }
        return [Fact("cut vertices", summary(of: vertices)), Fact("bridges", summary(of: bridges))]
    }

    /// Returns the number of cut vertices or bridges, and the first of them: `2: n1, n2`.
    private func summary(of items: some Collection<String>) -> String {
        let ignoresDirections = statistics.isDirected && !statistics.followsDirections
        let note = ignoresDirections ? ", ignoring directions" : ""
        if items.isEmpty { return "none\(note)" }

        let list = items.listed(atMost: Self.maxListedCount, separator: ", ")
        return "\(items.count.grouped)\(note): \(list)"
    }

    private var floodText: String {
        guard let count = statistics.floodMessageCount else { return "does not reach every node" }

        // Each node but the origin needs one message.
        let redundantCount = count - (statistics.nodeCount - 1)

        // The flood starts at node 0. Only in a directed graph does the count depend on the origin.
        let origin = statistics.isDirected ? " from \(labeledName(of: NodeID(0)))" : ""
        return "\(count.groupedWithNoun("message")) per value\(origin), of which "
            + "\(redundantCount.grouped) redundant"
    }

    /// The links' own latencies if they are in use, or else the values of `--link-latency` that
    /// would take them from the graph's file; nil if the file offers none.
    private var latencyText: String? {
        let haveLinksOwnLatencies = !scenario.network.hasSingleMeanLatency
        if haveLinksOwnLatencies { return scenario.network.latencyPhrase }

        let choices = scenario.linkLatencyChoices.map(\.shellQuoted)
        guard !choices.isEmpty else { return nil }
        let list = choices.listed(atMost: Self.maxListedCount, separator: ", ")
        return "'--link-latency' can be \(list)"
    }

    /// Returns the name with the label, if there is one, as one unbreakable word: `7 (New York)`.
    private func labeledName(of node: NodeID) -> String {
        var text = name(of: node)
        if !graph.labels.isEmpty, let label = graph.labels[node.index] { text += " (\(label))" }
        return text.nonBreaking
    }

    // MARK: JSON

    var json: JSONValue {
        var object = JSONObject()
        object.append("topology", .string(title))

        object.append("nodes", number(statistics.nodeCount))
        object.append("links", number(statistics.linkCount))
        object.append("self-loops", number(statistics.selfLoopCount))
        object.append("directed", .bool(statistics.isDirected))
        object.append("connected", .bool(statistics.isConnected))
        object.append("components", number(statistics.componentSizes.count))
        object.append("degree", degreeJSON)

        object.append("diameter", number(hops?.diameter))
        object.append("radius", number(hops?.radius))
        object.append("mean-hops", hops.map { rounded($0.meanHops) } ?? .null)
        object.append("sampled-origins", number(sampledOriginCount))
        object.append("flood-messages", number(statistics.floodMessageCount))

        let bridges = statistics.bridges.map {
            JSONValue.array([id(of: $0.first), id(of: $0.second)])
        }
        object.append("cut-nodes", number(statistics.cutVertices.count))
        object.append("bridges", number(bridges.count))
        object.append("cut-node-names", .array(statistics.cutVertices.map(id(of:))))
        object.append("bridge-names", .array(bridges))

        object.append("format", fileFormat.map { .string($0) } ?? .null)
        if let range = scenario.network.linkLatencies?.range {
            let minimum = JSONValue(range.lowerBound.inMilliseconds)
            let maximum = JSONValue(range.upperBound.inMilliseconds)
            object.append("link-latency", ["min": minimum, "max": maximum])
        }
        return .object(object)
    }

    private var degreeJSON: JSONValue {
        ["min": number(minimumDegree), "mean": rounded(meanDegree), "max": number(maximumDegree)]
    }

    /// The number of nodes from which hops were measured; nil unless they are only a sample.
    private var sampledOriginCount: Int? {
        guard let hops, !hops.isExact else { return nil }
        return hops.searches.count
    }

    private func id(of node: NodeID) -> JSONValue { .string(name(of: node)) }

    private func number(_ count: Int?) -> JSONValue { count.map { JSONValue($0) } ?? .null }

    private func rounded(_ mean: Double) -> JSONValue {
        JSONValue((mean * 10_000).rounded() / 10_000)
    }
}
