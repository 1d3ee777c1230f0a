import Testing

@testable import Engine

struct VersionVectorTests {
    /// A broadcast in its plainest form, for a full set to compare with.
    private struct BroadcastID: Hashable {
        let origin: Int
        let number: Int
    }

    private static let nodeCount = 4

    @Test func `consecutive numbers are one run, and a late one closes its gap`() {
        var vector = VersionVector()
        var areNew: [Bool] = []
        for number in [0, 1, 4, 5, 2] { areNew.append(vector.insert(number, of: NodeID(1))) }
        #expect(vector.numbers == [1, 2, 0, 3, 4, 2])
        for number in [3, 3] { areNew.append(vector.insert(number, of: NodeID(1))) }
        #expect(vector.numbers == [1, 1, 0, 6])
        #expect(areNew == [true, true, true, true, true, true, false])
    }

    @Test(arguments: 1...200 as ClosedRange<UInt64>)
    func `vectors agree with full sets in any order`(seed: UInt64) throws {
        var random = RandomStream(seed: seed, purpose: .workload)
        func filled() -> (VersionVector, Set<BroadcastID>) {
            var vector = VersionVector()
            var ids: Set<BroadcastID> = []
            for _ in 0..<random.integer(below: 60) {
                let id = BroadcastID(
                    origin: random.integer(below: Self.nodeCount),
                    number: random.integer(below: 20))
                let isNew = vector.insert(id.number, of: NodeID(id.origin))
                #expect(isNew == ids.insert(id).inserted)
            }
            return (vector, ids)
        }
        let (left, right) = (filled(), filled())
        let difference = left.0.subtracting(right.0).flatMap { origin, numbers in
            numbers.map { BroadcastID(origin: origin.index, number: $0) }
        }
        #expect(difference.count == Set(difference).count)
        #expect(Set(difference) == left.1.subtracting(right.1))
        #expect((left.0.fingerprint == right.0.fingerprint) == (left.1 == right.1))
        let copy = try #require(VersionVector(left.0.numbers, nodeCount: Self.nodeCount))
        #expect(copy.subtracting(left.0).isEmpty && left.0.subtracting(copy).isEmpty)
    }

    @Test(arguments: [
        [4, 1, 0, 1], [1], [1, 0], [1, 1, 0], [1, 1, 0, 0], [1, 1, -1, 3], [1, 2, 0, 5, 5, 1],
        [1, 1, 0, 2, 1, 1, 5, 1], [1, 1, 5, .max], [-1, 1, 0, 1],
    ])
    func `numbers that are no vector are refused`(numbers: [Int]) {
        #expect(VersionVector(numbers, nodeCount: Self.nodeCount) == nil)
    }

    /// Two nodes that lost, copied and reordered each other's entries, and restarted.
    @Test(arguments: 1...100 as ClosedRange<UInt64>)
    func `two nodes that compare their vectors once have the same values`(seed: UInt64) {
        var random = RandomStream(seed: seed, purpose: .workload)
        var logs = [OriginLog(), OriginLog()]
        var held: [Set<ValueID>] = [[], []]
        var entries: [SequencedValue] = []
        for step in 0..<(50 + random.integer(below: 200)) {
            let node = random.integer(below: 2)
            switch random.integer(below: 20) {
            case 0: (logs[node], held[node]) = (OriginLog(), [])
            case 1..<10:
                let now = Instant(microseconds: Int64(step * 1_000))
                entries.append(logs[node].addOwnValue(ValueID(step), at: NodeID(node), now: now))
                held[node].insert(ValueID(step))
            default:
                guard !entries.isEmpty else { continue }
                let entry = entries[random.integer(below: entries.count)]
                _ = logs[node].insert(entry)
                held[node].insert(entry.value)
            }
        }
        let vector = logs[0].vector
        for entry in logs[1].entries(missingFrom: vector) {
            _ = logs[0].insert(entry)
            held[0].insert(entry.value)
        }
        for entry in logs[0].entries(missingFrom: logs[1].vector) {
            _ = logs[1].insert(entry)
            held[1].insert(entry.value)
        }
        #expect(held[0] == held[1])
        #expect(logs[0].vector.fingerprint == logs[1].vector.fingerprint)
    }

    @Test func `entries in a message are run-length encoded`() throws {
        let entries = [(2, 5), (2, 6), (0, 0), (2, 8)].enumerated().map { index, id in
            SequencedValue(origin: NodeID(id.0), number: id.1, value: ValueID(index))
        }
        #expect(entries.numbers == [3, 2, 5, 2, 0, 0, 1, 2, 8, 1])
        var numbers = (entries.numbers + [77])[...]
        #expect([SequencedValue](entries.map(\.value), &numbers, nodeCount: 3) == entries)
        #expect(numbers == [77])
        for wrong in [[], [1, 2, 5, 3], [1, 3, 5, 4], [1, 2, 5, 5], [1, 2, -5, 4], [9]] {
            var numbers = wrong[...]
            #expect([SequencedValue](entries.map(\.value), &numbers, nodeCount: 3) == nil)
        }
    }
}
