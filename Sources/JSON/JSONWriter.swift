extension JSONValue {
    /// Appends the value's text to `bytes`, on one line, without whitespace and with only the
    /// escapes that JSON requires: `{"type":"gossip","messages":[1,2]}`.
    package func write(into bytes: inout [UInt8]) {
        // Lend the array to the writer. While `bytes` is empty, the writer has the only reference
        // to the array, so appending does not trigger a copy (copy-on-write).
        var writer = JSONWriter(bytes: bytes)
        bytes = []
        writer.write(self)
        bytes = writer.bytes
    }

    /// The value's text with the members of each object sorted by key. Two values are equal exactly
    /// if their canonical texts are.
    package var canonicalText: [UInt8] {
        var writer = JSONWriter(bytes: [], sortsMembers: true)
        writer.write(self)
        return writer.bytes
    }

    /// The value's text on several lines, indented by two spaces per level, without a final line
    /// break. An array or object that is nested more than 16 levels deep stays on one line.
    package var prettyDescription: String {
        // Without the limit, the text of a deeply nested value would be mostly indentation.
        var writer = JSONWriter(bytes: [], indentedLevels: 16)
        writer.write(self)
        return String(decoding: writer.bytes, as: UTF8.self)
    }
}

extension JSONValue: CustomStringConvertible {
    /// The value's text on one line.
    package var description: String {
        var bytes: [UInt8] = []
        write(into: &bytes)
        return String(decoding: bytes, as: UTF8.self)
    }
}

/// Writes JSON as bytes, on one line or indented:
///
///     indentedLevels 0             indentedLevels 1
///
///     {"id":1,"values":[7,8]}      {
///                                    "id": 1,
///                                    "values": [7,8]
///                                  }
///
/// Like `JSONReader`, it does not recurse, and so needs little stack. A `depth` is the nesting
/// level of a container, which is 1 for the outermost container.
private struct JSONWriter {
    /// An array or an object whose closing bracket has not been written yet.
    private struct OpenContainer {
        enum Items {
            case elements([JSONValue])
            case members([JSONObject.Member])
        }

        let items: Items
        /// The index of the item at which writing resumes after a nested container.
        var nextIndex = 0
    }

    var bytes: [UInt8]
    /// The number of nesting levels whose items get a line each.
    var indentedLevels = 0
    var sortsMembers = false

    /// Writes a whole value. While a nested container is written, the containers around it wait in
    /// `parents`.
    mutating func write(_ value: JSONValue) {
        guard var container = begin(value) else { return }
        var parents: [OpenContainer] = []

        while true {
            if let child = writeItems(of: &container, depth: parents.count + 1) {
                parents.append(container)
                container = child
            } else if let parent = parents.popLast() {
                container = parent
            } else {
                return
            }
        }
    }

    /// Begins to write `value`. A scalar is written whole, and the result is nil. Of an array or an
    /// object, only the opening bracket is written, and the result is the open container.
    private mutating func begin(_ value: JSONValue) -> OpenContainer? {
        switch value {
        case .null: bytes.append(contentsOf: "null".utf8)
        case .bool(let bool): bytes.append(contentsOf: (bool ? "true" : "false").utf8)
        case .number(let number): bytes.append(contentsOf: number.text.utf8)
        case .string(let string): bytes.append(json: string)
        case .array(let elements):
            append("[")
            return OpenContainer(items: .elements(elements))
        case .object(let object):
            append("{")
            let members = sortsMembers ? object.sortedMembers : object.members
            return OpenContainer(items: .members(members))
        }
        return nil
    }

    /// Writes the remaining items of `container`. If an item is itself a container, it stops after
    /// that item's opening bracket, and returns the item. Otherwise it closes `container`, and
    /// returns nil.
    private mutating func writeItems(
        of container: inout OpenContainer, depth: Int
    ) -> OpenContainer? {
        switch container.items {
        case .elements(let elements):
            for index in container.nextIndex..<elements.count {
                writeSeparator(beforeItem: index, depth: depth)
                container.nextIndex = index + 1
                if let child = begin(elements[index]) { return child }
            }
            close(with: "]", isEmpty: elements.isEmpty, depth: depth)
        case .members(let members):
            for index in container.nextIndex..<members.count {
                writeSeparator(beforeItem: index, depth: depth)
                container.nextIndex = index + 1
                bytes.append(json: members[index].key)
                append(":")
                if isIndented(depth) { append(" ") }
                if let child = begin(members[index].value) { return child }
            }
            close(with: "}", isEmpty: members.isEmpty, depth: depth)
        }
        return nil
    }

    private mutating func writeSeparator(beforeItem index: Int, depth: Int) {
        if index > 0 { append(",") }
        if isIndented(depth) { breakLine(indentation: depth) }
    }

    /// Writes the closing bracket. In indented text it gets its own line, unless the container is
    /// empty.
    private mutating func close(with bracket: Unicode.Scalar, isEmpty: Bool, depth: Int) {
        if isIndented(depth), !isEmpty { breakLine(indentation: depth - 1) }
        append(bracket)
    }

    private func isIndented(_ depth: Int) -> Bool { depth <= indentedLevels }

    private mutating func breakLine(indentation: Int) {
        append("\n")
        bytes.append(contentsOf: repeatElement(UInt8(ascii: " "), count: 2 * indentation))
    }

    private mutating func append(_ character: Unicode.Scalar) {
        bytes.append(UInt8(ascii: character))
    }
}
