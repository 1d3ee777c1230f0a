/// The network between the nodes: latency, loss, blocked and impaired links.
///
/// It holds no messages. `Simulation` asks it for the fate of each message: how long the message
/// waits for bandwidth (`transmit`), when it is due (`dueTime`), whether a fault loses, delays or
/// duplicates it (`drawImpairment`), and whether its link is blocked (`isCut`).
///
/// The `model` describes the network in normal operation. The faults come on top of it:
/// `blockedLinks`, `impairments` and `hasPendingMessageCommands`.
struct Network: Sendable {
    /// The latency and loss of messages sent from now on, without faults.
    var model: NetworkModel {
        didSet {
            let hasNewBandwidth =
                model.nodeBandwidth != oldValue.nodeBandwidth
                || model.linkBandwidth != oldValue.linkBandwidth
            if hasNewBandwidth { limiter = BandwidthLimiter(model) }
            if model.linkLatencies != oldValue.linkLatencies { routes = RouteCache() }
            updateCachedValues()
        }
    }
    /// The fastest paths found so far over the model's `linkLatencies`.
    private var routes = RouteCache()
    /// The random numbers for the model's loss and latency.
    private var random: RandomStream
    /// Nil if bandwidth is unlimited.
    private var limiter: BandwidthLimiter?

    // MARK: Faults

    var blockedLinks = BlockedLinks.none {
        didSet { updateCachedValues() }
    }
    var impairments: [LinkImpairment] = [] {
        didSet { updateCachedValues() }
    }
    /// True if a user's command waits to drop, delay or duplicate a message, so that each message
    /// must be looked at.
    var hasPendingMessageCommands = false {
        didSet { updateCachedValues() }
    }
    /// The random numbers for impairments. They have their own stream, so that drawing them does
    /// not shift the draws from `random`.
    var impairmentRandom: RandomStream

    // MARK: Values cached from the model and the faults

    private(set) var hasFaults = false
    /// The latency that the model gives every message; nil if it is random or differs from link to
    /// link.
    private(set) var constantLatency: TimeSpan?
    /// The `constantLatency`; nil if there is a fault, a loss or a bandwidth limit.
    private(set) var unimpairedConstantLatency: TimeSpan?
    /// The model's loss, converted for fast draws.
    private var loss = Probability(0)

    init(model: NetworkModel, seed: UInt64) {
        self.model = model
        random = RandomStream(seed: seed, purpose: .network)
        impairmentRandom = RandomStream(seed: seed, purpose: .impairment)
        limiter = BandwidthLimiter(model)
        updateCachedValues()
    }

    /// Recomputes the values that are cached because every message reads them.
    private mutating func updateCachedValues() {
        constantLatency = model.constantLatency
        loss = Probability(model.loss)
        hasFaults = !blockedLinks.isEmpty || !impairments.isEmpty || hasPendingMessageCommands
        let mayFareDifferently = hasFaults || hasBandwidthLimit || model.loss > 0
        unimpairedConstantLatency = mayFareDifferently ? nil : constantLatency
    }

    // MARK: Bandwidth

    var hasBandwidthLimit: Bool { limiter != nil }

    /// Queues a message of `byteCount` bytes at its sender, and returns the time until it has left.
    /// That time is zero without a bandwidth limit.
    mutating func transmit(
        _ byteCount: Int, from source: NodeID, to destination: NodeID, at now: Instant
    ) -> Transmission {
        limiter?.transmit(byteCount, from: source, to: destination, at: now) ?? Transmission()
    }

    /// Returns true if a message on this link would have to wait for a bandwidth limit.
    func isSending(from source: NodeID, to destination: NodeID, at now: Instant) -> Bool {
        limiter?.isBusy(from: source, to: destination, at: now) ?? false
    }

    // MARK: Latency, loss and blocked links

    /// Returns the time at which the latency of a message sent at `now` is over; nil if the model
    /// loses the message. Faults are not considered here.
    ///
    /// The draws are the same for a blocked or lost message as for any other, so the next message
    /// gets the same random numbers either way.
    @inline(__always)
    mutating func dueTime(
        ofMessageSentAt now: Instant, from source: NodeID, to destination: NodeID
    ) -> Instant? {
        let isLost = loss.happens(using: &random)
        let latency = constantLatency ?? drawLatency(from: source, to: destination)
        return isLost ? nil : now + latency
    }

    /// Draws whether a packet that is not simulated as a message, such as a TCP handshake, is lost
    /// to the network model or to an impaired link. Both draws use `impairmentRandom`, so that they
    /// do not shift the model's draws for messages.
    mutating func drawPacketLoss(from source: NodeID, to destination: NodeID) -> Bool {
        loss.happens(using: &impairmentRandom)
            || drawImpairment(from: source, to: destination).isLost
    }

    mutating func drawLatency(from source: NodeID, to destination: NodeID) -> TimeSpan {
        latency(from: source, to: destination).draw(from: &random)
    }

    mutating func latency(from source: NodeID, to destination: NodeID) -> LatencyModel {
        model.latency(from: source, to: destination, routes: &routes)
    }

    @inline(__always)
    func isCut(from source: NodeID, to destination: NodeID) -> Bool {
        blockedLinks.contains(from: source, to: destination)
    }
}

/// The effect of impaired links on one message.
struct MessageImpairment: Hashable, Sendable {
    var isLost = false
    /// The delay added to the latency of the message and of its duplicate.
    var delay = TimeSpan.zero
    /// The latency of the duplicate, without `delay`; nil if there is no duplicate.
    var duplicateLatency: TimeSpan?
}

extension Network {
    /// Draws the effect of impaired links on a message from `source` to `destination`.
    /// O(impairments).
    ///
    /// Several losses on one link are drawn independently, and so are several duplications, but a
    /// message has one duplicate at most. Delays are added.
    mutating func drawImpairment(from source: NodeID, to destination: NodeID) -> MessageImpairment {
        var impairment = MessageImpairment()
        var isDuplicated = false
        for active in impairments where active.links.contains(from: source, to: destination) {
            switch active.kind {
            case .loss(let chance):
                if chance.happens(using: &impairmentRandom) { impairment.isLost = true }
            case .duplication(let chance):
                if chance.happens(using: &impairmentRandom) { isDuplicated = true }
            case .clog(let delay):
                impairment.delay = impairment.delay + delay
            }
        }

        if isDuplicated {
            impairment.duplicateLatency = latency(from: source, to: destination)
                .draw(from: &impairmentRandom)
        }
        return impairment
    }
}

/// An impairment of some links, in addition to the loss and latency of the network model.
struct LinkImpairment: Hashable, Sendable {
    enum Kind: Hashable, Sendable {
        /// Each message is lost with this probability.
        case loss(Probability)
        /// Each message arrives twice with this probability.
        case duplication(Probability)
        /// Each message takes this much longer.
        case clog(TimeSpan)
    }

    let links: LinkGroup
    let kind: Kind
}

/// The reason why a message never arrived.
public enum DropReason: String, Hashable, Sendable {
    /// The message's link was blocked.
    case cut
    /// The network lost the message.
    case lost
    /// The message's destination was down, or crashed before receiving it.
    case down
}
