package import JSON

/// The value of registers before the first write.
package enum InitialValue: Sendable {
    /// Null, or a value that the user specified.
    case known(JSONValue)
    /// Any value, which may differ between keys.
    case any
}

/// The checker of `lin-kv`: each key must be a linearizable register, as in Knossos.
package struct RegisterChecker: HistoryChecker {
    private struct Key: Sendable {
        var operations: [HistoryOperation] = []
        /// The operations that constrain the register, and their indices in `operations`.
        var register: [RegisterOperation] = []
        var operationIndices: [Int] = []

        /// Returns the value that an operation observed before any write; nil if there is none.
        func firstValue(of operation: HistoryOperation) -> JSONValue? {
            guard operation.outcome == .ok, let found = operation.found,
                let end = operation.end?.index
            else { return nil }
            let hasWriter = operations.contains { other in
                guard let written = other.written, other.outcome != .failed,
                    other.begin.index != operation.begin.index
                else { return false }
                let wasReplaced =
                    other.outcome == .ok && other.end?.index ?? .max < operation.begin.index
                return wasReplaced || written == found && other.begin.index < end
            }
            if hasWriter { return nil }
            return found
        }
    }

    private var keys = Interner()
    private var histories: [Key] = []
    private var values = Interner()

    private let initialValue: InitialValue

    /// Creates the checker of a run whose registers begin with `initialValue`.
    package init(initialValue: InitialValue = .known(.null)) {
        self.initialValue = initialValue
        // Nil is interned as 0.
        _ = values.intern(of: .null)
        if case .known(let value) = initialValue { _ = values.intern(of: value) }
    }

    /// Returns the interned values with which a key may start.
    private func initialValues(of key: Key) -> Set<Int32> {
        switch initialValue {
        case .known(.null): [0]
        case .known: [1]
        case .any: Set(key.register.flatMap(\.values)).union([0])
        }
    }

    @discardableResult
    package mutating func add(_ operation: HistoryOperation) -> ReplyMistake? {
        let (keyValue, argument) = operation.keyAndArgument
        let key = Int(keys.intern(of: keyValue))
        if key == histories.count { histories.append(Key()) }
        histories[key].operations.append(operation)
        guard operation.outcome != .failed, let action = action(operation, argument) else {
            return nil
        }
        let isOpen = operation.outcome != .ok
        if isOpen, case .read = action { return nil }
        histories[key].operationIndices.append(histories[key].operations.count - 1)
        histories[key].register.append(
            RegisterOperation(
                action: action, invocationIndex: operation.begin.index,
                completionIndex: isOpen ? nil : operation.end?.index))
        return nil
    }

    private mutating func action(
        _ operation: HistoryOperation, _ argument: JSONValue
    ) -> RegisterOperation.Action? {
        switch operation.function {
        case "read": return .read(values.intern(of: argument))
        case "write": return .write(values.intern(of: argument))
        case "cas" where argument.arrayOrEmpty.count == 2:
            return .cas(
                values.intern(of: argument.arrayOrEmpty[0]),
                values.intern(of: argument.arrayOrEmpty[1]))
        default: return nil
        }
    }

    package func findings() -> Findings {
        var results = JSONObject()
        var failures: [JSONValue] = []
        var anomalies: [Anomaly] = []
        var obstacle: String?
        for (key, history) in histories.enumerated() {
            let name = keys.values[key]
            var validity = Validity.valid
            switch Linearization.check(history.register, from: initialValues(of: history)) {
            case .possible: break
            case .impossible(let failedIndex):
                validity = .invalid
                failures.append(name)
                if anomalies.isEmpty {
                    anomalies.append(anomaly(key: name, history, at: failedIndex))
                } else {
                    anomalies[0].count += 1
                }
            case .unknown(let reason):
                validity = .unknown
                obstacle = obstacle ?? "key \(name) could not be checked: \(reason)"
            }
            results.append(name.plainText, ["valid?": validity.json])
        }
        let validity: Validity = !anomalies.isEmpty ? .invalid : obstacle != nil ? .unknown : .valid
        let reason =
            anomalies.first?.summary ?? obstacle
            ?? (histories.count == 1
                ? "\(keys.values[0] == .null ? "the register" : "key \(keys.values[0])") is "
                    + "linearizable"
                : "all \(histories.count) keys are linearizable")
        let notes = notes
        var findings = Findings(
            validity, reason: reason,
            results: ["results": .object(results), "failures": .array(failures)],
            anomalies: anomalies, notes: notes)
        if !notes.isEmpty { findings.defect = "a read returned null after a successful write" }
        return findings
    }

    /// True if registers begin with nil, as in Maelstrom.
    private var startsAsNil: Bool {
        if case .known(.null) = initialValue { true } else { false }
    }

    package var initialValueAdvice: String? {
        guard startsAsNil else { return nil }
        var shown: JSONValue?
        for key in histories {
            let first = key.operations.sorted { $0.begin.index < $1.begin.index }.prefix(64).lazy
                .compactMap { key.firstValue(of: $0) }.first
            guard let first else { continue }
            if let shown, shown != first {
                return "If registers had values before, add '--initial-value any'."
            }
            shown = first
        }
        return shown.map { "If registers begin with \($0), add '--initial-value \($0)'." }
    }

    package func keyHistory(ofKey key: String) -> [Evidence]? {
        keys.number(ofText: key).map { number in
            histories[Int(number)].operations.sorted { $0.begin.index < $1.begin.index }
                .map { $0.registerEvidence }
        }
    }

    /// Notes on reads of nil after a successful write.
    private var notes: [String] {
        let keys = histories.indices.filter { key in
            let operations = histories[key].operations
            let written = operations.filter { $0.function != "read" && $0.outcome == .ok }
                .compactMap { $0.end?.index }.min()
            return operations.contains {
                $0.function == "read" && $0.outcome == .ok && $0.keyAndArgument.argument == .null
                    && $0.begin.index > written ?? .max
            }
        }
        guard let first = keys.first else { return [] }
        return [
            "Reads of null after a successful write pass in Maelstrom, such as those of key "
                + "\(self.keys.values[first]). A node must return the value."
        ]
    }

    // MARK: Counterexamples

    private func anomaly(key: JSONValue, _ history: Key, at failedIndex: Int) -> Anomaly {
        let operation = history.operations[history.operationIndices[failedIndex]]
        let value = operation.keyAndArgument.argument
        let proof = Linearization.proof(
            of: history.register, from: initialValues(of: history), at: failedIndex
        ).operations
            .map { history.operations[history.operationIndices[$0]] }
            .sorted { ($0.end?.index ?? .max) < ($1.end?.index ?? .max) }
        let writers = history.operations.filter { $0.written == value }
        let keySuffix = key == .null ? "" : " of key \(key)"
        let summary: String
        let advice: String
        if operation.function == "read", startsAsNil, history.firstValue(of: operation) != nil {
            summary = "a read\(keySuffix) returned \(value) before any write"
            advice = "A key that was never written has no value: reply with error 20."
        } else if operation.function == "cas" {
            summary = "a cas\(keySuffix) succeeded that should have failed"
            advice =
                "A cas may succeed only if the key has the expected value at the moment of the "
                + "change."
        } else if !writers.contains(where: { $0.outcome != .failed }) {
            summary =
                "a read\(keySuffix) returned \(value), which "
                + (writers.isEmpty ? "nobody wrote" : "only a failed request wrote")
            advice =
                writers.isEmpty
                ? "A read may only return a value that was written to its key, unchanged."
                : "A refused request must change nothing. If that is not certain, reply with "
                    + "error 13 instead of a definite error."
        } else {
            summary = "a read\(keySuffix) returned \(value), a stale or future value"
            advice =
                "A read must return a value that the key had at some moment between the request "
                + "and the reply."
        }
        return Anomaly(
            "nonlinearizable", summary: summary, evidence: proof.map { $0.registerEvidence },
            advice: advice)
    }
}

extension HistoryOperation {
    /// The key and the value of an operation on a register. A history with a single register has no
    /// keys.
    fileprivate var keyAndArgument: (key: JSONValue, argument: JSONValue) {
        let value = outcome == .ok ? result : request
        if function == "cas", case .array(let parts) = value, parts.count == 3 {
            return (parts[0], .array([parts[1], parts[2]]))
        }
        guard case .array(let pair) = value, pair.count == 2 else { return (.null, value) }
        if function == "cas" {
            guard case .array = pair[1] else { return (.null, value) }
        }
        return (pair[0], pair[1])
    }

    /// The value that the operation would write; nil for a read.
    fileprivate var written: JSONValue? {
        let argument = keyAndArgument.argument
        if function == "write" { return argument }
        return function == "cas" ? argument.arrayOrEmpty.last : nil
    }

    /// The value that a successful read returned or a successful cas replaced; nil otherwise.
    fileprivate var found: JSONValue? {
        let argument = keyAndArgument.argument
        if function == "read", argument != .null { return argument }
        return function == "cas" && argument.arrayOrEmpty.count == 2
            ? argument.arrayOrEmpty.first : nil
    }

    /// A line of evidence about the operation, at the time of its completion.
    fileprivate var registerEvidence: Evidence {
        let argument = keyAndArgument.argument
        let text: String
        switch (function, argument) {
        case ("write", _): text = "write \(argument)"
        case ("cas", .array(let pair)) where pair.count == 2:
            text = "cas from \(pair[0]) to \(pair[1])"
        default: text = "read \(outcome == .ok ? "\(argument)" : "")"
        }
        let start = "invoked at \(begin.text)"
        let ending =
            switch outcome {
            case .ok: start
            case .failed: start + ", failed"
            case .indeterminate, .open: start + ", outcome unknown"
            }
        return evidence("\(text) (\(ending))")
    }
}
