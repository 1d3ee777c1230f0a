import Engine

/// The time that nodes have waited for a CPU. On a busy machine, a correct node may look slow or
/// silent.
extension ProcessRun {
    /// The longest time that a node has waited for a CPU since the clients began; zero if unknown.
    var longestCPUWait: TimeSpan {
        var longest = TimeSpan.zero
        for (nodeIndex, initialWait) in initialCPUWaits.enumerated() {
            longest = max(longest, machine.totalCPUWait(of: nodeIndex) - initialWait)
        }
        return longest
    }

    /// Returns a line about machine load if the node is runnable and has waited long for a CPU; an
    /// empty string otherwise.
    func busyMachineAdvice(for nodeIndex: Int) -> String {
        let wait = machine.starvedCPUWait(of: nodeIndex)
        guard wait >= .seconds(1) else { return "" }

        let node = plan.nodeNames[nodeIndex]
        return "\nOr the machine is too busy: \(node) has waited \(Int(wait.inSeconds)) s "
            + "for a CPU. Then try again later, or with fewer nodes."
    }
}
