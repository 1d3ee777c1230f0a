import JSON

/// The operations on one register.
struct RegisterHistory: Sendable {
    /// The number of early operations that are searched for an initial value.
    private static var initialValueSearchLength: Int { 64 }

    private(set) var operations: [HistoryOperation] = []
    /// The operations that say something about the register, in the form that `Linearization`
    /// judges. A failed write, for example, is not among them.
    private(set) var constraints: [RegisterOperation] = []
    /// The index in `operations` of each of the `constraints`.
    private var operationIndices: [Int] = []

    /// `constraint` is nil if the operation says nothing about the register.
    mutating func add(_ operation: HistoryOperation, constraint: RegisterOperation?) {
        operations.append(operation)
        guard let constraint else { return }
        operationIndices.append(operations.count - 1)
        constraints.append(constraint)
    }

    func operation(ofConstraint index: Int) -> HistoryOperation {
        operations[operationIndices[index]]
    }

    var inInvocationOrder: [HistoryOperation] {
        operations.sorted { $0.begin.index < $1.begin.index }
    }

    /// The first value that an early operation observed before any write; nil if there is none.
    var apparentInitialValue: JSONValue? {
        for operation in inInvocationOrder.prefix(Self.initialValueSearchLength) {
            if let value = valueBeforeAnyWrite(observedBy: operation) { return value }
        }
        return nil
    }

    /// Returns the value that a successful read or cas found in the register, if the register must
    /// have had it before any write; otherwise nil.
    ///
    /// That is ruled out by another write or cas that succeeded before `operation` began, or that
    /// may have written this value before `operation` ended.
    func valueBeforeAnyWrite(observedBy operation: HistoryOperation) -> JSONValue? {
        guard operation.outcome == .ok, let observed = operation.observedValue,
            let end = operation.end?.index
        else { return nil }
        let begin = operation.begin.index

        let isRuledOut = operations.contains { other in
            guard let written = other.writtenValue, other.outcome != .failed else { return false }
            let isOperationItself = other.begin.index == begin
            if isOperationItself { return false }

            let succeededBefore = other.outcome == .ok && (other.end?.index ?? .max) < begin
            if succeededBefore { return true }
            return written == observed && other.begin.index < end
        }
        if isRuledOut { return nil }
        return observed
    }
}
