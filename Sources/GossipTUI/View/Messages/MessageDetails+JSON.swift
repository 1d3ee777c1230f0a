import Charts
import Drawing
import Engine
import JSON
import Text

/// The last lines of a message's details: the message as JSON in the protocol of Maelstrom, the
/// test bench for distributed systems.
///
/// ```
/// {"src":"n1","dest":"n4","body":{"type":"gossip","messages":[1,2,3]}}
/// ```
extension MessageDetails {
    /// The most numbers that a list in the JSON shows; more fit on no screen.
    private static let maxListed = 500

    /// The message as one line; empty for a reply that never came, and for a real node's message
    /// whose body was not recorded.
    var json: String {
        guard record.fate != .timedOut else { return "" }

        // Clients have no names here, so a request has no "src", and a reply has no "dest".
        let addresses = [(key: "src", party: record.sender), (key: "dest", party: record.receiver)]
            .filter { $0.party != .clients }
            .map { key, party in "\"\(key)\":\(JSONValue.string(party.name(in: snapshot.names)))" }
        let start = "{\(addresses.joined(separator: ",")),\"body\":"

        if let body = record.body { return start + body.text + (body.isTruncated ? "…" : "}") }
        return hasRealNodes ? "" : start + simulatedBody + "}"
    }

    /// Returns `json` in at most `rows` lines, broken after commas where possible. The last line
    /// ends in an ellipsis if there is more.
    func jsonLines(columns: Int, rows: Int) -> [String] {
        // `visible` replaces the control characters that a real node may have written.
        var rest = json.terminalEscaped[...]
        var lines: [String] = []
        while !rest.isEmpty, lines.count < rows {
            var line = Self.prefix(of: rest, within: columns)
            let hasMore = line.endIndex < rest.endIndex
            let needsEllipsis = hasMore && lines.count == rows - 1

            // Make room for the ellipsis first, and then go back to the last comma.
            if needsEllipsis { line = line.dropLast() }
            if hasMore, let comma = line.lastIndex(of: ",") { line = line[...comma] }

            lines.append(line + (needsEllipsis ? "…" : ""))
            rest = rest[line.endIndex...]
        }
        return lines
    }

    /// Returns as many characters of `text` as fit. Some characters are two columns wide.
    private static func prefix(of text: Substring, within columns: Int) -> Substring {
        var width = 0
        return text.prefix { character in
            width += String(character).displayWidth
            return width <= columns
        }
    }

    /// A body that is made up from the message's content, since simulated nodes exchange no JSON.
    private var simulatedBody: String {
        // With a width of 0, the label of a client's message is only its type.
        let type = record.label(within: 0)
        switch record.kind {
        case .request:
            // {"type":"broadcast","message":3}
            let valueMember = record.content.values.first.map { #","message":\#($0)"# } ?? ""
            return #"{"type":"\#(type)"\#(valueMember)}"#
        case .reply(let operation, let failure):
            // {"type":"read_ok","messages":[…]}
            let isSuccessfulRead = operation.action == .read && failure == nil
            let listMember = isSuccessfulRead ? #","messages":[…]"# : ""
            return #"{"type":"\#(type)"\#(listMember)}"#
        case .message:
            // {"type":"gossip","messages":[1,2,3]}, with any further members of the content.
            let members = record.content.members.map { key, member -> String in
                let text =
                    switch member {
                    case .flag: "true"
                    case .text(let text): JSONValue.string(text).description
                    case .values(let values): Self.list(values.lazy.map(\.index))
                    case .list(let values): Self.list(values.map(\.index))
                    case .numbers(let numbers): Self.list(numbers)
                    }
                return ",\"\(key)\":\(text)"
            }
            let values = Self.list(record.content.values.lazy.map(\.index))
            return #"{"type":"gossip","messages":\#(values)\#(members.joined())}"#
        }
    }

    /// Returns `numbers` as a JSON array, cut short after `maxListed`.
    private static func list(_ numbers: some Sequence<Int>) -> String {
        // One number more than the limit lets `listed` see that the list is incomplete.
        let firstNumbers = Array(numbers.prefix(maxListed + 1))
        return "[\(firstNumbers.listed(atMost: maxListed, separator: ","))]"
    }
}
