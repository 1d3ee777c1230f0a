import Engine
import JSON

/// The requests to a Python process, written as bytes because there is one for every event.
extension NodeContext {
    /// Returns the request to handle `event` or, if that is nil, to list the node's fields.
    func request(for event: NodeEvent?) -> [UInt8] {
        var text: [UInt8] = []
        text.reserveCapacity(256)
        text += "[{".utf8
        for (index, setting) in settings.enumerated() {
            if index > 0 { text += ",".utf8 }
            text.append(json: setting.name)
            text += ":".utf8
            if setting.kind == .text {
                text.append(json: setting.value)
            } else {
                text += setting.value.utf8
            }
        }
        text += (isRepeated ? "},true,[" : "},false,[").utf8
        for number in [id.index, nodeCount, Int(now.microseconds), Int(seed >> 4), valueSize] {
            text.append(decimal: number)
            text += ",".utf8
        }
        text.append(list: neighbors.lazy.map(\.index))
        text += ",".utf8
        text.append(list: disconnected.lazy.map(\.index))
        appendValues(to: &text)
        text += "],[".utf8
        if let event { event.append(to: &text) } else { text.append(json: "fields") }
        text += "]]".utf8
        return text
    }

    /// Appends the number below which the node holds all values, the others as a hexadecimal mask,
    /// and `valueLimit`.
    private func appendValues(to text: inout [UInt8]) {
        let rest = heldWords.drop { $0 == .max }
        text += ",".utf8
        text.append(decimal: 64 * rest.startIndex)
        text += ",\"0".utf8
        for word in rest.reversed() {
            for shift in stride(from: 60, through: 0, by: -4) {
                let digit = UInt8(word >> shift & 15)
                text.append(digit + (digit < 10 ? 0x30 : 0x57))
            }
        }
        text += "\",".utf8
        text.append(decimal: valueLimit)
    }
}

extension NodeEvent {
    fileprivate func append(to text: inout [UInt8]) {
        switch self {
        case .start: text.append(json: "start")
        case .timer(let timer):
            text += "\"timer\",".utf8
            text.append(json: timer.name)
            text += ",\"\(timer.arguments)\"".utf8
        case .values(let new, let source):
            text += "\"values\",".utf8
            text.append(list: new.lazy.map(\.index))
            text += ",".utf8
            if let source { text.append(decimal: source.index) } else { text += "null".utf8 }
        case .message(let control, let values, let new, let source):
            text += "\"message\",".utf8
            text.append(list: new.lazy.map(\.index))
            text += ",\(source.index),".utf8
            text.append(json: control.verb)
            for list in [values.map(\.index), control.named.map(\.index), control.numbers] {
                text += ",".utf8
                text.append(list: list)
            }
        }
    }
}

extension [UInt8] {
    fileprivate mutating func append(list numbers: some Collection<Int>) {
        self += "[".utf8
        for number in numbers {
            append(decimal: number)
            self += ",".utf8
        }
        if !numbers.isEmpty { removeLast() }
        self += "]".utf8
    }
}
