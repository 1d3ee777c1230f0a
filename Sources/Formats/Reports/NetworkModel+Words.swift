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
        guard let latencyMap else { return "\(latency.meanMilliseconds) ms" }

        let name = latencyMap.name
        let source = latencyMap.isRoundTrip ? "(half of a round trip in \(name))" : "by \(name)"
        return "\(latencyMap.meansText) ms one way \(source)"
    }
}

extension LinkLatencies {
    /// The range of the latencies with their name: `0.25 to 40 ms by delay`.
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

extension Int {
    /// Returns the quantity in at most three digits, with a prefix before `unit`: `1.5 kB`.
    package func withSIPrefix(_ unit: String) -> String {
        var number = Double(self)
        var prefix = ""
        for largerPrefix in ["k", "M", "G", "T"] {
            // From 999.5 on, the number would be rounded to four digits.
            guard number >= 999.5 else { break }
            number /= 1_000
            prefix = largerPrefix
        }

        // Keep two decimals below 10, and one below 100.
        let scale: Double =
            switch number {
            case ..<10: 100
            case ..<100: 10
            default: 1
            }
        let rounded = (number * scale).rounded() / scale
        return "\(rounded.compactText) \(prefix)\(unit)"
    }
}
