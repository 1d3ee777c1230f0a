/// A request to a Python process, in the format that `Kit/gossip_lab/_frames.py` describes.
struct Frame: Equatable {
    enum Kind: Int {
        case start, values, message, timer, stop, connect, batch, fields, echo, restore, release
    }

    /// The bytes of the two sizes with which each frame begins.
    static let headerSize = 16

    private var words: [Int] = []
    /// The bytes after the words.
    var tail: [UInt8] = []

    init(words: [Int], tail: [UInt8] = []) { (self.words, self.tail) = (words, tail) }

    init(_ kind: Kind, slot: Int) {
        words.reserveCapacity(24)
        append(kind.rawValue)
        append(slot)
    }

    mutating func append(_ word: Int) { words.append(word) }

    mutating func append(list: some Collection<Int>) {
        words.append(list.count)
        for word in list { words.append(word) }
    }

    /// Returns the request with events and connections, which has one reply.
    static func batch(_ frames: [Frame]) -> Frame {
        var batch = Frame(words: [Kind.batch.rawValue])
        batch.words.reserveCapacity(16 * frames.count)
        for frame in frames {
            batch.append(frame.tail.count)
            batch.append(list: frame.words)
            batch.tail += frame.tail
        }
        return batch
    }

    var bytes: [UInt8] {
        var bytes = [UInt8](repeating: 0, count: Self.headerSize + 8 * words.count)
        func write(_ word: Int, at start: Int) {
            var (rest, place) = (UInt(bitPattern: word), start)
            while rest != 0 {
                bytes[place] = UInt8(truncatingIfNeeded: rest)
                (rest, place) = (rest >> 8, place + 1)
            }
        }
        write(8 * words.count, at: 0)
        write(tail.count, at: 8)
        for index in words.indices { write(words[index], at: Self.headerSize + 8 * index) }
        return tail.isEmpty ? bytes : bytes + tail
    }
}

/// A reply of a Python process, which is read from front to back. Beyond its end, it has zeros.
struct Reply {
    private let bytes: [UInt8]
    private var nextWord = 0
    private var wordEnd = Frame.headerSize
    private var nextByte = 0

    /// Creates the reply in `bytes`; nil if they are only its beginning.
    init?(_ bytes: [UInt8]) {
        guard bytes.count >= Frame.headerSize else { return nil }
        self.bytes = bytes
        let (wordSize, tailSize) = (word(), word())
        guard bytes.indices.contains(wordSize), tailSize >= 0,
            bytes.count - Frame.headerSize - wordSize >= tailSize
        else { return nil }
        wordEnd += wordSize
        nextByte = wordEnd
    }

    var hasWords: Bool { nextWord + 8 <= wordEnd }

    var tail: ArraySlice<UInt8> { bytes[nextByte...] }

    mutating func word() -> Int {
        guard hasWords else { return 0 }
        var (word, place) = (0, nextWord + 8)
        while place > nextWord {
            place -= 1
            word = word << 8 | Int(bytes[place])
        }
        nextWord += 8
        return word
    }

    mutating func list<Element>(_ element: (inout Reply) -> Element) -> [Element] {
        (0..<min(max(0, word()), bytes.count)).map { _ in element(&self) }
    }

    mutating func data() -> ArraySlice<UInt8> {
        let size = max(0, word())
        let data = tail.prefix(size)
        nextByte += data.count
        return data
    }

    mutating func text() -> String { String(decoding: data(), as: UTF8.self) }
}
