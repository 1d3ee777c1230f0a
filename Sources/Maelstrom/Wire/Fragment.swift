/// A piece of a line that is too long for its receiver, and whose message cannot be split into
/// smaller messages. It travels as the body of a packet:
///
///     {"type":"fragment","line":7,"index":0,"count":5,"text":"{\"src\":\"n1\",..."}
///
/// The receiver joins the texts in a `ReassemblyBuffer`. As in IP, the loss of one fragment is the
/// loss of the whole message.
struct Fragment: Hashable, Sendable {
    static let type: JSONValue = "fragment"

    /// The number of the line, which is unique for its sender.
    let line: Int
    /// The position among the `count` fragments of the line, from 0.
    let index: Int
    /// The number of fragments of the line.
    let count: Int
    /// This fragment's part of the line.
    let text: String

    /// Returns the fragments of a line of UTF-8, each with about `size` bytes. The default leaves
    /// room for escapes.
    static func all(
        of bytes: ArraySlice<UInt8>, line: Int, size: Int = Packet.lineLimit / 4
    ) -> [Fragment] {
        var texts: [String] = []
        var rest = bytes
        while !rest.isEmpty {
            // Cut after `size` bytes, or at the end of the character that contains that place.
            let end = rest.dropFirst(size).firstIndex { !UTF8.isContinuation($0) } ?? rest.endIndex
            texts.append(String(decoding: rest[..<end], as: UTF8.self))
            rest = rest[end...]
        }

        return texts.enumerated().map { index, text in
            Fragment(line: line, index: index, count: texts.count, text: text)
        }
    }

    /// The body of the packet that carries the fragment.
    var body: JSONValue {
        [
            "type": Self.type, "line": JSONValue(line), "index": JSONValue(index),
            "count": JSONValue(count), "text": .string(text),
        ]
    }
}

extension Fragment {
    /// Reads a fragment from the body of a packet.
    init(body: JSONObject) throws(RequestError) {
        guard let line = body["line"]?.integer, let index = body["index"]?.integer,
            let count = body["count"]?.integer, index >= 0, index < count,
            case .string(let text) = body["text"]
        else {
            throw .malformed(
                "fragment: text must be a string, and line, index and count whole numbers, "
                    + "with index from 0 to count - 1")
        }
        self.init(line: line, index: index, count: count, text: text)
    }
}

/// The fragments of one sender's unfinished lines. They may arrive in any order, twice, or never.
struct ReassemblyBuffer: Sendable {
    /// The number of unfinished lines that are kept. Older lines have probably lost a fragment.
    private static let capacity = 4

    /// The texts of each line by their indices. The line that has waited longest for its next
    /// fragment comes first.
    private var unfinished: [(line: Int, texts: [Int: String])] = []

    /// Adds a fragment. Returns its line if that is now complete.
    mutating func add(_ fragment: Fragment) -> [UInt8]? {
        // Take the line out of the list. If it stays unfinished, it returns as the newest.
        let place = unfinished.firstIndex { $0.line == fragment.line }
        var texts = place.map { unfinished.remove(at: $0).texts } ?? [:]
        texts[fragment.index] = fragment.text

        guard texts.count == fragment.count else {
            unfinished = unfinished.suffix(Self.capacity - 1) + [(fragment.line, texts)]
            return nil
        }
        return texts.sorted { $0.key < $1.key }.flatMap(\.value.utf8)
    }
}
