package import JSON

/// The messages in the reply to a poll of the workload `kafka`: for each key, a list of
/// `[offset, message]` pairs.
///
/// A poll may have thousands of messages. Only the highest offset of each key is kept.
package struct PolledMessages: Sendable {
    /// The highest offset of each key that has messages.
    package private(set) var highestOffsets: [String: Int] = [:]

    /// Parses the field `msgs` of a reply; nil if it is malformed. A null list counts as empty.
    ///
    ///     {"7": [[12, 3], [13, 8]], "9": null}
    package init?(_ value: JSONValue) {
        guard case .object(let listsByKey) = value else { return nil }
        for list in listsByKey.members {
            if case .null = list.value { continue }
            guard case .array(let messages) = list.value else { return nil }

            var highest: Int?
            for message in messages {
                guard case .array(let pair) = message, pair.count == 2,
                    case .number(let number) = pair[0], number.isWhole
                else { return nil }
                // An offset that is too large for an `Int` is well formed, but is not kept.
                if let offset = number.integer { highest = max(highest ?? offset, offset) }
            }
            highestOffsets[list.key] = highest
        }
    }
}
