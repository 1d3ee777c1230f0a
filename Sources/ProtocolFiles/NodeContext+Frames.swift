import Engine
import JSON

/// The requests about a node. `verbs` are the file's verbs and timers, which frames give by index.
extension NodeContext {
    /// Returns the request that creates the node in `slot`, and repeats the events in its `state`.
    func restoring(in slot: Int) -> Frame {
        let members = settings.map { setting in
            let value = setting.kind == .text ? "\(JSONValue.string(setting.value))" : setting.value
            return "\(JSONValue.string(setting.name)):\(value)"
        }
        var frame = Frame(.restore, slot: slot)
        frame.append(id.index)
        frame.append(nodeCount)
        let json = Array("{\(members.joined(separator: ","))}".utf8)
        for part in [json, state.checkpoint, state.history] {
            frame.append(part.count)
            frame.tail += part
        }
        return frame
    }

    /// Returns the request with the node's connections. Consecutive neighbours make one range.
    private func connecting(in slot: Int) -> Frame {
        var frame = Frame(.connect, slot: slot)
        frame.append(valueSize)
        frame.append(list: disconnected.map(\.index))
        var end: Int?
        for neighbor in neighbors {
            if neighbor.index != end {
                if let end { frame.append(end) }
                frame.append(neighbor.index)
            }
            end = neighbor.index + 1
        }
        if let end { frame.append(end) }
        return frame
    }

    /// Returns the requests to handle `event`.
    func requests(for event: NodeEvent, in slot: Int, verbs: [String]) -> [Frame] {
        let frame = handling(event, in: slot, verbs: verbs)
        return hasNewConnections ? [connecting(in: slot), frame] : [frame]
    }

    private func handling(_ event: NodeEvent, in slot: Int, verbs: [String]) -> Frame {
        var frame = Frame(event.kind, slot: slot)
        frame.append(Int(now.microseconds))
        frame.append(Int(seed >> 4))
        frame.append(valueLimit)
        frame.append(list: changedWords)
        switch event {
        case .start, .stop: break
        case .timer(let timer):
            frame.append(verbs.firstIndex(of: timer.name) ?? 0)
            frame.append(timer.key)
        case .values(let new, let source):
            frame.append(source?.index ?? -1)
            frame.append(list: new.lazy.map { $0.index })
        case .message(let control, let values, let new, let source):
            frame.append(source.index)
            frame.append(verbs.firstIndex(of: control.verb) ?? 0)
            for list in [new, values, control.named] {
                frame.append(list: list.lazy.map { $0.index })
            }
            frame.append(list: control.numbers)
            frame.tail = control.data
        }
        return frame
    }

    /// The index and the bits of each of the `heldWords` that the runner does not know yet.
    private var changedWords: [Int] {
        var changes: [Int] = []
        let known = state.heldWords
        for index in heldWords.indices
        where heldWords[index] != (index < known.count ? known[index] : 0) {
            changes += [index, Int(truncatingIfNeeded: heldWords[index])]
        }
        return changes
    }
}

extension NodeEvent {
    fileprivate var kind: Frame.Kind {
        switch self {
        case .start: .start
        case .timer: .timer
        case .values: .values
        case .message: .message
        case .stop: .stop
        }
    }
}

extension NodeEffects {
    /// Reads the reply to an event, and the node's `checkpoint` if it has one. The process has
    /// checked the nodes and values in it.
    init(_ reply: inout Reply, verbs: [String], checkpoint: inout [UInt8]) {
        self.init()
        let verb = { (index: Int) in verbs.indices.contains(index) ? verbs[index] : "" }
        for _ in 0..<max(0, reply.word()) {
            let (destinations, name) = (reply.list { NodeID($0.word()) }, verb(reply.word()))
            let values = reply.list { ValueID($0.word()) }
            let control = ControlMessage(
                name, naming: reply.list { ValueID($0.word()) }, numbers: reply.list { $0.word() },
                data: Array(reply.data()))
            sends.reserveCapacity(destinations.count)
            for destination in destinations {
                sends.append(Send(control, carrying: values, to: destination))
            }
        }
        timers = reply.list { reply in
            let delay = TimeSpan.microseconds(Int64(reply.word()))
            return Timer(verb(reply.word()), after: delay, key: reply.word())
        }
        guard reply.word() != 0 else { return }
        records = reply.list { reply in
            let name = reply.text()
            let number = Double(bitPattern: UInt64(truncatingIfNeeded: reply.word()))
            return (name, number.isFinite ? number : nil)
        }
        if reply.word() != 0 {
            let (mark, hasLinks) = (reply.word(), reply.word() != 0)
            let links = reply.list { NodeID($0.word()) }
            appearance = (mark > 0 ? Unicode.Scalar(mark) : nil, hasLinks ? links : nil)
        }
        printed = reply.list { $0.text() }
        checkpoint = Array(reply.data())
    }
}
