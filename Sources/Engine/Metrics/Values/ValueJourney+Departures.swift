extension ValueJourney {
    /// The circumstances under which the carriers in flight were sent.
    ///
    /// Those facts are known when the carrier is sent, but the journey needs them when it arrives
    /// or is lost. So they are kept here from `sendCarrier` until `takeDeparture`.
    struct Departures: Sendable {
        /// The uplinks of all nodes; nil without a scenario or a bandwidth limit.
        private var uplinks: UplinkReplay?
        /// The departures by message number. A departure with nothing to note has no entry.
        private var inFlight: [Int: Carrier.Departure] = [:]

        /// Starts with idle uplinks, under the bandwidth limits of `scenario`.
        mutating func startUplinks(of scenario: Scenario) { uplinks = UplinkReplay(scenario) }

        /// Puts a message without the value into its uplink, where it may delay a carrier.
        mutating func sendOther(_ message: Message) { _ = uplinks?.send(message, isCarrier: false) }

        mutating func sendCarrier(_ message: Message, under broadcastProtocol: BroadcastProtocol)
            -> Carrier.Departure
        {
            var departure = Carrier.Departure()
            departure.queueAhead = uplinks?.queue(aheadOf: message) ?? QueueAhead()
            departure.transmission = uplinks?.send(message, isCarrier: true) ?? Transmission()
            departure.validationTime = broadcastProtocol.validationTime
            departure.protocolExchangeName = Self.protocolExchangeName(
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
        mutating func takeDeparture(of message: Message, at now: Instant, duplicates: [Int])
            -> Carrier.Departure?
        {
            guard var departure = inFlight.removeValue(forKey: message.number) else { return nil }

            // A copy may end its flight before the upload is over, for example if a cut drops it at
            // once. The times in the uplink then do not apply to it.
            let isBeforeUploadEnds = now - message.sentAt < departure.transmission.total
            if isBeforeUploadEnds, duplicates.contains(message.number) {
                departure.transmission = Transmission()
                departure.queueAhead = QueueAhead()
            }
            return departure
        }

        /// Returns the name of the protocol's own *exchange* to which a message belongs. An
        /// exchange is a dialogue of control messages, such as GossipSub's "IHAVE and IWANT", which
        /// recovers missed values. Returns nil for dissemination and for anti-entropy.
        private static func protocolExchangeName(
            of content: Message.Content, under broadcastProtocol: BroadcastProtocol
        ) -> String? {
            guard content.kind != .dissemination, let verb = content.controlMessage?.verb else {
                return nil
            }
            let isWrittenByUser = broadcastProtocol.traits.file != nil
            if isWrittenByUser { return "'\(verb)' messages" }

            // The verbs of anti-entropy are not among those of a built-in protocol.
            let isOwnVerb = broadcastProtocol.traits.messages.verbs.contains { $0.name == verb }
            guard isOwnVerb else { return nil }

            // The protocol's own repair is called *partial*, as it covers only some kinds of loss.
            return broadcastProtocol.partialRepair?.name
        }
    }
}
