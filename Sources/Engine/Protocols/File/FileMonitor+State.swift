import Text

/// A protocol file on the dashboard: the map, the headline and the charts.
///
/// In the user's Python code, a node can record named numbers, and choose a mark: its character on
/// the map. If clients broadcast values, the dashboard is about those, and the file adds only its
/// marks, its links and one chart. In a run without values, the numbers and marks take their place.
///
/// A census (`NodeCensus`) sums up the numbers and marks at one instant.
extension FileMonitor {
    func state(of cluster: MonitoredCluster) -> ProtocolState {
        let census = NodeCensus(cluster)
        return cluster.hasValues
            ? stateWithValues(of: cluster, census) : stateWithoutValues(of: cluster, census)
    }

    /// Returns the marks, the links and a chart of the first recorded number.
    private func stateWithValues(of cluster: MonitoredCluster, _ census: NodeCensus)
        -> ProtocolState
    {
        var map = readMarkingAndLinks(
            of: cluster, census, markSymbolsSoFar(including: census), featuring: nil)
        // The nodes keep the colours that show when a value arrived.
        map.marking.hasColors = false

        return ProtocolState(
            metrics: census.metrics, hasValues: true,
            markings: map.marking.groups.isEmpty ? [] : [map.marking],
            charts: census.summaries.prefix(1).map { rangeChart(of: $0, in: census) },
            links: map.links)
    }

    /// Returns a map, a headline and charts about the numbers and marks. The map and the headline
    /// feature the first number that any node has recorded.
    private func stateWithoutValues(of cluster: MonitoredCluster, _ census: NodeCensus)
        -> ProtocolState
    {
        let symbols = markSymbolsSoFar(including: census)
        let featured = census.summaries.first { $0.count > 0 }
        let headline = headline(about: census, featuring: featured)

        var map = readMarkingAndLinks(of: cluster, census, symbols, featuring: featured)
        map.marking.caption = Marking.Caption(versions: headline.captions)
        // Marks decide the colours if there have been any, and otherwise the featured number does.
        if let featured, symbols.isEmpty { colorOnScale(&map.marking, by: featured) }

        return ProtocolState(
            metrics: census.metrics, hasValues: false, headline: headline, markings: [map.marking],
            charts: charts(of: census, symbols, nodeCount: cluster.nodes.count), links: map.links)
    }

    /// Returns a headline with the mean of the featured number, or else the count of the most
    /// frequent mark, or else the number of messages in flight.
    private func headline(about census: NodeCensus, featuring summary: NodeCensus.Summary?)
        -> ProtocolState.Headline
    {
        var headline: ProtocolState.Headline
        if let summary {
            let mean = summary.mean.significant()
            let variance = "variance \(summary.variance.significant())"
            headline = .init(
                "mean \(summary.name) of \(summary.count.grouped("node"))", mean, notes: [variance])
            headline.captions = ["\(summary.name): mean \(mean), \(variance)", "mean \(mean)"]
        } else if let mostFrequent = census.marks.max(by: { $0.count < $1.count }) {
            headline = .init(
                "nodes marked \(mostFrequent.symbol)", mostFrequent.count.grouped,
                notes: census.marks.count > 1 ? [census.marksText] : [])
            headline.captions = [census.marksText, census.marks.count.grouped("mark")]
        } else {
            headline = .init("messages in flight", census.inFlightCount.grouped)
            headline.captions = ["No node has a mark or a recorded number."]
        }
        return headline
    }
}
