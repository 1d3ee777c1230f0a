import JSON

extension HistoryOperation {
    /// Appends the latest entry of the operation as a line of Maelstrom's `history.edn`: its
    /// outcome or, if it is open, its request. `writeListed` appends the values of `listed`, if
    /// there are any, with spaces between them.
    package func writeEDNEntry(
        into bytes: inout [UInt8],
        writeReadValues writeListed: (any Sendable, inout [UInt8]) -> Void
    ) {
        let moment = end ?? begin
        let type =
            switch outcome {
            case .ok: "ok"
            case .failed: "fail"
            case .indeterminate: "info"
            case .open: "invoke"
            }
        bytes += "{:index \(moment.index), :time \(moment.nanoseconds), :type :\(type)".utf8
        bytes += ", :process \(process), :f :\(function), :value ".utf8
        if let compactReadValues {
            bytes.append(UInt8(ascii: "["))
            writeListed(compactReadValues, &bytes)
            bytes.append(UInt8(ascii: "]"))
        } else if case .array(let steps) = result, ["txn", "send", "poll"].contains(function) {
            bytes.appendList(steps) { $0.append(edn: $1, isNamed: true) }
        } else {
            bytes.append(edn: result)
        }
        if isFinal { bytes += ", :final? true".utf8 }
        if error != .null {
            bytes += ", :error ".utf8
            bytes.append(edn: error, isNamed: true)
        }
        bytes += "}\n".utf8
    }
}

extension [UInt8] {
    /// Appends a value as EDN. If `isNamed` is true, a leading string becomes a keyword, as in
    /// `[:r 7 nil]`.
    fileprivate mutating func append(edn value: JSONValue, isNamed: Bool = false) {
        switch value {
        case .string(let name) where isNamed: self += JSONValue.ednKeywordOrString(for: name).utf8
        case .number(let number): self += number.text.utf8
        case .null, .bool, .string: self += value.scalarEDN.utf8
        case .array(let elements):
            var isName = isNamed
            appendList(elements) { bytes, element in
                bytes.append(edn: element, isNamed: isName && element.string != nil)
                isName = false
            }
        case .object(let object):
            append(UInt8(ascii: "{"))
            for (index, member) in object.distinctMembers.enumerated() {
                if index > 0 { self += ", ".utf8 }
                self += JSONValue.ednKeywordOrString(for: member.key).utf8
                append(UInt8(ascii: " "))
                append(edn: member.value)
            }
            append(UInt8(ascii: "}"))
        }
    }

    fileprivate mutating func appendList(
        _ elements: [JSONValue], _ write: (inout [UInt8], JSONValue) -> Void
    ) {
        append(UInt8(ascii: "["))
        for (index, element) in elements.enumerated() {
            if index > 0 { append(UInt8(ascii: " ")) }
            write(&self, element)
        }
        append(UInt8(ascii: "]"))
    }
}
