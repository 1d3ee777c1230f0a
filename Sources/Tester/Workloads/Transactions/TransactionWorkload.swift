package import Checkers
package import Engine
package import Maelstrom

/// Clients read and write registers or lists in transactions.
package struct TransactionWorkload: MaelstromWorkload {
    package let name: String
    package let replyFieldsByType: [String: [ReplyField]] = ["txn": [("txn", .steps)]]
    package let transactionStepNames: Set<String>
    package let kind = WorkloadKind.register
    /// The transaction was aborted, with or without a conflict.
    package let expectedErrorCodes: Set = [14, 30]
    private let values: TransactionChecker.Values

    package var supportedOptions: Set<WorkloadOption> {
        Set(WorkloadOption.testOptions + (values == .registers ? [.keyOrder, .initialValue] : []))
    }

    /// Each key has a register.
    package static let registers = TransactionWorkload(
        name: "txn-rw-register", transactionStepNames: ["r", "w", "read", "write"],
        values: .registers)

    /// Each key has a list, to which clients append.
    package static let lists = TransactionWorkload(
        name: "txn-list-append", transactionStepNames: ["r", "append"], values: .lists)

    package func makeClients(_ setup: WorkloadSetup) -> any WorkloadClients {
        TransactionClients(setup, values)
    }

    package func makeChecker(_ options: WorkloadOptions) -> any HistoryChecker {
        let initialValue: JSONValue =
            if case .known(let value) = options.initialValue { value } else { .null }
        return TransactionChecker(
            values, models: options.consistencyModels, initialValue: initialValue,
            order: options.keyOrder)
    }

    package func mismatch(between reply: JSONObject, and request: JSONObject) -> ReplyMistake? {
        guard let wanted = request["txn"]?.arrayOrEmpty, let found = reply["txn"]?.arrayOrEmpty
        else { return nil }
        if wanted.count != found.count {
            return ReplyMistake(
                "answered a transaction with \(found.count) of its \(wanted.count) operations: "
                    + "\(JSONValue.array(found)) for \(JSONValue.array(wanted))",
                advice:
                    "Answer with all operations in their order, writes as well, and put the values "
                    + "into the reads.")
        }
        // The steps without the values of reads.
        let steps = { (list: [JSONValue]) in
            list.map { $0.arrayOrEmpty.first == "r" ? "\($0.arrayOrEmpty.prefix(2))" : "\($0)" }
        }
        if steps(wanted) != steps(found), steps(wanted).sorted() == steps(found).sorted() {
            return ReplyMistake(
                "answered a transaction in the wrong order: \(JSONValue.array(found)) for "
                    + "\(JSONValue.array(wanted))",
                advice: "Execute the operations in order, and return them in that order.")
        }
        for (wanted, found) in zip(wanted, found) {
            let (wanted, found) = (wanted.arrayOrEmpty, found.arrayOrEmpty)
            guard wanted.count == 3, found.count == 3 else { continue }
            let isRead = wanted[0] == "r"
            if wanted[0] == found[0], wanted[1] == found[1], isRead || wanted[2] == found[2] {
                continue
            }
            let isText = wanted[0] == found[0] && wanted[1].plainText == found[1].plainText
            return ReplyMistake(
                "answered a transaction with \(JSONValue.array(found)) for "
                    + "\(JSONValue.array(wanted))"
                    + (isText && wanted[1] != found[1] ? ": the key became a string" : ""),
                advice: "Return keys and written values unchanged: a number must stay a number.")
        }
        return nil
    }

    package func keyedAnswer(_ value: JSONValue, to function: String) -> KeyedAnswer? {
        let steps = value.arrayOrEmpty.map(\.arrayOrEmpty).compactMap { parts -> KeyStep? in
            guard parts.count == 3, let name = parts[0].string, let key = parts[1].integer else {
                return nil
            }
            let text = (name == "append" ? "+" : name) + parts[2].briefText
            return KeyStep(key: key, text: text, isWrite: name != "r")
        }
        return .steps(steps)
    }
}

/// Clients that send transactions of random reads and writes.
private struct TransactionClients: WorkloadClients {
    let keepsClientNames = true
    /// The name of a write.
    private let write: JSONValue
    private let longest: Int
    private var keys: KeyPool
    private var random: RandomStream

    init(_ setup: WorkloadSetup, _ values: TransactionChecker.Values) {
        write = values == .registers ? "w" : "append"
        longest = setup.options.maxTransactionLength
        keys = KeyPool(setup.options)
        random = setup.random
    }

    mutating func begin(_ turn: ClientTurn) -> Invocation {
        let steps = (0...random.integer(below: longest)).map { _ -> JSONValue in
            let slot = keys.drawSlot(&random)
            let key = JSONValue(keys[slot])
            return random.coin()
                ? ["r", key, nil] : [write, key, JSONValue(keys.takeNextValue(at: slot))]
        }
        return ClientRequest("txn", [("txn", .array(steps))]).invocation
    }
}
