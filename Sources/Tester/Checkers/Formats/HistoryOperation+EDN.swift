import JSON

/// Operations as lines of Maelstrom's `history.edn`, which other checkers can read:
///
///     {:index 3, :time 8500000, :type :ok, :process 0, :f :write, :value [7 3]}
extension HistoryOperation {
    /// Appends the line for the operation's completion or, if it has not ended, for its invocation.
    ///
    /// For a read with `compactReadValues`, `writeReadValues` must append them, with spaces between
    /// them.
    package func writeEDNEntry(
        into bytes: inout [UInt8], writeReadValues: (any Sendable, inout [UInt8]) -> Void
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
            writeReadValues(compactReadValues, &bytes)
            bytes.append(UInt8(ascii: "]"))
        } else if case .array(let steps) = result, ["txn", "send", "poll"].contains(function) {
            // The value of a transaction, or of a send or poll on a Kafka-style log, is a list of
            // steps. Each step begins with a keyword: `[[:r 7 nil] [:w 7 4]]`.
            bytes.appendList(steps) { bytes, _, step in
                bytes.append(edn: step, startsWithName: true)
            }
        } else {
            bytes.append(edn: result)
        }

        if isFinal { bytes += ", :final? true".utf8 }
        if error != .null {
            bytes += ", :error ".utf8
            bytes.append(edn: error, startsWithName: true)
        }
        bytes += "}\n".utf8
    }
}

extension [UInt8] {
    /// Appends a value as EDN. If `startsWithName` is true, a string that stands alone or first
    /// in a list becomes a keyword, as in `:net-timeout` and `[:r 7 nil]`.
    fileprivate mutating func append(edn value: JSONValue, startsWithName: Bool = false) {
        switch value {
        case .string(let name) where startsWithName:
            self += JSONValue.ednKeywordOrString(for: name).utf8
        case .number(let number):
            // A number keeps its JSON text, which needs no conversion.
            self += number.text.utf8
        case .null, .bool, .string:
            self += value.scalarEDN.utf8
        case .array(let elements):
            appendList(elements) { bytes, index, element in
                let isName = startsWithName && index == 0 && element.string != nil
                bytes.append(edn: element, startsWithName: isName)
            }
        case .object(let object):
            appendMap(object)
        }
    }

    /// Appends a map such as `{:code 20, :text "no such key"}`. Of a repeated key, only the last
    /// occurrence is written.
    private mutating func appendMap(_ object: JSONObject) {
        append(UInt8(ascii: "{"))
        for (index, member) in object.distinctMembers.enumerated() {
            if index > 0 { self += ", ".utf8 }
            self += JSONValue.ednKeywordOrString(for: member.key).utf8
            append(UInt8(ascii: " "))
            append(edn: member.value)
        }
        append(UInt8(ascii: "}"))
    }

    /// Appends a list such as `[7 3]`. `write` gets the bytes, an index and the element at that
    /// index, and must append the element.
    fileprivate mutating func appendList(
        _ elements: [JSONValue], _ write: (inout [UInt8], Int, JSONValue) -> Void
    ) {
        append(UInt8(ascii: "["))
        for (index, element) in elements.enumerated() {
            if index > 0 { append(UInt8(ascii: " ")) }
            write(&self, index, element)
        }
        append(UInt8(ascii: "]"))
    }
}
