import Engine
import JSON

/// The encoding of a node and its events for the Python process; see `LiveNodes` for slots and
/// rebuilding. `Host` in `_host.py` reads these frames. The comments show them as Python values.
extension NodeContext {
    /// Returns the request that creates the node in `slot`, as it was at its checkpoint.
    ///
    ///     (RESTORE, slot, (id, node_count), '{"fanout":3}', checkpoint)
    func restoreRequest(in slot: Int) -> [UInt8] {
        Frame.request(.restore, argumentCount: 4) { frame in
            frame.append(slot)

            frame.begin(.tuple, count: 2)
            frame.append(id.index)
            frame.append(nodeCount)

            frame.append(settingsAsJSON.utf8, as: .internedText)
            frame.append(state.checkpoint, as: .bytes)
        }
    }

    /// The settings as an object: `{"fanout":3,"mode":"push"}`.
    private var settingsAsJSON: String {
        let members = settings.map { setting in
            // Numbers and flags are valid JSON as they are. Text needs quotes.
            let value = setting.kind == .text ? "\(JSONValue.string(setting.value))" : setting.value
            return "\(JSONValue.string(setting.name)):\(value)"
        }
        return "{\(members.joined(separator: ","))}"
    }

    /// Returns the request that repeats the last `byteCount` bytes of the node's history; empty if
    /// there is nothing to repeat.
    func repeatRequest(lastBytes byteCount: Int, in slot: Int) -> [UInt8] {
        guard byteCount > 0 else { return [] }
        return Frame.request(.repeat, argumentCount: 2) { frame in
            frame.append(slot)
            frame.append(state.history.suffix(byteCount), as: .bytes)
        }
    }

    /// Returns an event, encoded for a request or for the node's history.
    ///
    ///     (kind, microseconds, seed, known_value_count, changed_words, connections, details)
    func frame(of event: NodeEvent) -> Frame {
        // The seed of this event's random numbers. All its 64 bits would overflow an `Int`.
        let upperBitsOfSeed = Int(seed >> 4)

        var frame = Frame()
        frame.begin(.tuple, count: 7)
        frame.append(event.kindNumber)
        frame.append(Int(now.microseconds))
        frame.append(upperBitsOfSeed)
        frame.append(knownValueCount)
        appendChangedWords(to: &frame)
        appendConnections(to: &frame)
        event.appendDetails(to: &frame)
        return frame
    }

    /// Appends the index and the bits of each word of `heldValueBits` that has changed since the
    /// previous event. A node that has just got its first values, 0 and 2, has `((0, 0b101),)`.
    private func appendChangedWords(to frame: inout Frame) {
        let previousWords = state.previousHeldValueBits
        var changedIndices: [Int] = []
        for index in heldValueBits.indices {
            let previousWord = index < previousWords.count ? previousWords[index] : 0
            if heldValueBits[index] != previousWord { changedIndices.append(index) }
        }

        frame.begin(.tuple, count: changedIndices.count)
        for index in changedIndices {
            frame.begin(.tuple, count: 2)
            frame.append(index)
            frame.append(Int(truncatingIfNeeded: heldValueBits[index]))
        }
    }

    /// Appends `(neighbors, disconnected, value_size)`, or `None` if the connections are known to
    /// be those of the previous event.
    private func appendConnections(to frame: inout Frame) {
        guard mayHaveChangedConnections else {
            frame.append(.pythonNone)
            return
        }

        frame.begin(.tuple, count: 3)
        frame.append(list: neighborRangeBounds)
        frame.append(list: disconnected.map(\.index))
        frame.append(valueSize)
    }

    /// The neighbours as the bounds of half-open ranges: n1, n2, n3 and n7 are `[1, 4, 7, 8]`.
    private var neighborRangeBounds: [Int] {
        var bounds: [Int] = []
        for neighbor in neighbors {
            let continuesLastRange = bounds.last == neighbor.index
            if continuesLastRange {
                bounds[bounds.count - 1] += 1
            } else {
                bounds += [neighbor.index, neighbor.index + 1]
            }
        }
        return bounds
    }
}

extension NodeEvent {
    /// The number that `_frames.py` gives to this kind of event.
    fileprivate var kindNumber: Int {
        switch self {
        case .start: 0
        case .values: 1
        case .message: 2
        case .timer: 3
        case .stop: 4
        }
    }

    /// Appends the `details` of an event.
    ///
    ///     start, stop    None
    ///     timer          (handler, key)
    ///     values         (sender, new), with None as the sender of a client's values
    ///     message        (handler, sender, new, values, about, numbers, text)
    ///
    /// `about`, `numbers` and `text` are the `namedValues`, `numbers` and `data` of the
    /// `ControlMessage`.
    fileprivate func appendDetails(to frame: inout Frame) {
        switch self {
        case .start, .stop: frame.append(.pythonNone)

        case .timer(let timer):
            frame.begin(.tuple, count: 2)
            frame.append(handlerOf: timer.name)
            frame.append(timer.key)

        case .values(let new, let source):
            frame.begin(.tuple, count: 2)
            if let source { frame.append(source.index) } else { frame.append(.pythonNone) }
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
    /// Appends the name of the Python method that handles a timer or a verb: `on_pull` for `pull`.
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
