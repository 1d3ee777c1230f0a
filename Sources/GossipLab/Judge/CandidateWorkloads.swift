import Checkers
import Workloads

/// The workloads that are consistent with a history's operations.
struct CandidateWorkloads {
    private var workloads = Workloads.all
    private var isEmpty = true
    /// The first kind of operation that no workload has; nil if there is none.
    private var unknownFunction: String?

    mutating func add(_ operation: HistoryOperation) {
        isEmpty = false
        workloads.removeAll { !$0.recognizes(operation) }
        guard workloads.isEmpty, unknownFunction == nil,
            !Workloads.all.contains(where: { $0.recognizes(operation) })
        else { return }
        unknownFunction = operation.function
    }

    /// Advice on which `-w` to pass, starting with a colon; empty if there is none.
    var advice: String {
        if !isEmpty, !workloads.isEmpty {
            return ": give " + workloads.map { "'-w \($0.name)'" }.joined(separator: " or ")
        }
        return unknownFunction.map { ": no workload of Maelstrom has '\($0)'" } ?? ""
    }
}
