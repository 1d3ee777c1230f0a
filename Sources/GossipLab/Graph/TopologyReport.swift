import Engine
import Formats
import Maelstrom
import Text

/// The statistics of a graph, as text and as JSON.
struct TopologyReport {
    private let graph: TopologyGraph
    private let title: String
    private let statistics: GraphStatistics
    private let hops: HopStatistics?
    /// The scenario with the graph, for the facts about its file.
    var scenario = Scenario()

    init(_ graph: TopologyGraph, title: String, stepLimit: Int = TopologyGraph.defaultStepLimit) {
        (self.graph, self.title) = (graph, title)
        statistics = graph.statistics
        hops = statistics.isConnected ? graph.hopStatistics(stepLimit: stepLimit) : nil
    }

    private var minimumDegree: Int { statistics.degrees.min() ?? 0 }
    private var maximumDegree: Int { statistics.degrees.max() ?? 0 }
    private var meanDegree: Double {
        Double(statistics.degrees.reduce(0, +)) / Double(statistics.nodeCount)
    }

    private func name(_ node: NodeID) -> String {
        graph.names.isEmpty ? node.description : graph.names[node.index]
    }

    // MARK: Text

    var text: String {
        let loops = statistics.selfLoopCount
        let links =
            statistics.linkCount.grouped + (statistics.isDirected ? ", directed" : "")
            + (loops > 0 ? ", and \(loops.groupedWithNoun("self-loop"))" : "")
        let degrees =
            minimumDegree == maximumDegree
            ? "\(minimumDegree.grouped) at every node"
            : "min \(minimumDegree.grouped), mean \(meanDegree.withTwoDecimals), max \(maximumDegree.grouped)"
        let source = [Fact("topology", title), format.map { Fact("format", $0) }].compactMap(\.self)
        let sizes = [
            Fact("nodes", statistics.nodeCount.grouped), Fact("links", links),
            Fact(statistics.isDirected ? "out-degree" : "degree", degrees),
        ]
        let costs = [Fact("flood", flood), latency.map { Fact("latency", $0) }].compactMap(\.self)
        return [source, sizes, pathFacts, weakPointFacts, costs].joined().flatMap { $0.lines() }
            .joined(separator: "\n")
    }

    private var format: String? { scenario.overlay.metadata.format }

    /// The links' own latencies, or the ways to get them; nil if the file has none.
    private var latency: String? {
        guard scenario.network.hasSingleMeanLatency else { return scenario.network.latencyPhrase }
        let choices = scenario.linkLatencyChoices.map(\.shellQuoted)
        return choices.isEmpty
            ? nil : "'--link-latency' can be \(choices.listed(atMost: 8, separator: ", "))"
    }

    /// Returns the name with the label, if there is one, as one unbreakable word.
    private func shown(_ node: NodeID) -> String {
        let label = graph.labels.isEmpty ? nil : graph.labels[node.index]
        return (name(node) + (label.map { " (\($0))" } ?? "")).replacing(
            " ", with: Fact.nonBreakingSpace)
    }

    private var pathFacts: [Fact] {
        guard let hops else {
            let sizes = statistics.componentSizes.sorted(by: >)
            let parts =
                "\(sizes.count.grouped) parts, with \(sizes.listed(atMost: 8, separator: ", ")) nodes; "
            let path = statistics.missingPath.map {
                "no path from \(shown($0.source)) to \(shown($0.destination))"
            }
            return [
                Fact("connected", "no: " + (sizes.count > 1 ? parts : "") + (path ?? "")),
                Fact("diameter", "infinite"), Fact("mean hops", "infinite"),
            ]
        }
        let diameter = hops.diameter.groupedWithNoun("hop")
        let radius = "\(hops.radius.groupedWithNoun("hop")), from \(shown(hops.center))"
        guard !hops.isExact else {
            return [
                Fact("diameter", diameter), Fact("radius", radius),
                Fact("mean hops", hops.meanHops.withTwoDecimals),
            ]
        }
        return [
            Fact("diameter", "at least \(diameter)"), Fact("radius", "at most \(radius)"),
            Fact(
                "mean hops",
                "about \(hops.meanHops.withOneDecimal), from a sample of \(hops.searches.count.grouped) "
                    + "origins: the graph is too large for all pairs"),
        ]
    }

    private var weakPointFacts: [Fact] {
        let dash = Fact.nonBreakingSpace + "--" + Fact.nonBreakingSpace
        let vertices = statistics.cutVertices.lazy.map(shown)
        let bridges = statistics.bridges.lazy.map { shown($0.first) + dash + shown($0.second) }
        return [Fact("cut vertices", summary(of: vertices)), Fact("bridges", summary(of: bridges))]
    }

    private func summary(of items: some Collection<String>) -> String {
        let note = statistics.isDirected ? ", ignoring directions" : ""
        return items.isEmpty
            ? "none\(note)"
            : "\(items.count.grouped)\(note): \(items.listed(atMost: 8, separator: ", "))"
    }

    private var flood: String {
        guard let count = statistics.floodMessageCount else { return "does not reach every node" }
        let origin = statistics.isDirected ? " from \(shown(NodeID(0)))" : ""
        return "\(count.groupedWithNoun("message")) per value\(origin), of which "
            + "\((count - statistics.nodeCount + 1).grouped) redundant"
    }

    // MARK: JSON

    var json: JSONValue {
        let number = { (count: Int?) -> JSONValue in count.map { JSONValue($0) } ?? .null }
        let rounded = { (mean: Double) in JSONValue((mean * 10_000).rounded() / 10_000) }
        let id = { (node: NodeID) in JSONValue.string(name(node)) }
        let degree: JSONValue = [
            "min": number(minimumDegree), "mean": rounded(meanDegree), "max": number(maximumDegree),
        ]
        var object = JSONObject()
        object.append("topology", .string(title))
        object.append("nodes", number(statistics.nodeCount))
        object.append("links", number(statistics.linkCount))
        object.append("self-loops", number(statistics.selfLoopCount))
        object.append("directed", .bool(statistics.isDirected))
        object.append("connected", .bool(statistics.isConnected))
        object.append("components", number(statistics.componentSizes.count))
        object.append("degree", degree)
        object.append("diameter", number(hops?.diameter))
        object.append("radius", number(hops?.radius))
        object.append("mean-hops", hops.map { rounded($0.meanHops) } ?? .null)
        object.append(
            "sampled-origins", number(hops?.isExact == false ? hops?.searches.count : nil))
        object.append("flood-messages", number(statistics.floodMessageCount))
        object.append("cut-nodes", number(statistics.cutVertices.count))
        object.append("bridges", number(statistics.bridges.count))
        object.append("cut-node-names", .array(statistics.cutVertices.map(id)))
        object.append(
            "bridge-names",
            .array(statistics.bridges.map { .array([id($0.first), id($0.second)]) }))
        object.append("format", format.map { .string($0) } ?? .null)
        if let range = scenario.network.linkLatencies?.range {
            let ends = [range.lowerBound, range.upperBound].map { JSONValue($0.inMilliseconds) }
            object.append("link-latency", ["min": ends[0], "max": ends[1]])
        }
        return .object(object)
    }
}
