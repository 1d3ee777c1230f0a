/// A piece of the text of an overlong line between two nodes.
///
/// A node refuses lines that are longer than `Packet.lineLimit`. If a message is too long and
/// cannot be split into smaller messages, the sender cuts the text of its line into fragments. Each
/// fragment travels as the body of a packet of its own:
///
///     {"type":"fragment","line":7,"index":0,"count":5,"text":"{\"src\":\"n1\",..."}
///
/// The receiver joins the texts in a `ReassemblyBuffer`. As in IP, the loss of one fragment is the
/// loss of the whole message.
struct Fragment: Hashable, Sendable {
    static let type: JSONValue = "fragment"

    /// The number that the sender has given the line. All fragments of the line share it, and the
    /// sender uses it for no other line.
    let lineNumber: Int
    /// The position among the `count` fragments of the line, from 0.
    let index: Int
    let count: Int
    let text: String

    /// Cuts `bytes`, the UTF-8 text of the line with the number `line`, into fragments of about
    /// `size` bytes.
    ///
    /// The default size is well below the line limit, because a fragment's text is sent as a JSON
    /// string, in which each quotation mark and backslash takes two bytes.
    static func all(
        of bytes: ArraySlice<UInt8>, line: Int, size: Int = Packet.lineLimit / 4
    ) -> [Fragment] {
        var texts: [String] = []
        var rest = bytes
        while !rest.isEmpty {
            // Cut after `size` bytes. If that is inside a character, cut after the character.
            let end = rest.dropFirst(size).firstIndex { !UTF8.isContinuation($0) } ?? rest.endIndex
            texts.append(String(decoding: rest[..<end], as: UTF8.self))
            rest = rest[end...]
        }

        return texts.enumerated().map { index, text in
            Fragment(lineNumber: line, index: index, count: texts.count, text: text)
        }
    }

    var body: JSONValue {
        [
            "type": Self.type, "line": JSONValue(lineNumber), "index": JSONValue(index),
            "count": JSONValue(count), "text": .string(text),
        ]
    }
}

extension Fragment {
    init(body: JSONObject) throws(RequestError) {
        guard let lineNumber = body["line"]?.integer, let index = body["index"]?.integer,
            let count = body["count"]?.integer, index >= 0, index < count,
            case .string(let text) = body["text"]
        else {
            throw .malformed(
                "fragment: text must be a string, and line, index and count whole numbers, "
                    + "with index from 0 to count - 1")
        }
        self.init(lineNumber: lineNumber, index: index, count: count, text: text)
    }
}

/// The fragments of one sender's unfinished lines. They may arrive in any order, twice, or never.
struct ReassemblyBuffer: Sendable {
    /// The most unfinished lines that are kept. When another line begins, the line that has waited
    /// longest is given up, since it has probably lost a fragment.
    private static let capacity = 4

    /// Each unfinished line's number, with the texts received so far, keyed by `Fragment.index`.
    /// The line that has waited longest for its next fragment comes first.
    private var unfinished: [(lineNumber: Int, texts: [Int: String])] = []

    /// Adds a fragment. Returns the text of its line if that is now complete.
    mutating func add(_ fragment: Fragment) -> [UInt8]? {
        var texts: [Int: String] = [:]
        if let position = unfinished.firstIndex(where: { $0.lineNumber == fragment.lineNumber }) {
            texts = unfinished.remove(at: position).texts
        }
        texts[fragment.index] = fragment.text

        guard texts.count == fragment.count else {
            // The line goes to the end of the list, since it has now waited least.
            unfinished.append((fragment.lineNumber, texts))
            if unfinished.count > Self.capacity { unfinished.removeFirst() }
            return nil
        }
        return texts.sorted { $0.key < $1.key }.flatMap(\.value.utf8)
    }
}
