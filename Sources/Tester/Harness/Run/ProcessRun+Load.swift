import Engine

/// The time that nodes have waited for a CPU. On a busy machine, a correct node may look slow or
/// silent.
extension ProcessRun {
    /// The longest time that a node has waited for a CPU since the clients began; zero if unknown.
    var longestCPUWait: TimeSpan {
        var longest = TimeSpan.zero
        // The machine's totals include the waits during each node's start, so subtract those.
        for (nodeIndex, initialWait) in initialCPUWaits.enumerated() {
            longest = max(longest, machine.totalCPUWait(of: nodeIndex) - initialWait)
        }
        return longest
    }

    /// Returns a line to append to the advice for a slow or silent node, if the node is *starved*:
    /// a thread is ready to run, and has waited for a CPU much longer than it has run. Returns an
    /// empty string otherwise, or if the wait is below a second.
    func busyMachineAdvice(for nodeIndex: Int) -> String {
        let wait = machine.starvedCPUWait(of: nodeIndex)
        guard wait >= .seconds(1) else { return "" }

        let node = plan.nodeNames[nodeIndex]
        return "\nOr the machine is too busy: \(node) has waited \(Int(wait.inSeconds)) s "
            + "for a CPU. Then try again later, or with fewer nodes."
    }
}
