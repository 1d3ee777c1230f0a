import Engine
import JSON

/// The requests about a node.
extension NodeContext {
    /// Returns the request that creates the node in `slot`, as it was at its checkpoint.
    func restoreRequest(in slot: Int) -> [UInt8] {
        let members = settings.map { setting in
            let value = setting.kind == .text ? "\(JSONValue.string(setting.value))" : setting.value
            return "\(JSONValue.string(setting.name)):\(value)"
        }
        return Frame.request(.restore, argumentCount: 4) { frame in
            frame.append(slot)
            frame.begin(.tuple, count: 3)
            frame.append(id.index)
            frame.append(nodeCount)
            frame.append(hasLegacyCopying)
            frame.append("{\(members.joined(separator: ","))}".utf8, as: .internedText)
            frame.append(state.checkpoint, as: .bytes)
        }
    }

    /// Returns the request that repeats the last `byteCount` bytes of the node's history.
    func repeatRequest(_ byteCount: Int, in slot: Int) -> [UInt8] {
        guard byteCount > 0 else { return [] }
        return Frame.request(.repeat, argumentCount: 2) { frame in
            frame.append(slot)
            frame.append(state.history.suffix(byteCount), as: .bytes)
        }
    }

    /// Returns an event as a part of a batch, or of the node's history.
    func frame(of event: NodeEvent) -> Frame {
        var frame = Frame()
        frame.begin(.tuple, count: 7)
        frame.append(event.kindNumber)
        frame.append(Int(now.microseconds))
        frame.append(Int(seed >> 4))
        frame.append(knownValueCount)
        appendChangedWords(to: &frame)
        appendConnections(to: &frame)
        event.appendDetails(to: &frame)
        return frame
    }

    /// Appends the index and the bits of each word of `heldValueBits` that is new to the runner.
    private func appendChangedWords(to frame: inout Frame) {
        let known = state.previousHeldValueBits
        var changed: [Int] = []
        for index in heldValueBits.indices
        where heldValueBits[index] != (index < known.count ? known[index] : 0) {
            changed.append(index)
        }
        frame.begin(.tuple, count: changed.count)
        for index in changed {
            frame.begin(.tuple, count: 2)
            frame.append(index)
            frame.append(Int(truncatingIfNeeded: heldValueBits[index]))
        }
    }

    /// Appends the node's connections if they are new. Consecutive neighbours make one range.
    private func appendConnections(to frame: inout Frame) {
        guard mayHaveChangedConnections else { return frame.append(.absent) }
        var bounds: [Int] = []
        for neighbor in neighbors {
            if bounds.last == neighbor.index {
                bounds[bounds.count - 1] += 1
            } else {
                bounds += [neighbor.index, neighbor.index + 1]
            }
        }
        frame.begin(.tuple, count: 3)
        frame.append(list: bounds)
        frame.append(list: disconnected.map(\.index))
        frame.append(valueSize)
    }
}

extension NodeEvent {
    fileprivate var kindNumber: Int {
        switch self {
        case .start: 0
        case .values: 1
        case .message: 2
        case .timer: 3
        case .stop: 4
        }
    }

    fileprivate func appendDetails(to frame: inout Frame) {
        switch self {
        case .start, .stop: frame.append(.absent)
        case .timer(let timer):
            frame.begin(.tuple, count: 2)
            frame.append(handlerOf: timer.name)
            frame.append(timer.key)
        case .values(let new, let source):
            frame.begin(.tuple, count: 2)
            if let source { frame.append(source.index) } else { frame.append(.absent) }
            frame.append(new)
        case .message(let control, let values, let new, let source):
            frame.begin(.tuple, count: 7)
            frame.append(handlerOf: control.verb)
            frame.append(source.index)
            frame.append(new)
            frame.append(values)
            frame.append(control.namedValues)
            frame.append(control.fileNumbers)
            frame.append(control.data, as: .text)
        }
    }
}

extension Frame {
    fileprivate mutating func append(handlerOf name: String) {
        append(("on_" + name).utf8, as: .internedText)
    }

    fileprivate mutating func append(_ values: [ValueID]) {
        append(list: values.lazy.map { $0.index })
    }

    fileprivate mutating func append(_ numbers: [ControlMessage.Number]) {
        begin(.list, count: numbers.count)
        for number in numbers {
            switch number {
            case .integer(let integer): append(integer)
            case .float(let bits): append(floatWithBits: bits)
            }
        }
    }
}
