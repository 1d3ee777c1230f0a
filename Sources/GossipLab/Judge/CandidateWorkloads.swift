import Checkers
import Workloads

/// The workloads that are consistent with a history's operations, for the advice after a missing
/// or wrong `-w`.
///
/// All workloads are candidates at first. Each operation rules out those that do not recognize it.
struct CandidateWorkloads {
    private var workloads = Workloads.all
    private var hasOperations = false
    /// The function, such as `enqueue`, of the first operation that no workload recognizes.
    private var unknownFunction: String?

    mutating func add(_ operation: HistoryOperation) {
        hasOperations = true
        workloads.removeAll { !$0.recognizes(operation) }
        guard workloads.isEmpty, unknownFunction == nil else { return }

        // No candidate is left. Either no workload has this operation, or the history mixes the
        // operations of several workloads.
        let isKnown = Workloads.all.contains { $0.recognizes(operation) }
        if !isKnown { unknownFunction = operation.function }
    }

    /// Advice on which `-w` to pass, such as ": give '-w lin-kv'"; empty if there is none. It
    /// continues the sentence of an error.
    var advice: String {
        if hasOperations, !workloads.isEmpty {
            return ": give " + workloads.map { "'-w \($0.name)'" }.joined(separator: " or ")
        }
        guard let unknownFunction else { return "" }
        return ": no workload of Maelstrom has '\(unknownFunction)'"
    }
}
