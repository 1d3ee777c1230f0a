import Histories
import Maelstrom
import Workloads

/// The workload of a history, which its operations tell.
extension RecordedHistory {
    /// The workloads to give, after a colon; empty if nobody can tell.
    var workloadAdvice: String {
        let fitting = Workloads.all.filter { operations.allSatisfy($0.contains) }
        if !operations.isEmpty, !fitting.isEmpty {
            return ": give " + fitting.map { "'-w \($0.name)'" }.joined(separator: " or ")
        }
        let stranger = operations.first { operation in
            !Workloads.all.contains { $0.contains(operation) }
        }
        return stranger.map { ": no workload of Maelstrom has '\($0.function)'" } ?? ""
    }

    /// Returns the reason why the history cannot be one of `workload`; nil if it can.
    func obstacle(to workload: any JudgedWorkload) -> String? {
        guard !operations.isEmpty else {
            return "the history has no operation of a client, so there is nothing to judge"
        }
        let strangers = operations.filter { !workload.contains($0) }
        guard let first = strangers.min(by: { $0.begin.place < $1.begin.place }) else { return nil }
        let example = "\(first.function) \(first.result)"
        let count = operations.count
        let share = strangers.count == count ? "all" : "\(strangers.count) of"
        return "\(share) \(count) operations are no requests of \(workload.name), such as "
            + (example.count > 80 ? "\(example.prefix(80)) …" : example) + workloadAdvice
    }

    /// Returns the reason why Maelstrom accepts the history without a look at any answer; nil if it
    /// has judged some.
    func gap(in workload: any JudgedWorkload) -> String? {
        guard workload.hasSum else { return nil }
        let reads = operations.filter { $0.function == "read" && $0.outcome == .ok }
        guard !reads.contains(where: \.isFinal) else { return nil }
        return reads.isEmpty
            ? "no final read succeeded"
            : "only final reads count, and no read is marked with ':final? true'"
    }

    /// Returns a sentence about registers or lists that any store could have written, because
    /// nothing was read; nil for any other history.
    func doubt(in workload: any JudgedWorkload) -> String? {
        guard workload.hasRegisters else { return nil }
        let hasRead = operations.contains { operation in
            guard operation.outcome == .ok, operation.function == "txn" else {
                return operation.outcome == .ok && operation.function != "write"
            }
            return operation.result.list.contains {
                $0.list.first == "r" || $0.list.first == "read"
            }
        }
        return hasRead ? nil : "No read succeeded, so that this proves nothing about the store."
    }
}
