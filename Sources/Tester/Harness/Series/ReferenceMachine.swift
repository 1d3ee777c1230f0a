import Checkers
import Engine
import Maelstrom
import Workloads

extension TestPlan {
    /// The number of requests above which a run has enough of them to be judged, with any seed.
    private static let ampleRequestCount = 500.0

    /// The reason why even correct nodes do not pass this run; nil if they do.
    package var reasonWhyCorrectNodesFail: String? {
        guard scenario.requestCount <= Self.ampleRequestCount, let record = referenceRecord,
            record.exitStatus != 0
        else { return nil }
        return record.failure ?? record.verdict.reason
    }

    /// The record of this run with correct nodes in place of the program; nil if it cannot start.
    var referenceRecord: TestRecord? {
        // Nothing is logged, and no file can exist below this path.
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
    private struct Program {
        var input: [PrintedMessage] = []
        var output: [UInt8] = []
        var isPaused = false
        var end: Termination?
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
        for index in readers where !programs[index].isPaused && programs[index].end == nil {
            for request in programs[index].input {
                programs[index].output += PrintedMessage.line(
                    number: 0, from: request.destination, to: request.source,
                    body: model.reply(to: request.body).bytes)
            }
            programs[index].input = []
        }
        let printing = readers.filter { !programs[$0].output.isEmpty }
        time = time + (printing.isEmpty ? max(limit, .microseconds(1)) : Self.responseTime)
        return printing
    }

    func read(from nodeIndex: Int, into buffer: inout [UInt8]) -> Int? {
        let count = min(buffer.count, programs[nodeIndex].output.count)
        buffer.replaceSubrange(..<count, with: programs[nodeIndex].output[..<count])
        programs[nodeIndex].output.removeFirst(count)
        return count > 0 ? count : nil
    }

    func send(_ signal: ProgramSignal, to nodeIndex: Int) {
        if signal == .kill { programs[nodeIndex].end = .killed(signal: 9) }
        programs[nodeIndex].isPaused = signal == .pause
    }

    func reap(at nodeIndex: Int, waits: Bool) -> Termination? { programs[nodeIndex].end }
    func hasUnreadInput(_ nodeIndex: Int) -> Bool { !programs[nodeIndex].input.isEmpty }
    func starvedCPUWait(of nodeIndex: Int) -> TimeSpan { .zero }
    func takeStacks(of nodeIndices: [Int]) -> [Int: StackDump] { [:] }
}

/// A sequential implementation of every workload.
private struct SequentialModel {
    let workload: any MaelstromWorkload
    /// The sum of a counter, or the latest identifier.
    var number = 0
    var elements: [JSONValue] = []
    /// The register, list or log of each key.
    var values: [JSONValue: JSONValue] = [:]

    /// Executes a request, and returns the body of the reply.
    mutating func reply(to request: JSONObject) -> JSONObject {
        var reply: JSONObject = ["in_reply_to": request["msg_id"] ?? .null]
        if let code = errorCode(for: request) {
            (reply["type"], reply["code"]) = ("error", JSONValue(code))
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
        guard let value = values[key] else { return 20 }
        return request.type == "cas" && value != request["from"] ? 22 : nil
    }

    /// Executes a request, and returns the value of its reply's field; null if it has none.
    private mutating func execute(_ request: JSONObject) -> JSONValue {
        let field = { (name: String) in request[name] ?? .null }
        switch (workload.kind, request.type) {
        case (_, "echo"): return field("echo")
        case (_, "generate"):
            number += 1
            return JSONValue(number)
        case (.set, "read"): return .array(elements)
        case (.set, "broadcast"), (.set, "add"): elements.append(workload.historyValue(of: request))
        case (.counter, "read"): return JSONValue(number)
        case (.counter, "add"): number += field("delta").integer ?? 0
        case (_, "send"):
            let offset = JSONValue(values[field("key")]?.arrayOrEmpty.count ?? 0)
            append([offset, field("msg")], to: field("key"))
            return offset
        case (_, "poll"):
            return JSONValue(
                members: (field("offsets").object?.members ?? []).map { member in
                    let log = values[.string(member.key)]?.arrayOrEmpty ?? []
                    return (member.key, .array(Array(log.dropFirst(member.value.integer ?? 0))))
                })
        case (_, "list_committed_offsets"): return .object(JSONObject())
        case (_, "read"): return values[field("key")] ?? .null
        case (_, "write"): values[field("key")] = field("value")
        case (_, "cas"): values[field("key")] = field("to")
        case (_, "txn"):
            return .array(field("txn").arrayOrEmpty.map { execute(step: $0.arrayOrEmpty) })
        default: break
        }
        return .null
    }

    /// Executes a step of a transaction, and returns it as in the reply.
    private mutating func execute(step: [JSONValue]) -> JSONValue {
        switch step[0] {
        case "r": return [step[0], step[1], values[step[1]] ?? .null]
        case "append": append(step[2], to: step[1])
        default: values[step[1]] = step[2]
        }
        return .array(step)
    }

    private mutating func append(_ element: JSONValue, to key: JSONValue) {
        values[key] = .array((values[key]?.arrayOrEmpty ?? []) + [element])
    }
}
