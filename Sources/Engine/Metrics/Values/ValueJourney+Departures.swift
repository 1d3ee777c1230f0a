extension ValueJourney {
    /// The circumstances under which the *carriers* in flight were sent. A carrier is a message
    /// with the journey's value. Its `Departure` notes, for example, how long it spent in the
    /// *uplink*, its sender's outgoing queue under a bandwidth limit, and behind which messages.
    ///
    /// Those facts are known when the carrier is sent, but the journey needs them when it arrives
    /// or is lost. So they are kept here from `sendCarrier` until `take`.
    struct Departures: Sendable {
        /// The uplinks of all nodes; nil without a scenario or a bandwidth limit.
        private var uplinks: UplinkReplay?
        /// The departures by message number. A departure with nothing to note has no entry.
        private var inFlight: [Int: Carrier.Departure] = [:]

        /// Starts with idle uplinks, under the bandwidth limits of `scenario`.
        mutating func startUplinks(of scenario: Scenario) { uplinks = UplinkReplay(scenario) }

        // In the next two methods, `isCopy` tells the uplink whether a message is a carrier.

        /// Puts a message without the value into its uplink, where it may delay a carrier.
        mutating func sendOther(_ message: Message) { _ = uplinks?.send(message, isCopy: false) }

        /// Puts a carrier into its uplink, and returns the circumstances of its sending.
        mutating func sendCarrier(_ message: Message, under broadcastProtocol: BroadcastProtocol)
            -> Carrier.Departure
        {
            var departure = Carrier.Departure()
            departure.queueAhead = uplinks?.queue(aheadOf: message) ?? QueueAhead()
            departure.transmission = uplinks?.send(message, isCopy: true) ?? Transmission()
            departure.validationTime = broadcastProtocol.validationTime
            departure.protocolExchangeName = Self.ownExchange(
                of: message.content, under: broadcastProtocol)

            let hasSomethingToNote = departure != Carrier.Departure()
            if hasSomethingToNote { inFlight[message.number] = departure }
            return departure
        }

        /// Removes and returns the departure of a carrier that has arrived or is lost; nil if there
        /// is no entry.
        ///
        /// `duplicates` are the numbers of the carriers that the network has duplicated. A
        /// duplicate has its original's number, so the first of the two to end its flight takes the
        /// departure, and the second gets nil.
        mutating func take(of message: Message, at now: Instant, duplicates: [Int])
            -> Carrier.Departure?
        {
            guard var departure = inFlight.removeValue(forKey: message.number) else { return nil }

            // A duplicate does not pass the uplink, so it may arrive before the original has left.
            // The original's times in the uplink then do not apply to it.
            let isBeforeUploadEnds = now - message.sentAt < departure.transmission.total
            if isBeforeUploadEnds, duplicates.contains(message.number) {
                departure.transmission = Transmission()
                departure.queueAhead = QueueAhead()
            }
            return departure
        }

        /// Returns the name by which an explanation tells how the value came, if it came by an *own
        /// exchange*: messages that are specific to the protocol, such as GossipSub's "IHAVE and
        /// IWANT". Returns nil for ordinary forwarding (dissemination) and for anti-entropy.
        private static func ownExchange(
            of content: Message.Content, under broadcastProtocol: BroadcastProtocol
        ) -> String? {
            // The *verb* is the type of a control message.
            guard content.kind != .dissemination, let verb = content.controlMessage?.verb else {
                return nil
            }
            let isWrittenByUser = broadcastProtocol.traits.file != nil
            if isWrittenByUser { return "'\(verb)' messages" }

            // A built-in protocol's own exchange is named after its `partialRepair`: its way of
            // recovering some missed values without anti-entropy.
            let isOwnVerb = broadcastProtocol.traits.messages.verbs.contains { $0.name == verb }
            return isOwnVerb ? broadcastProtocol.partialRepair?.name : nil
        }
    }
}
