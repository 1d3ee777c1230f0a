package import Engine
import Text

/// Describes the latency and the bandwidth of a network in words, such as `100 ms` and
/// `50 Mbit/s per node`.
extension NetworkModel {
    /// Returns `text` with the names of groups in the latency map, such as `pause asia` for
    /// `pause n17-n24`.
    package func substitutingGroupNames(_ text: String) -> String {
        var names = NodeNames()
        names.groups = latencyMap?.namedGroups
        return names.naming(text)
    }

    /// The bandwidth limits, `50 Mbit/s per node, 10 Mbit/s per link`; nil if there is none.
    package var bandwidthPhrase: String? {
        var limits: [String] = []
        if let nodeBandwidth { limits.append("\(nodeBandwidth.withSIPrefix("bit/s")) per node") }
        if let linkBandwidth { limits.append("\(linkBandwidth.withSIPrefix("bit/s")) per link") }
        return limits.isEmpty ? nil : limits.joined(separator: ", ")
    }

    /// The mean latency with its source: `100 ms`, or `1 to 160 ms one way by clouds.map`.
    package var latencyPhrase: String {
        if let linkLatencies { return linkLatencies.phrase }
        guard let latencyMap else { return "\(latency.mean.inMilliseconds.compactText) ms" }

        let name = latencyMap.name
        let source = latencyMap.isRoundTrip ? "(half of a round trip in \(name))" : "by \(name)"
        return "\(latencyMap.meansText) ms one way \(source)"
    }
}

extension LinkLatencies {
    /// The range of the latencies, and their name in the graph's file: `0.25 to 40 ms by delay`.
    fileprivate var phrase: String {
        let range = range
        let shortest = Self.roundedMilliseconds(range.lowerBound)
        let longest = Self.roundedMilliseconds(range.upperBound)
        let rangeText = shortest == longest ? shortest : "\(shortest) to \(longest)"

        let source = isRoundTrip ? "half of \(name.terminalEscaped)" : name.terminalEscaped
        return "\(rangeText) ms by \(source)"
    }

    /// Returns whole milliseconds, or up to two decimals below 10 ms.
    private static func roundedMilliseconds(_ latency: TimeSpan) -> String {
        let milliseconds = latency.inMilliseconds
        guard milliseconds < 10 else { return milliseconds.rounded().compactText }
        return ((milliseconds * 100).rounded() / 100).compactText
    }
}
