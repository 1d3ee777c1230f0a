/// The checker's verdicts on the broadcast values, as the test harness Maelstrom would report them.
///
/// A value is *stable* if the clients' last read shows it. Its *stable latency* runs from when the
/// clients first knew of the value until the last read that lacked it began.
///
/// To save time, the checker does not compare each read with each value as it happens. The entries
/// of `readsByValue` may therefore lack each node's latest read, which `reads(holders:)` adds.
extension SetFullChecker {
    /// Returns the `ValueReads` of each value as of now. `holders` gives the nodes that hold a
    /// value, which tells if their latest reads showed it. O(nodes × values).
    func reads(holders: Holders) -> [ValueReads] {
        let latestReads = latestReadsOfAllNodes()
        return readsByValue.indices.map { index in
            var reads = readsByValue[index]
            let value = ValueID(index)
            reads.recordLatestReads(latestReads, of: value, holders: holders(value))
            return reads
        }
    }

    /// Returns the stable latency of a value that every live node holds. As in Maelstrom's report,
    /// it is rounded down to whole milliseconds.
    ///
    /// Only reads that lacked the value affect the latency. Each node's last such read is already
    /// recorded, since the node has either learned the value or crashed.
    func stableLatency(ofComplete value: ValueID) -> TimeSpan {
        .milliseconds(readsByValue[value.index].stableLatency.microseconds / 1_000)
    }

    /// Returns the results as if the run ended now. O(nodes × values).
    func results(holders: Holders) -> SetFullResults {
        var results = SetFullResults(attemptCount: readsByValue.count)
        for (index, reads) in reads(holders: holders).enumerated() {
            switch reads.verdict {
            case .stable(let latency):
                results.stableLatencies.append(Int(latency.microseconds / 1_000))
            case .lost: results.lost.append(ValueID(index))
            case .neverRead: results.neverReadCount += 1
            }
        }
        results.stableLatencies.sort()
        return results
    }
}
