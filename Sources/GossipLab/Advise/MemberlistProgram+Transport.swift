import Engine

/// The extra flags that `advise` recommends for Grafana's Mimir and Loki. Their library, dskit,
/// opens a TCP connection for each gossip packet.
///
/// Over slow links, its defaults would drop packets that the simulation delivers:
///
///     flag                    Loki   Mimir
///     max-concurrent-writes   3      5
///     packet-dial-timeout     2 s    500 ms
///
/// A third flag, `stream-timeout`, is needed if opening a connection may take more than 2 s.
///
/// The same flags must suit both programs. So a flag is needed if the lower default is too low, and
/// its value is never below the higher default.
extension MemberlistProgram {
    /// Returns the flags that the slowest of `scenarios` need; empty if none uses such connections.
    static func transportFlags(for scenarios: [Scenario]) -> [Assignment] {
        let withConnections = scenarios.filter(\.network.opensConnections)
        let writerCount = withConnections.map(neededWriterCount(in:)).max() ?? 0
        let dialMilliseconds = withConnections.map(roundTripWithMargin(in:)).max() ?? 0
        return writerFlags(forCount: writerCount) + timeoutFlags(forMilliseconds: dialMilliseconds)
    }

    private static func writerFlags(forCount neededCount: Int) -> [Assignment] {
        let lokiDefault = 3
        let mimirDefault = 5
        guard neededCount > lokiDefault else { return [] }
        return [
            Assignment(name: "max-concurrent-writes", value: "\(max(mimirDefault, neededCount))")
        ]
    }

    private static func timeoutFlags(forMilliseconds neededMilliseconds: Int) -> [Assignment] {
        let lokiDialSeconds = 2
        let neededSecondsRoundedUp = (neededMilliseconds + 999) / 1_000
        let timeout = "\(max(lokiDialSeconds, neededSecondsRoundedUp))s"

        var flags: [Assignment] = []
        let mimirDialMilliseconds = 500
        if neededMilliseconds > mimirDialMilliseconds {
            flags.append(Assignment(name: "packet-dial-timeout", value: timeout))
        }

        // `stream-timeout` limits a longer exchange over TCP, such as a push-pull of the state.
        let lowerStreamTimeoutMilliseconds = 2_000
        if neededMilliseconds > lowerStreamTimeoutMilliseconds {
            flags.append(Assignment(name: "stream-timeout", value: timeout))
        }
        return flags
    }

    /// Returns the number of packets that a node must be able to write at the same time.
    private static func neededWriterCount(in scenario: Scenario) -> Int {
        let packetsPerInterval = scenario.broadcastProtocol.rule.fanout ?? 0
        let intervalMilliseconds = scenario.broadcastProtocol.batching.interval?.inMilliseconds ?? 1

        // A writer is busy for a round trip with each packet.
        let busyMilliseconds = Double(packetsPerInterval * roundTripWithMargin(in: scenario))
        return Int((busyMilliseconds / intervalMilliseconds).rounded(.up))
    }

    /// Returns the milliseconds of a round trip over the slowest links, plus a margin of 50 %.
    private static func roundTripWithMargin(in scenario: Scenario) -> Int {
        let roundTrip = 2 * scenario.maxLatencyMilliseconds
        return roundTrip + roundTrip / 2
    }
}

extension Scenario {
    /// The mean latency of the slowest links, in milliseconds.
    var maxLatencyMilliseconds: Int {
        Int(network.meanLatencies.upperBound.inMilliseconds.rounded(.up))
    }
}
