import ArgumentParser
import Checkers
import Engine
import Formats
import Maelstrom
import Workloads

/// Writes and reads the settings of a test run as the *header*, the first line of the run's log
/// (see `docs/reference/traces.md`). Most members are named after options of `gossip-lab test`:
///
///     {"trace":1,"version":"0.10.0","engine":4,"nodes":["n0","n1","n2"],"command":["./node"],
///      "workload":"broadcast","challenge":"3b","availability":null,"clients":3,"scenario":{…}}
extension TestPlan {
    private static let validClientCounts = 1...10_000_000

    var json: JSONValue {
        let formatVersion: JSONValue = 1
        var members: [(String, JSONValue)] = [("trace", formatVersion)]
        members += Provenance.current.jsonMembers
        members += [
            ("nodes", .array(nodeNames.map { .string($0) })),
            ("command", .array(command.map { .string($0) })),
            ("workload", .string(workload.name)),
            ("challenge", challengeName.map { .string($0) } ?? .null),
            ("availability", availability.map { JSONValue($0) } ?? .null),
            ("clients", JSONValue(clientCount)),
        ]
        if workload.supportedOptions.contains(.consistencyModels) {
            let names = options.consistencyModels.map { JSONValue.string($0.name) }
            members.append(("consistency-models", .array(names)))
        }

        members += options.nonDefaultNumericOptions.map { ($0.name, JSONValue($0.value)) }
        if let topologyFormat { members.append(("topology-format", .string(topologyFormat))) }
        if isStressed { members.append(("stress", true)) }
        if isForgiving { members.append(("forgiving", true)) }
        if hasMonotonicSeqKV { members.append(("seq-kv", "correct")) }
        if valueKeys != workload.valueKeys {
            let keys = valueKeys.sorted().map { JSONValue.string($0) }
            members.append(("value-keys", .array(keys)))
        }

        if let typedArguments {
            members.append(("arguments", .array(typedArguments.words.map { .string($0) })))
        }

        // The engine draws the requests and the random faults from the scenario's seed.
        members.append(("scenario", scenario.json))
        return JSONValue(members: members)
    }

    /// Throws a `ValidationError` if the header is wrong.
    init(_ storedHeader: JSONValue) throws {
        let header = Migration.file(storedHeader)
        guard let workload = header.value(at: "workload")?.string.flatMap(Workloads.named) else {
            throw ValidationError("its workload is not one of \(Workloads.names)")
        }

        var scenario = try Scenario(header.value(at: "scenario") ?? .null)
        if let count = header.value(at: "clients")?.integer {
            guard Self.validClientCounts.contains(count) else {
                throw ValidationError("it has \(count) clients, not \(Self.validClientCounts)")
            }
            scenario.workload.clientCount = count
        }

        let names = header.stringElements(at: "nodes")
        guard names.count == scenario.nodeCount else {
            throw ValidationError("it names \(names.count) nodes, not \(scenario.nodeCount)")
        }

        // An old log may have no command. The program is then empty.
        let command = header.stringElements(at: "command")
        self.init(
            program: command.first ?? "", names: names, workload: workload, scenario: scenario)
        arguments = Array(command.dropFirst())
        readOptions(from: header)
    }

    /// Reads the members that a header may lack, such as `"challenge":"3b"` or `"stress":true`.
    private mutating func readOptions(from header: JSONValue) {
        let modelNames = header.stringElements(at: "consistency-models")
        let models = modelNames.compactMap { ConsistencyModel(named: $0) }
        if !models.isEmpty { options.consistencyModels = models }

        // Options such as `"key-count":3`. A number that is not positive leaves the default.
        for (option, keyPath) in WorkloadOptions.numericOptions {
            if let number = header.value(at: option.rawValue)?.integer, number > 0 {
                options[keyPath: keyPath] = number
            }
        }

        challengeName = header.value(at: "challenge")?.string
        if case .number(let share) = header.value(at: "availability") {
            availability = Double(share.text)
        }
        topologyFormat = header.value(at: "topology-format")?.string
        isStressed = header.value(at: "stress") == .bool(true)
        isForgiving = header.value(at: "forgiving") == .bool(true)
        hasMonotonicSeqKV = header.value(at: "seq-kv") == "correct"

        let keys = header.stringElements(at: "value-keys")
        if !keys.isEmpty { valueKeys = Set(keys) }

        let words = header.stringElements(at: "arguments")
        if !words.isEmpty { typedArguments = TestArguments(words) }
    }
}
