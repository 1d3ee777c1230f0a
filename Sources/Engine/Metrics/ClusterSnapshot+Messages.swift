extension ClusterSnapshot {
    /// A limit on the work of `role`: for a message with several values, only this many of the
    /// newest incomplete values are tried.
    private static let mostSearchedValues = 1_000

    /// Sets `messages` to the `transfers`, soonest arrival first, each with its role and its fate.
    /// The roles depend on `valueStates`, so call `setValueStates(_:)` first.
    mutating func setMessagesInFlight(_ transfers: [Transfer], _ ledger: SpreadLedger) {
        let incomplete = valueStates.incomplete.suffix(Self.mostSearchedValues)

        // Sort small keys instead of whole messages, which is cheaper. Ties go by message number.
        var keys = transfers.enumerated().map { index, transfer in
            (arrivesAt: transfer.arrivesAt, number: transfer.message.number, index: index)
        }
        keys.sort {
            $0.arrivesAt == $1.arrivesAt ? $0.number < $1.number : $0.arrivesAt < $1.arrivesAt
        }

        messages = keys.map { key in
            let transfer = transfers[key.index]
            return InFlightMessage(
                transfer.message, role: role(of: transfer.message, incomplete, in: ledger),
                arrivesAt: transfer.arrivesAt, fate: fate(of: transfer))
        }
    }

    private func fate(of transfer: Transfer) -> InFlightMessage.Fate {
        let message = transfer.message
        let willBeCut =
            transfer.canBeCut
            && blockedLinks.contains(from: message.source, to: message.destination)
        if willBeCut { return .cut }

        switch nodeStates[message.destination.index] {
        case .running: return .arrives
        case .paused: return .waits
        case .down: return .lost
        }
    }

    private func role(
        of message: Message, _ incomplete: ArraySlice<ValueStates.Entry>, in ledger: SpreadLedger
    ) -> InFlightMessage.Role {
        let bringsNewValue: Bool
        if case .one(let value) = message.content.payload {
            bringsNewValue = !ledger.holders(of: value).contains(message.destination)
        } else {
            // The message may carry a node's whole set, so try the incomplete values, not its own.
            bringsNewValue = incomplete.contains {
                !$0.holders.contains(message.destination) && message.content.carries($0.value)
            }
        }
        guard bringsNewValue else { return .redundant }

        let purpose = message.content.purpose(under: scenario.broadcastProtocol.rule)
        return purpose == .repair ? .repair : .useful
    }
}
