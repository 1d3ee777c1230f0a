import Engine

extension Diagnosis {
    /// Returns the audit of a finished run, with the values in whichever fields `ValueFlow` has
    /// found them; nil unless they explain all reads.
    func auditOfInferredValues(in plan: TestPlan) -> TrafficAudit? {
        guard let flow = valueFlow, flow.isComplete else { return nil }
        let carried = Dictionary(
            uniqueKeysWithValues: flow.carriers.map { ($0.message.sendOrder, $0.values) })
        let nodes = Dictionary(
            plan.addresses.enumerated().map { ($1, NodeID($0)) }, uniquingKeysWith: min)
        var audit = TrafficAudit(plan)
        var kills = trafficLog.kills[...]

        for (index, isArrival) in trafficLog.order {
            let message = trafficLog.messages[index]
            let position = isArrival ? message.arrival ?? 0 : message.sendOrder
            while let kill = kills.first, kill.position < position {
                kills.removeFirst()
                if let node = nodes[kill.node] { audit.kill(node) }
            }

            guard let destination = nodes[message.destination] else { continue }
            guard let number = message.number, let source = nodes[message.source] else {
                if isArrival, let value = message.addedValue { audit.give(value, to: destination) }
                continue
            }
            if isArrival {
                audit.deliver(number, at: message.time)
            } else {
                let transfer = TrafficAudit.Transfer(
                    link: TrafficAudit.Link(source: source, destination: destination),
                    heading: MessageHeading(message.text, valueKeys: plan.valueKeys),
                    values: Array(carried[message.sendOrder] ?? ValueSet()), sentAt: message.sentAt)
                audit.send(transfer, number: number)
            }
        }
        return audit
    }
}
