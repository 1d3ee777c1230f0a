/// The settings of anti-entropy: periodic exchanges with random peers, which repair losses.
///
/// Demers et al., "Epidemic algorithms for replicated database maintenance", 1987.
public struct AntiEntropy: Hashable, Sendable {
    /// The content and direction of an exchange.
    public enum Mode: String, CaseIterable, Hashable, Sendable {
        /// The node sends all its values.
        case push
        /// The node sends a request, and the peer replies with all its values.
        case pull
        /// The node sends all its values, and the peer replies with all the values that it held
        /// before that message.
        case pushPull = "push-pull"
        /// The node sends a digest of its values. The peer replies with the values missing from the
        /// digest, and requests the values that it lacks itself. If both hold the same values,
        /// there is no reply.
        case pushPullDigest = "push-pull-digest"
    }

    /// The schedule of a node's exchanges.
    public enum Clock: String, CaseIterable, Hashable, Sendable {
        /// Every interval; the first one is at a random time within one interval of the start.
        case periodic
        /// After exponentially distributed gaps in whole microseconds, with the interval as their
        /// mean.
        case poisson
        /// At all multiples of the interval since the start, so that nodes with the same clock
        /// exchange in rounds.
        case synchronous
    }

    /// The time between two exchanges of a node; above zero.
    public var interval: TimeSpan
    /// The number of different random nodes in each exchange, 1 or more.
    ///
    /// If the cluster has fewer other nodes, the exchange is with all of them.
    public var fanout: Int
    /// The content and direction of each exchange.
    public var mode: Mode
    /// The times of the exchanges.
    public var clock = Clock.periodic
    /// True if a node disseminates the values that it learns in an exchange. Otherwise it passes
    /// them on only in its own exchanges.
    public var relays = true
    /// True if exchanges follow the textbook's model of rounds (`--strict-rounds`).
    ///
    /// A reply then has only the values that the node held at the start of its round, so a value
    /// travels one hop per round. A node without values does not push.
    public var hasStrictRounds = false
    /// True if nodes compare version vectors (`VersionVector`), in place of the exchange that
    /// `mode` describes. This needs a dissemination rule whose messages carry the origin and
    /// sequence number of each value.
    package var usesVectors = false

    /// Creates exchanges with `fanout` nodes every `interval`, with the `periodic` clock and with
    /// `relays` on.
    public init(_ mode: Mode, every interval: TimeSpan, fanout: Int) {
        self.mode = mode
        self.interval = interval
        self.fanout = fanout
    }

    /// Returns exchanges that push all values to `fanout` nodes every `interval`, with the
    /// `periodic` clock.
    public static func push(every interval: TimeSpan, fanout: Int, relays: Bool) -> AntiEntropy {
        var push = AntiEntropy(.push, every: interval, fanout: fanout)
        push.relays = relays
        return push
    }
}

/// An anti-entropy mode that users choose by name: one of the cases of `AntiEntropy.Mode`, or
/// version vectors.
package struct AntiEntropyMode: Hashable, Sendable {
    fileprivate let mode: AntiEntropy.Mode
    package let usesVectors: Bool

    package static let all =
        AntiEntropy.Mode.allCases.map { AntiEntropyMode(mode: $0, usesVectors: false) }
        + [AntiEntropyMode(mode: .pushPullDigest, usesVectors: true)]

    /// The name on a command line.
    package var name: String { usesVectors ? Self.vectorsName : mode.rawValue }

    package static let vectorsName = "vectors"
}

extension BroadcastProtocol {
    /// The anti-entropy mode; nil for none. Changing the mode keeps the other anti-entropy
    /// settings.
    package var antiEntropyMode: AntiEntropyMode? {
        get { antiEntropy.map { AntiEntropyMode(mode: $0.mode, usesVectors: $0.usesVectors) } }
        set {
            guard let newValue else {
                antiEntropy = nil
                return
            }

            // These settings apply if the protocol has no anti-entropy at present.
            let defaults = AntiEntropy(newValue.mode, every: .seconds(5), fanout: 5)
            var changed = antiEntropy ?? defaults
            changed.mode = newValue.mode
            changed.usesVectors = newValue.usesVectors
            antiEntropy = changed
        }
    }
}
