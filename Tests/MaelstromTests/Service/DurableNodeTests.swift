import Engine
import Maelstrom
import Testing

/// A node that keeps the values of its clients in a file across restarts.
struct DurableNodeTests {
    private static let start = #""type":"init","msg_id":1,"node_id":"n0","node_ids":["n0","n1"]"#

    /// A file of three values.
    private static let file = Array(
        """
        values of maelstrom-broadcast, format 1
        83dcefb7 1
        ec793d73 "J*"
        4550b7e2 {"a":[null]}

        """.utf8)
    private static let values: [JSONValue] = [1, "J*", ["a": [.null]]]

    /// Returns a restarted n0, and its reply to `init`.
    private func life(_ storage: InMemoryStorage) throws -> (
        driver: ServiceDriver, reply: JSONValue
    ) {
        var driver = ServiceDriver(storage: storage)
        let replies = try driver.body(Self.start)
        return (driver, try #require(replies.first)["body"])
    }

    /// Returns the values that a read shows. The first request may also make the node send some.
    private func read(_ driver: inout ServiceDriver) throws -> JSONValue {
        let lines = try driver.body(#""type":"read","msg_id":9"#)
        return try #require(lines.last { $0["body"]["type"] == "read_ok" })["body"]["messages"]
    }

    private func gossip(in lines: [JSONValue]) -> [JSONValue] {
        lines.filter { $0["body"]["type"] == "gossip" }.map { $0["body"]["messages"] }
    }

    // MARK: Values

    @Test func `the values of clients are in the file, each once, and outlive the node`() throws {
        let storage = InMemoryStorage()
        var (driver, _) = try life(storage)
        for text in ["1", #""J*""#, #"{"a":[null]}"#, "1"] {
            let lines = try driver.body(#""type":"broadcast","msg_id":2,"message":\#(text)"#)
            #expect(lines.last?["body"]["type"] == "broadcast_ok")
        }
        #expect(storage.now.file == Self.file)
        var (next, reply) = try life(storage)
        #expect(reply["type"] == "init_ok")
        #expect(try read(&next) == .array(Self.values))
        #expect(next.diagnostics == [])
    }

    @Test func `values of other nodes are not stored`() throws {
        let storage = InMemoryStorage()
        var (driver, _) = try life(storage)
        _ = try driver.body(#""type":"gossip","messages":[1,2]"#, from: "n1")
        #expect(storage.now.file == [])
        _ = try driver.body(#""type":"broadcast","message":2"#)
        var (next, _) = try life(storage)
        #expect(try read(&next) == [2])
    }

    @Test func `a restarted node with values begins after two seconds by itself`() throws {
        var (driver, _) = try life(InMemoryStorage(file: Self.file))
        #expect(try driver.wait(until: Instant(microseconds: 1_999_999)) == [])
        let sent = try driver.wait(until: Instant(microseconds: 2_000_000))
        #expect(gossip(in: sent) == Self.values.map { [$0] })
        #expect(driver.service.nextDeadline == nil)
    }

    @Test func `it sends them once, whatever makes it begin`() throws {
        var (driver, _) = try life(InMemoryStorage(file: Self.file))
        let lines = try driver.body(#""type":"read","msg_id":2"#)
        #expect(gossip(in: lines) == Self.values.map { [$0] })
        #expect(try driver.wait(until: Instant(microseconds: 3_000_000)) == [])
    }

    @Test func `a node without values waits for the first request`() throws {
        let (driver, _) = try life(InMemoryStorage())
        #expect(driver.service.nextDeadline == nil)
    }

    // MARK: Sequence numbers

    /// Restarts a node with version vectors, and then gives it `value`. Returns the numbers of the
    /// message for each stored value.
    private func restart(_ storage: InMemoryStorage, writing value: Int) throws -> [JSONValue] {
        let direct = BroadcastProtocol.direct(
            antiEntropy: .versionVectors(every: .seconds(1), fanout: 1))
        var driver = ServiceDriver(
            settings: NodeSettings(broadcastProtocol: direct, seed: 1), storage: storage)
        driver.now = .zero + .seconds(Int64(value))
        _ = try driver.body(Self.start)

        let lines = try driver.body(#""type":"broadcast","message":\#(value)"#)
        return lines.dropLast().map { $0["body"]["numbers"] }
    }

    @Test(arguments: [0, 1])
    func `stored values keep their sequence numbers across restarts`(lostBytes: Int) throws {
        let storage = InMemoryStorage(file: Self.file.dropLast(lostBytes))
        let lives = try (10..<14).map { try restart(storage, writing: $0) }

        #expect(lives.map { Set($0).count } == [3, 4, 5, 6])
        #expect(lives.allSatisfy { lives[3].starts(with: $0) })
    }

    @Test func `after a backup is restored, no number stands for another value`() throws {
        let numbers = try (100..<400).map { value in
            let storage = InMemoryStorage(file: Self.file)
            _ = try restart(storage, writing: value)
            return try restart(storage, writing: 1_000).last
        }
        #expect(Set(numbers).count == numbers.count)
    }

    // MARK: Failures

    @Test func `a value that cannot be written is refused, and nobody hears of it`() throws {
        let storage = InMemoryStorage()
        var (driver, _) = try life(storage)
        storage.now.writingFailure = "No space left on device"
        let lines = try driver.body(#""type":"broadcast","msg_id":2,"message":1"#)
        #expect(
            lines == [
                .packet(
                    to: "c1",
                    [
                        "type": "error", "in_reply_to": 2, "code": 11,
                        "text":
                            "broadcast: the value is not stored: 'data/n0' cannot be written: No space left on device",
                    ])
            ])
        #expect(try driver.body(#""type":"broadcast","message":1"#) == [])
        #expect(driver.diagnostics.count == 1, "nobody waits for a reply")
        #expect(try read(&driver) == [])
        storage.now.writingFailure = nil
        let later = try driver.body(#""type":"broadcast","msg_id":3,"message":1"#)
        #expect(later.map { $0["body"]["type"] } == ["gossip", "broadcast_ok"])
    }

    @Test func `one wait for the disk is enough for all lines that are written together`() throws {
        let storage = InMemoryStorage()
        var service = BroadcastService(
            settings: NodeSettings(seed: 1), output: RecordingOutput(), storage: storage)
        for members in [Self.start] + (0..<9).map({ #""type":"broadcast","message":\#($0)"# }) {
            let line = #"{"src":"c1","dest":"n0","body":{\#(members)}}"#
            service.receive(Array(line.utf8)[...], at: .zero)
        }
        #expect(storage.now.synchronizationCount == 0)
        try service.flush()
        #expect(storage.now.synchronizationCount == 1)
        #expect(storage.now.safeLength == storage.now.file.count)
        try service.flush()
        #expect(storage.now.synchronizationCount == 1)
    }

    @Test func `nothing is said of values that may not be on the disk`() throws {
        let storage = InMemoryStorage()
        var service = BroadcastService(
            settings: NodeSettings(seed: 1), output: RecordingOutput(), storage: storage)
        let line = #"{"src":"c1","dest":"n0","body":{\#(Self.start)}}"#
        service.receive(Array(line.utf8)[...], at: .zero)
        try service.flush()
        service.output = RecordingOutput()
        storage.now.synchronizingFailure = "Input/output error"
        let members = #""type":"broadcast","msg_id":2,"message":1"#
        let request = #"{"src":"c1","dest":"n0","body":{\#(members)}}"#
        service.receive(Array(request.utf8)[...], at: .zero)
        #expect(throws: (any Error).self) { try service.flush() }
        #expect((service.output as? RecordingOutput)?.bytes == [])
    }

    // MARK: Damage

    @Test func `a file that ends anywhere has all values whose text is whole`() throws {
        let lines = Self.file.split(separator: UInt8(ascii: "\n"))
        // The length up to the end of each line, without its line break.
        let ends = lines.indices.map { lines[...$0].map(\.count).reduce($0, +) }
        for length in 0...Self.file.count {
            let storage = InMemoryStorage(file: Array(Self.file[..<length]))
            var (driver, reply) = try life(storage)
            #expect(reply["type"] == "init_ok")
            let wholeCount = ends.count { $0 <= length }
            let isWhole = length == 0 || ends.contains { $0 == length || $0 + 1 == length }
            #expect(driver.diagnostics.count == (isWhole ? 0 : 1), "\(length) bytes")
            let held = Array(Self.values.prefix(max(0, wholeCount - 1)))
            #expect(try read(&driver) == .array(held))
            _ = try driver.body(#""type":"broadcast","message":"new""#)
            let newLine = try #require(storage.now.file.split(separator: UInt8(ascii: "\n")).last)
            #expect(
                storage.now.file
                    == Array(
                        (lines.prefix(max(1, wholeCount)) + [newLine]).joined(separator: "\n".utf8))
                    + "\n".utf8)
            var (next, _) = try life(storage)
            #expect(try read(&next) == .array(held + ["new"]))
        }
    }

    @Test(arguments: [
        ("line breaks of Windows", "F\r\n83dcefb7 1\r\n1ad5be0d 2\r\n"),
        ("the same without the last one", "F\r\n83dcefb7 1\r\n1ad5be0d 2"),
        ("a byte-order mark and blank lines", "\u{FEFF}F\n\n83dcefb7 1\n \n1ad5be0d 2\n\n \t"),
        ("two files joined", "F\n83dcefb7 1\nF\n83dcefb7 1\n1ad5be0d 2\n"),
        ("a file joined with a new one", "F\n83dcefb7 1\n1ad5be0d 2\nF"),
        ("zeros after a power failure", "F\n83dcefb7 1\n1ad5be0d 2\n\0\0\0\0"),
        ("zeros within a line", "F\n83dcefb7 1\n1ad5be0d 2\n6dd28e9b\0\0\0\0"),
    ])
    func `what editors, copies and power failures leave has all values`(
        state: String, text: String
    ) throws {
        let file = text.replacing(
            "F", with: "values of maelstrom-broadcast, format 1", maxReplacements: 2)
        let storage = InMemoryStorage(file: Array(file.utf8))
        var (driver, _) = try life(storage)
        #expect(try read(&driver) == [1, 2])
        _ = try driver.body(#""type":"broadcast","message":3"#)
        var (next, _) = try life(storage)
        #expect(try read(&next) == [1, 2, 3])
    }

    @Test func `a file of zeros is a new one`() throws {
        let storage = InMemoryStorage(file: Array(repeating: 0, count: 50))
        var (driver, _) = try life(storage)
        _ = try driver.body(#""type":"broadcast","message":1"#)
        var (next, _) = try life(storage)
        #expect(try read(&next) == [1])
        #expect(next.diagnostics == [])
    }

    @Test(arguments: [
        #"ec793d73 "K*""#, #"4550b7e2 {"a":[0]}"#, "a note", "83dcefb7\t1", "83dcefb7 1x",
    ])
    func `a last line that cannot be the start of one is an error`(line: String) throws {
        let file = Self.file + line.utf8
        let storage = InMemoryStorage(file: file)
        let (_, reply) = try life(storage)
        #expect("\(reply["text"])".contains("damaged in line 5"))
        #expect(storage.now.file == file)
    }

    @Test func `a file with any wrong bit is an error that names it, and stays as it is`() throws {
        for index in Self.file.indices {
            for bit in 0..<8 {
                var file = Self.file
                file[index] ^= 1 << bit
                let storage = InMemoryStorage(file: file)
                var (driver, reply) = try life(storage)
                let isInFirstLine = index < 40
                #expect(reply["code"] == 11, "bit \(bit) of byte \(index)")
                guard case .string(let text) = reply["text"] else { continue }
                #expect(text.hasPrefix("init: 'data/n0' "))
                #expect(text.contains(isInFirstLine ? "does not begin" : "damaged in line"))
                #expect(driver.diagnostics == ["not started: " + text.dropFirst(6)])
                let refused = try driver.body(#""type":"broadcast","msg_id":2,"message":5"#)
                #expect(refused.first?["body"]["code"] == 11)
                #expect(storage.now.file == file)
            }
        }
    }

    @Test func `a node whose file another one uses can be started later`() throws {
        let storage = InMemoryStorage(file: Self.file)
        storage.now.openingFailure = "a program is using it"
        var (driver, reply) = try life(storage)
        #expect(reply["text"] == "init: 'data/n0' cannot be used: a program is using it")
        #expect(driver.service.nextDeadline == nil)
        storage.now.openingFailure = nil
        #expect(try driver.body(Self.start).first?["body"]["type"] == "init_ok")
        #expect(try read(&driver) == .array(Self.values))
    }
}
