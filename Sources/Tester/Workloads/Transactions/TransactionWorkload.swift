package import Checkers
package import Engine
package import Maelstrom

/// Clients read and write registers or lists in transactions.
///
/// A transaction is a list of *steps*, each with a name, a key and a value. The reply repeats the
/// steps, with the values of the reads filled in:
///
///     [["r", 7, null], ["w", 7, 4]]   →   [["r", 7, 3], ["w", 7, 4]]
package struct TransactionWorkload: MaelstromWorkload {
    package let name: String
    package let replyFieldsByType: [String: [ReplyField]] = ["txn": [("txn", .steps)]]
    package let transactionStepNames: Set<String>
    /// This kind covers lists as well as registers.
    package let kind = WorkloadKind.register
    /// The errors that correct nodes also return: 14 (`abort`) and 30 (`txn-conflict`).
    package let expectedErrorCodes: Set = [14, 30]
    private let dataType: TransactionChecker.Values

    /// Both workloads take the options of `maelstrom test`. For registers, the user may also state
    /// how the writes to a key are ordered, and the value before the first write.
    package var supportedOptions: Set<WorkloadOption> {
        let common = Set(WorkloadOption.testOptions)
        return dataType == .registers ? common.union([.keyOrder, .initialValue]) : common
    }

    package static let registers = TransactionWorkload(
        name: "txn-rw-register", transactionStepNames: ["r", "w", "read", "write"],
        dataType: .registers)

    package static let lists = TransactionWorkload(
        name: "txn-list-append", transactionStepNames: ["r", "append"], dataType: .lists)

    package func makeClients(_ setup: WorkloadSetup) -> any WorkloadClients {
        TransactionClients(setup, dataType)
    }

    package func makeChecker(_ options: WorkloadOptions) -> any HistoryChecker {
        // The other case, "any initial value", is not among the `supportedOptions`.
        let initialValue: JSONValue =
            if case .known(let value) = options.initialValue { value } else { .null }
        return TransactionChecker(
            dataType, models: options.consistencyModels, initialValue: initialValue,
            order: options.keyOrder)
    }

    /// Returns the steps of a transaction as the dashboard shows them under their keys:
    /// `["r", 7, 3]` becomes `r3`, and `["append", 7, 4]` becomes `+4`. Skips malformed steps.
    package func keyedAnswer(_ value: JSONValue, to function: String) -> KeyedAnswer? {
        var steps: [KeyStep] = []
        for case .array(let parts) in value.arrayOrEmpty where parts.count == 3 {
            guard let name = parts[0].string, let key = parts[1].integer else { continue }
            let symbol = name == "append" ? "+" : name
            steps.append(KeyStep(key: key, text: symbol + parts[2].briefText, isWrite: name != "r"))
        }
        return .steps(steps)
    }

    // MARK: Checking a reply

    /// Returns the first of these mistakes that the reply has:
    ///
    /// 1. It has more or fewer steps than the request.
    /// 2. It has the same steps in another order.
    /// 3. A step has another name, another key, or another written value.
    package func mismatch(between reply: JSONObject, and request: JSONObject) -> ReplyMistake? {
        guard let requested = request["txn"]?.arrayOrEmpty,
            let answered = reply["txn"]?.arrayOrEmpty
        else { return nil }

        if requested.count != answered.count {
            return ReplyMistake(
                "answered a transaction with \(answered.count) of its \(requested.count) "
                    + "operations: \(Self.contrast(answered, with: requested))",
                advice:
                    "Answer with all operations in their order, writes as well, and put the values "
                    + "into the reads.")
        }

        let requestedTexts = requested.map(Self.textWithoutReadValue)
        let answeredTexts = answered.map(Self.textWithoutReadValue)
        if requestedTexts != answeredTexts, requestedTexts.sorted() == answeredTexts.sorted() {
            return ReplyMistake(
                "answered a transaction in the wrong order: "
                    + Self.contrast(answered, with: requested),
                advice: "Execute the operations in order, and return them in that order.")
        }

        for (requestedStep, answeredStep) in zip(requested, answered) {
            let mistake = Self.change(
                from: requestedStep.arrayOrEmpty, to: answeredStep.arrayOrEmpty)
            if let mistake { return mistake }
        }
        return nil
    }

    /// Returns a step as text that is the same in a request and in its correct reply. For that, a
    /// read loses its value: `["r", 7, null]` and `["r", 7, 3]` have the same text.
    private static func textWithoutReadValue(of step: JSONValue) -> String {
        let parts = step.arrayOrEmpty
        return parts.first == "r" ? "\(parts.prefix(2))" : "\(step)"
    }

    /// Returns a mistake if the reply changed anything in a step but the value of a read.
    private static func change(
        from requested: [JSONValue], to answered: [JSONValue]
    ) -> ReplyMistake? {
        guard requested.count == 3, answered.count == 3 else { return nil }
        let isSameName = requested[0] == answered[0]
        let isSameKey = requested[1] == answered[1]
        let isRead = requested[0] == "r"
        if isSameName, isSameKey, isRead || requested[2] == answered[2] { return nil }

        // The key 7 and the key "7" differ, but have the same `plainText`.
        let hasKeyChangedType =
            isSameName && !isSameKey && requested[1].plainText == answered[1].plainText
        let hint = hasKeyChangedType ? ": the key became a string" : ""
        return ReplyMistake(
            "answered a transaction with \(contrast(answered, with: requested))\(hint)",
            advice: "Return keys and written values unchanged: a number must stay a number.")
    }

    /// Returns a text such as `["w","7",4] for ["w",7,4]`.
    private static func contrast(_ answered: [JSONValue], with requested: [JSONValue]) -> String {
        "\(JSONValue.array(answered)) for \(JSONValue.array(requested))"
    }
}

private struct TransactionClients: WorkloadClients {
    let keepsClientNames = true
    private let writeName: JSONValue
    private let maxStepCount: Int
    private var keys: KeyPool
    private var random: RandomStream

    init(_ setup: WorkloadSetup, _ dataType: TransactionChecker.Values) {
        writeName = dataType == .registers ? "w" : "append"
        maxStepCount = setup.options.maxTransactionLength
        keys = KeyPool(setup.options)
        random = setup.random
    }

    mutating func begin(_ turn: ClientTurn) -> OperationStart {
        let stepCount = 1 + random.integer(below: maxStepCount)
        let steps = (0..<stepCount).map { _ in drawStep() }
        return ClientRequest("txn", [("txn", .array(steps))]).invocation
    }

    private mutating func drawStep() -> JSONValue {
        let slot = keys.drawSlot(&random)
        let key = JSONValue(keys[slot])

        let isRead = random.coin()
        if isRead { return ["r", key, .null] }
        return [writeName, key, JSONValue(keys.takeNextValue(at: slot))]
    }
}
