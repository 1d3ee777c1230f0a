import Text

/// The dashboard's map, headline and charts.
/// says how to draw the nodes: with which characters, colours and numbers.
///
/// If clients broadcast values, the dashboard is about those values, and gains only the marks, the
/// links and one chart. In a run without values, it is about the numbers and marks.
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
        let marksSeen = marksSeenSoFar(including: census)
        var map = nodeMap(of: cluster, census: census, marksSeen: marksSeen, featuring: nil)

        // The nodes keep the colours that show when a value arrived.
        map.marking.hasColors = false

        return ProtocolState(
            metrics: census.metrics, hasValues: true,
            markings: map.marking.groups.isEmpty ? [] : [map.marking],
            charts: census.summaries.prefix(1).map { rangeChart(of: $0, in: census) },
            links: map.links)
    }

    /// Returns a map, a headline and charts about the numbers and marks. The map and the headline
    /// feature one number: the first, by name, that any node has recorded.
    private func stateWithoutValues(of cluster: MonitoredCluster, _ census: NodeCensus)
        -> ProtocolState
    {
        let marksSeen = marksSeenSoFar(including: census)
        let featured = census.summaries.first { $0.count > 0 }
        let headline = headline(about: census, featuring: featured)

        var map = nodeMap(of: cluster, census: census, marksSeen: marksSeen, featuring: featured)
        map.marking.caption = Marking.Caption(versions: headline.captions)
        // Marks decide the colours if there have been any, and otherwise the featured number does.
        if let featured, marksSeen.isEmpty { colorOnScale(&map.marking, by: featured) }

        return ProtocolState(
            metrics: census.metrics, hasValues: false, headline: headline, markings: [map.marking],
            charts: charts(of: census, marksSeen, nodeCount: cluster.nodes.count), links: map.links)
    }

    /// Returns a headline with the mean of the featured number, or else the count of the most
    /// frequent mark, or else the number of messages in flight. Its `captions` are alternative
    /// texts for the map.
    private func headline(about census: NodeCensus, featuring featured: NodeCensus.Summary?)
        -> ProtocolState.Headline
    {
        var headline: ProtocolState.Headline
        if let featured {
            let mean = featured.mean.significant()
            let variance = "variance \(featured.variance.significant())"
            headline = .init(
                "mean \(featured.name) of \(featured.count.groupedWithNoun("node"))", mean,
                notes: [variance])
            headline.captions = ["\(featured.name): mean \(mean), \(variance)", "mean \(mean)"]
        } else if let mostFrequent = census.marks.max(by: { $0.count < $1.count }) {
            headline = .init(
                "nodes marked \(mostFrequent.symbol)", mostFrequent.count.grouped,
                notes: census.marks.count > 1 ? [census.marksText] : [])
            headline.captions = [census.marksText, census.marks.count.groupedWithNoun("mark")]
        } else {
            headline = .init("messages in flight", census.inFlightCount.grouped)
            headline.captions = ["No node has a mark or a recorded number."]
        }
        return headline
    }
}
