import Checkers
import Engine
import Maelstrom

/// The keys of key-value services in which nodes keep a counter, and the requests for these keys.
///
/// Programs choose their own keys, such as one `"sum"` for all nodes, or `"n0"` and `"n1"` for one
/// node each. So the keys are inferred: they are those that nodes change and read, and that only
/// ever hold integers of a plausible size.
///
/// A *family* is the keys of one service that differ only in their digits, such as `"n0"` and
/// `"n1"`.
struct StoredCounter {
    /// The keys, each with its service, in the order of their first use.
    let storeKeys: [StoreAccess.StoreKey]
    /// The requests for these keys, in the order in which the services got them.
    let accesses: [StoreAccess]
    /// The last value of each key.
    let values: [StoreAccess.StoreKey: Int]

    init(_ allAccesses: [StoreAccess], for counter: CounterFailure) {
        // There may be one key per node, including a key that is never read. So a key counts as
        // read if any key of its family is.
        let readKeys = Set(allAccesses.filter(\.isRead).map(\.storeKey))
        let readFamilies = Set(readKeys.map(Self.family))
        let values = Self.lastValuesOfPlausibleKeys(in: allAccesses, for: counter)
            .filter { readFamilies.contains(Self.family(of: $0.key)) }

        self.values = values
        accesses = allAccesses.filter { values[$0.storeKey] != nil }

        var seen: Set<StoreAccess.StoreKey> = []
        storeKeys = accesses.map(\.storeKey).filter { seen.insert($0).inserted }
    }

    /// Returns the last value of each key that has only held integers of a plausible size: up to
    /// about three times the sum of all that clients have added or subtracted.
    private static func lastValuesOfPlausibleKeys(
        in accesses: [StoreAccess], for counter: CounterFailure
    ) -> [StoreAccess.StoreKey: Int] {
        let magnitudeOfAllDeltas = counter.addsByNode.values.joined().reduce(0) {
            $0 + $1.delta.magnitude
        }
        let maxPlausibleMagnitude = 3 * (magnitudeOfAllDeltas + 10)

        var lastValues: [StoreAccess.StoreKey: Int] = [:]
        var implausibleKeys: Set<StoreAccess.StoreKey> = []
        for access in accesses where access.isAcceptedChange {
            if let value = access.attemptedValue?.integer, value.magnitude <= maxPlausibleMagnitude
            {
                lastValues[access.storeKey] = value
            } else {
                implausibleKeys.insert(access.storeKey)
            }
        }
        return lastValues.filter { !implausibleKeys.contains($0.key) }
    }

    /// Returns the name of a key's family, such as `seq-kvsum-n` for `"sum-n0"` in `seq-kv`.
    private static func family(of storeKey: StoreAccess.StoreKey) -> String {
        storeKey.store + storeKey.key.plainText.filter { !$0.isNumber }
    }

    /// The *stored total*: the sum of the last values of all keys.
    var total: Int { values.values.reduce(0, +) }

    /// The accepted `write`s and `cas`es, except those that have added 0 to their key.
    var changes: [StoreAccess] {
        accesses.filter { $0.isAcceptedChange && $0.attemptedIncrement != 0 }
    }

    /// Returns the service reads that a node made for a client's read, in one list per key. For a
    /// key that it did not read then, the list contains the node's previous read.
    func reads(for call: CompletedCall) -> [[StoreAccess]] {
        let answeredReads = accesses.filter { access in
            guard access.isRead, access.node == call.node else { return false }
            guard let answerArrival = access.answer?.arrivalOrder else { return false }
            return answerArrival < call.end
        }
        let readsByKey = Dictionary(grouping: answeredReads, by: \.storeKey)

        return storeKeys.compactMap { storeKey -> [StoreAccess]? in
            guard let reads = readsByKey[storeKey] else { return nil }
            let duringCall = reads.filter { $0.request.sendOrder > call.start }
            return duringCall.isEmpty ? Array(reads.suffix(1)) : duringCall
        }
    }
}
