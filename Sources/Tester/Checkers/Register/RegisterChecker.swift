package import JSON

/// The checker of the workload `lin-kv`: each key must be a linearizable register. It follows
/// Maelstrom, and its checker Knossos.
///
/// It explains the first key that fails: `a read of key 5 returned 1, a stale or future value`.
package struct RegisterChecker: HistoryChecker {
    /// The interned numbers of null, and of the initial value if it is not null.
    private static var nullValue: Int32 { 0 }
    private static var givenInitialValue: Int32 { 1 }

    private var keys = Interner()
    /// The history of each key, by its number in `keys`.
    private var histories: [RegisterHistory] = []
    private var values = Interner()

    private let initialValue: InitialValue

    package init(initialValue: InitialValue = .known(.null)) {
        self.initialValue = initialValue
        // These two come first, so that they get the numbers above.
        _ = values.intern(of: .null)
        if case .known(let value) = initialValue { _ = values.intern(of: value) }
    }

    /// Always returns nil, because replies are judged only together.
    @discardableResult
    package mutating func add(_ operation: HistoryOperation) -> ReplyMistake? {
        let (keyValue, argument) = operation.keyAndArgument
        let key = Int(keys.intern(of: keyValue))
        let isNewKey = key == histories.count
        if isNewKey { histories.append(RegisterHistory()) }

        let constraint = constraint(of: operation, argument: argument)
        histories[key].add(operation, constraint: constraint)
        return nil
    }

    /// Returns the operation in the form that `Linearization` judges; nil if it says nothing about
    /// the register, like a failed operation or a read without a reply.
    private mutating func constraint(
        of operation: HistoryOperation, argument: JSONValue
    ) -> RegisterOperation? {
        guard operation.outcome != .failed,
            let action = action(of: operation, argument: argument)
        else { return nil }

        let isOpen = operation.outcome != .ok
        if isOpen, case .read = action { return nil }
        return RegisterOperation(
            action: action, invocationIndex: operation.begin.index,
            completionIndex: isOpen ? nil : operation.end?.index)
    }

    private mutating func action(
        of operation: HistoryOperation, argument: JSONValue
    ) -> RegisterOperation.Action? {
        switch operation.function {
        case "read": return .read(values.intern(of: argument))
        case "write": return .write(values.intern(of: argument))
        case "cas" where argument.arrayOrEmpty.count == 2:
            let pair = argument.arrayOrEmpty
            return .cas(values.intern(of: pair[0]), values.intern(of: pair[1]))
        default: return nil
        }
    }

    package func keyHistory(ofKey key: String) -> [Evidence]? {
        guard let number = keys.number(ofText: key) else { return nil }
        return histories[Int(number)].inInvocationOrder.map(\.registerEvidence)
    }

    // MARK: The verdict

    package func findings() -> Findings {
        var results = JSONObject()
        var failedKeys: [JSONValue] = []
        // Only the first key that fails, and the first that cannot be checked, are explained.
        var anomaly: Anomaly?
        var obstacle: String?
        var keyWithStaleNull: JSONValue?
        for (key, history) in zip(keys.values, histories) {
            let validity: Validity
            switch Linearization.check(history.constraints, from: initialValues(of: history)) {
            case .possible:
                validity = .valid
                if keyWithStaleNull == nil, hasStaleNullRead(history) { keyWithStaleNull = key }
            case .impossible(let failedIndex):
                validity = .invalid
                failedKeys.append(key)
                if anomaly == nil { anomaly = self.anomaly(ofKey: key, history, at: failedIndex) }
            case .unknown(let reason):
                validity = .unknown
                if obstacle == nil { obstacle = "key \(key) could not be checked: \(reason)" }
            }
            results.append(key.plainText, ["valid?": validity.json])
        }
        anomaly?.count = failedKeys.count

        var findings = verdict(anomaly: anomaly, obstacle: obstacle)
        findings.results = ["results": .object(results), "failures": .array(failedKeys)]
        if let keyWithStaleNull { addStaleNullRead(ofKey: keyWithStaleNull, to: &findings) }
        return findings
    }

    /// A key that fails outweighs a key that could not be checked.
    private func verdict(anomaly: Anomaly?, obstacle: String?) -> Findings {
        if let anomaly { return Findings(.invalid, reason: anomaly.summary, anomalies: [anomaly]) }
        if let obstacle { return Findings(.unknown, reason: obstacle) }

        guard histories.count == 1 else {
            return Findings(.valid, reason: "all \(histories.count) keys are linearizable")
        }
        // A history of a single register needs no keys, and its key is then null.
        let onlyKey = keys.values[0]
        let subject = onlyKey == .null ? "the register" : "key \(onlyKey)"
        return Findings(.valid, reason: "\(subject) is linearizable")
    }

    // MARK: Reads of null

    /// Returns true if `history` passes only because Maelstrom accepts a read of null at any time.
    private func hasStaleNullRead(_ history: RegisterHistory) -> Bool {
        guard history.constraints.contains(where: \.readsNull) else { return false }

        // Under an unused number, null is a value like any other.
        let unusedValue = Int32(values.values.count)
        func strict(_ value: Int32) -> Int32 { value == Self.nullValue ? unusedValue : value }

        let constraints = history.constraints.map { $0.mappingValues(strict) }
        let starts = Set(initialValues(of: history).map(strict))
        if case .impossible = Linearization.check(constraints, from: starts) { return true }
        return false
    }

    /// Keeps Maelstrom's verdict, but takes back the claim that all keys are linearizable.
    private func addStaleNullRead(ofKey key: JSONValue, to findings: inout Findings) {
        let subject = key == .null ? "the register" : "key \(key)"
        if findings.validity == .valid {
            findings.reason = "Maelstrom accepts it, but \(subject) had a stale read of null"
        }
        findings.notes = [
            "Reads of null after a successful write pass in Maelstrom, such as those of "
                + "\(subject). A node must return the value."
        ]
        findings.defect = "a read returned null after a successful write"
    }

    // MARK: Initial values

    /// True if registers begin with null, as in Maelstrom.
    private var startsAsNull: Bool {
        if case .known(.null) = initialValue { true } else { false }
    }

    /// Returns the interned values with which a key may start.
    private func initialValues(of history: RegisterHistory) -> Set<Int32> {
        switch initialValue {
        case .known(.null): [Self.nullValue]
        case .known: [Self.givenInitialValue]
        case .any: Set(history.constraints.flatMap(\.values)).union([Self.nullValue])
        }
    }

    /// Advice if keys seem to have had values before any write. It names the value if they all had
    /// the same, and otherwise suggests `any`. Nil unless registers begin with null.
    package var initialValueAdvice: String? {
        guard startsAsNull else { return nil }

        var commonValue: JSONValue?
        for history in histories {
            guard let value = history.apparentInitialValue else { continue }
            if let commonValue, commonValue != value {
                return "If registers had values before, add '--initial-value any'."
            }
            commonValue = value
        }
        return commonValue.map { "If registers begin with \($0), add '--initial-value \($0)'." }
    }

    // MARK: Counterexamples

    private struct Explanation {
        let summary: String
        let advice: String
    }

    /// Returns the anomaly of a key whose constraint at `failedIndex` no order explains.
    private func anomaly(
        ofKey key: JSONValue, _ history: RegisterHistory, at failedIndex: Int
    ) -> Anomaly {
        let proof = Linearization.proof(
            of: history.constraints, from: initialValues(of: history), at: failedIndex)
        let evidence = proof.operations
            .map { history.operation(ofConstraint: $0) }
            .sorted { ($0.end?.index ?? .max) < ($1.end?.index ?? .max) }
            .map(\.registerEvidence)

        let failed = history.operation(ofConstraint: failedIndex)
        let explanation = explanation(of: failed, onKey: key, in: history)
        return Anomaly(
            "nonlinearizable", summary: explanation.summary, evidence: evidence,
            advice: explanation.advice)
    }

    /// Explains an impossible operation by the first case that applies:
    ///
    /// 1. A read returned a value before any write, although registers begin with null.
    /// 2. A cas succeeded.
    /// 3. A read returned a value that no request tried to write.
    /// 4. A read returned a value whose writes all failed.
    /// 5. A read returned a value that the key did not have during the read.
    ///
    /// In Maelstrom, error 20 means that the key does not exist, and 13 leaves the outcome open.
    private func explanation(
        of operation: HistoryOperation, onKey key: JSONValue, in history: RegisterHistory
    ) -> Explanation {
        let value = operation.keyAndArgument.argument
        // A history of a single register has no key to name.
        let ofKey = key == .null ? "" : " of key \(key)"
        let read = "a read\(ofKey) returned \(value)"

        if operation.function == "read", startsAsNull,
            history.valueBeforeAnyWrite(observedBy: operation) != nil
        {
            return Explanation(
                summary: "\(read) before any write",
                advice: "A key that was never written has no value: reply with error 20.")
        }
        if operation.function == "cas" {
            return Explanation(
                summary: "a cas\(ofKey) succeeded that should have failed",
                advice: "A cas may succeed only if the key has the expected value at the moment of "
                    + "the change.")
        }

        let writes = history.operations.filter { $0.writtenValue == value }
        if writes.isEmpty {
            return Explanation(
                summary: "\(read), which nobody wrote",
                advice: "A read may only return a value that was written to its key, unchanged.")
        }
        if writes.allSatisfy({ $0.outcome == .failed }) {
            return Explanation(
                summary: "\(read), which only a failed request wrote",
                advice: "A refused request must change nothing. If that is not certain, reply with "
                    + "error 13 instead of a definite error.")
        }
        return Explanation(
            summary: "\(read), a stale or future value",
            advice: "A read must return a value that the key had at some moment between the "
                + "request and the reply.")
    }
}

/// The value of registers before the first write.
package enum InitialValue: Sendable {
    /// Null, or a value that the user specified.
    case known(JSONValue)
    /// Any value, which may differ between keys.
    case any
}
