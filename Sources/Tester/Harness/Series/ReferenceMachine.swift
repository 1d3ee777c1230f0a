import Checkers
import Engine
import Maelstrom
import Workloads

/// Reference runs: a test with correct, built-in nodes in place of the user's program.
///
/// They show whether a test can be passed at all. Shrinking, for example, must not arrive at a run
/// so short that every program fails it.
extension TestPlan {
    /// The number of requests above which a run has enough of them to be judged, with any seed.
    private static let ampleRequestCount = 500.0

    /// The reason why even correct nodes do not pass this run; nil if they do.
    package var reasonWhyCorrectNodesFail: String? {
        guard scenario.requestCount <= Self.ampleRequestCount else { return nil }
        guard let record = referenceRecord, record.exitStatus != 0 else { return nil }
        return record.failure ?? record.verdict.reason
    }

    /// The record of this run with correct nodes in place of the program; nil if it cannot start.
    var referenceRecord: TestRecord? {
        // These nodes write no logs. No file exists below `/dev/null`, so none is read by mistake.
        guard
            let nodes = try? ProcessRun(self, on: ReferenceMachine(self), errorFolder: "/dev/null")
        else { return nil }

        var record = TestRecord(self)
        while nodes.state.isActive {
            nodes.runTurn(atMost: .milliseconds(200))
            for case .event(let entry, _, let message) in nodes.takeUpdates() {
                _ = record.record(entry, message)
            }
        }

        if case .abandoned(let reason) = nodes.state { record.failure = reason }
        record.finalizeVerdict()
        return record
    }
}

extension Scenario {
    /// The expected number of requests before the final reads.
    var requestCount: Double { workload.rate * (workload.timeLimit ?? .zero).inSeconds }
}

/// A machine whose nodes are correct by construction: they share their data, and reply at once.
///
/// It starts no process. A run that these nodes do not pass has too few requests to be judged, such
/// as a broadcast run without a broadcast, or a run in which no `cas` expects the right value.
private final class ReferenceMachine: Machine {
    /// The stand-in for a node's process.
    private struct Program {
        /// The requests that it has not executed yet.
        var input: [PrintedMessage] = []
        /// The replies that have not been read yet, as lines of text.
        var output: [UInt8] = []
        var isPaused = false
        var termination: Termination?

        var isRunning: Bool { !isPaused && termination == nil }
    }

    /// The time from a request to its reply.
    private static let responseTime = TimeSpan.microseconds(100)

    private(set) var time = Instant.zero
    private var programs: [Program]
    private var model: SequentialModel

    init(_ plan: TestPlan) {
        programs = plan.nodeNames.map { _ in Program() }
        model = SequentialModel(workload: plan.workload)
    }

    func start(_ command: [String], at nodeIndex: Int, errorPath: String) {
        programs[nodeIndex] = Program()
    }

    func write(_ line: [UInt8], from start: Int, to nodeIndex: Int) -> Int? {
        if let message = try? PrintedMessage(parsing: line.dropLast()) {
            programs[nodeIndex].input.append(message)
        }
        return line.count - start
    }

    func wait(forOutputOf readers: [Int], writableAt writers: [Int], atMost limit: TimeSpan)
        -> [Int]
    {
        for index in readers where programs[index].isRunning { answerRequests(at: index) }

        let readersWithOutput = readers.filter { !programs[$0].output.isEmpty }
        let waitingTime =
            readersWithOutput.isEmpty ? max(limit, .microseconds(1)) : Self.responseTime
        time = time + waitingTime
        return readersWithOutput
    }

    private func answerRequests(at nodeIndex: Int) {
        for request in programs[nodeIndex].input {
            let reply = model.reply(to: request.body)
            programs[nodeIndex].output += PrintedMessage.line(
                number: 0, from: request.destination, to: request.source, body: reply.bytes)
        }
        programs[nodeIndex].input = []
    }

    func read(from nodeIndex: Int, into buffer: inout [UInt8]) -> Int? {
        let count = min(buffer.count, programs[nodeIndex].output.count)
        buffer.replaceSubrange(..<count, with: programs[nodeIndex].output[..<count])
        programs[nodeIndex].output.removeFirst(count)
        return count > 0 ? count : nil
    }

    func send(_ signal: ProgramSignal, to nodeIndex: Int) {
        let sigkill = 9
        if signal == .kill { programs[nodeIndex].termination = .killed(signal: sigkill) }
        programs[nodeIndex].isPaused = signal == .pause
    }

    func reap(at nodeIndex: Int, waits: Bool) -> Termination? { programs[nodeIndex].termination }
    func hasUnreadInput(_ nodeIndex: Int) -> Bool { !programs[nodeIndex].input.isEmpty }
    func starvedCPUWait(of nodeIndex: Int) -> TimeSpan { .zero }
    func takeStacks(of nodeIndices: [Int]) -> [Int: StackDump] { [:] }
}

/// A sequential implementation of every workload, with one copy of the data for all nodes.
///
/// For example, a counter at 3 answers `{"type": "read", "msg_id": 5}` with
/// `{"in_reply_to": 5, "type": "read_ok", "value": 3}`.
private struct SequentialModel {
    // Maelstrom's error codes.
    private static let keyDoesNotExist = 20
    private static let preconditionFailed = 22

    let workload: any MaelstromWorkload
    /// The sum of a counter, or the latest identifier.
    var number = 0
    /// The elements of a set.
    var elements: [JSONValue] = []
    /// The register, list or log of each key.
    var values: [JSONValue: JSONValue] = [:]

    /// Executes a request, and returns the body of the reply.
    mutating func reply(to request: JSONObject) -> JSONObject {
        var reply: JSONObject = ["in_reply_to": request["msg_id"] ?? .null]
        if let code = errorCode(for: request) {
            reply["type"] = "error"
            reply["code"] = JSONValue(code)
            return reply
        }

        reply["type"] = .string("\(request.type)_ok")
        let result = execute(request)
        if let field = workload.replyFieldsByType[request.type]?.first {
            reply[field.name] = result
        }
        return reply
    }

    /// Returns the error for a missing register, or for a `cas` that expects another value.
    private func errorCode(for request: JSONObject) -> Int? {
        guard ["read", "cas"].contains(request.type), let key = request["key"] else { return nil }
        guard let value = values[key] else { return Self.keyDoesNotExist }

        let expectsOtherValue = request.type == "cas" && value != request["from"]
        return expectsOtherValue ? Self.preconditionFailed : nil
    }

    /// Executes a request, and returns the value of its reply's field; null if it has none.
    private mutating func execute(_ request: JSONObject) -> JSONValue {
        func field(_ name: String) -> JSONValue { request[name] ?? .null }

        switch (workload.kind, request.type) {
        case (_, "echo"): return field("echo")
        case (_, "generate"):
            number += 1
            return JSONValue(number)

        // Sets and counters.
        case (.set, "read"): return .array(elements)
        case (.set, "broadcast"), (.set, "add"): elements.append(workload.historyValue(of: request))
        case (.counter, "read"): return JSONValue(number)
        case (.counter, "add"): number += field("delta").integer ?? 0

        // Logs, which are lists of `[offset, message]` pairs.
        case (_, "send"):
            let offset = JSONValue(list(at: field("key")).count)
            append([offset, field("msg")], to: field("key"))
            return offset
        case (_, "poll"): return messages(from: field("offsets"))
        case (_, "list_committed_offsets"): return .object(JSONObject())

        // Registers and transactions.
        case (_, "read"): return values[field("key")] ?? .null
        case (_, "write"): values[field("key")] = field("value")
        case (_, "cas"): values[field("key")] = field("to")
        case (_, "txn"):
            return .array(field("txn").arrayOrEmpty.map { execute(step: $0.arrayOrEmpty) })

        default: break
        }
        return .null
    }

    /// Returns the messages of each log in `offsets`, such as `{"9": 2}`, from its offset on.
    private func messages(from offsets: JSONValue) -> JSONValue {
        let requested = offsets.object?.members ?? []
        return JSONValue(
            members: requested.map { member in
                let log = list(at: .string(member.key))
                let firstOffset = member.value.integer ?? 0
                return (member.key, .array(Array(log.dropFirst(firstOffset))))
            })
    }

    /// Executes a step of a transaction, such as `["r", 7, null]` or `["append", 7, 3]`, and
    /// returns it as in the reply.
    private mutating func execute(step: [JSONValue]) -> JSONValue {
        let function = step[0]
        let key = step[1]
        switch function {
        case "r": return [function, key, values[key] ?? .null]
        case "append": append(step[2], to: key)
        default: values[key] = step[2]
        }
        return .array(step)
    }

    private func list(at key: JSONValue) -> [JSONValue] { values[key]?.arrayOrEmpty ?? [] }

    private mutating func append(_ element: JSONValue, to key: JSONValue) {
        values[key] = .array(list(at: key) + [element])
    }
}
