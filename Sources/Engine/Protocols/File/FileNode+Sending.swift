extension FileNode {
    @inline(__always)
    func send(
        _ sends: [NodeEffects.Send], of event: NodeEvent, on host: inout some NodeHost
    ) {
        // If the handler merely floods a value, let the host relay it. That is faster than single
        // sends, and gives the run the same digest as the built-in flood.
        if case .values(let new, let source) = event,
            isFlood(sends, of: new, from: source, on: &host)
        {
            host.relay(new[0], excluding: source)
        } else {
            for send in sends {
                if isReliable(send) {
                    host.stream(content(of: send), to: send.destination)
                } else {
                    host.send(content(of: send), to: send.destination)
                }
            }
        }
    }

    /// Returns true if `sends` do exactly what a flood does: they carry the one `new` value, as
    /// plain messages, to all neighbours but `source`, in order.
    @inline(__always)
    private func isFlood(
        _ sends: [NodeEffects.Send], of new: [ValueID], from source: NodeID?,
        on host: inout some NodeHost
    ) -> Bool {
        guard new.count == 1,
            sends.allSatisfy({ $0.values == new && !isDeclared($0.controlMessage.verb) })
        else { return false }

        let floodReceivers = host.neighbors.lazy.filter { $0 != source }
        return sends.lazy.map { $0.destination }.elementsEqual(floodReceivers)
    }

    private func isDeclared(_ verb: String) -> Bool {
        hasHandler(verb) || declarations.reliableVerbs.contains(verb)
            || declarations.repairVerbs.contains(verb)
    }

    private func isReliable(_ send: NodeEffects.Send) -> Bool {
        declarations.reliableVerbs.contains(send.controlMessage.verb)
    }

    private func content(of send: NodeEffects.Send) -> Message.Content {
        var control = send.controlMessage
        let isRepair = declarations.repairVerbs.contains(control.verb)

        // Any other verb means nothing to the receiver, so send the values as a flood would.
        guard isRepair || hasHandler(control.verb) else {
            let isSingle = send.values.count == 1
            return Message.Content(
                kind: .dissemination, payload: isSingle ? .one(send.values[0]) : .batch(send.values)
            )
        }

        // The verb is the file's own, even if a built-in protocol has one of the same name.
        control.isFromProtocolFile = true

        // A message without values, such as an ack, spreads nothing, and so counts as a repair.
        let kind: Message.Kind = isRepair || send.values.isEmpty ? .repair : .dissemination
        return Message.Content(kind, carrying: send.values, control)
    }
}
