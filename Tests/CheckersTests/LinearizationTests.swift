import Testing

@testable import Checkers

@Suite struct LinearizationTests {
    /// A generator of numbers that are the same in every run.
    struct SplitMix64: RandomNumberGenerator {
        var state: UInt64
        mutating func next() -> UInt64 {
            state &+= 0x9E37_79B9_7F4A_7C15
            var word = state
            word = (word ^ word >> 30) &* 0xBF58_476D_1CE4_E5B9
            word = (word ^ word >> 27) &* 0x94D0_49BB_1331_11EB
            return word ^ word >> 31
        }
    }

    /// Returns operations of three clients, with random results.
    static func operations(_ random: inout SplitMix64) -> [RegisterOperation] {
        var operations: [RegisterOperation] = []
        var open: [Int: Int] = [:]
        for position in 0..<Int.random(in: 2...13, using: &random) {
            let client = Int.random(in: 0..<3, using: &random)
            if let index = open.removeValue(forKey: client) {
                if Int.random(in: 0..<5, using: &random) > 0 {
                    operations[index].completionIndex = position
                }
                continue
            }
            let (one, other) = (
                Int32.random(in: 0...2, using: &random), Int32.random(in: 1...2, using: &random)
            )
            let action: RegisterOperation.Action =
                switch Int.random(in: 0..<5, using: &random) {
                case 0, 1: .read(one)
                case 2, 3: .write(other)
                default: .cas(one, other)
                }
            open[client] = operations.count
            operations.append(
                RegisterOperation(action: action, invocationIndex: position, completionIndex: nil))
        }
        return operations
    }

    /// Tries every order of the operations, the open ones with or without effect.
    static func isPossible(
        _ rest: [RegisterOperation], after state: Int32 = 0
    ) -> Bool {
        let firstEnd = rest.compactMap(\.completionIndex).min()
        guard let firstEnd else { return true }
        return rest.indices.contains { index in
            guard rest[index].invocationIndex < firstEnd,
                let next = rest[index].resultingValue(from: state)
            else {
                return false
            }
            var others = rest
            others.remove(at: index)
            return isPossible(others, after: next)
        }
    }

    @Test func itAgreesWithTryingEveryOrder() {
        var random = SplitMix64(state: 1)
        var possibleCount = 0
        for number in 0..<20_000 {
            let operations = Self.operations(&random)
            let isPossible = Self.isPossible(operations)
            if isPossible { possibleCount += 1 }
            let outcome = Linearization.check(operations)
            #expect((outcome == .possible) == isPossible, "history \(number): \(operations)")
        }
        #expect((2_000...18_000).contains(possibleCount))
    }

    @Test func aProofIsImpossibleByItself() {
        var random = SplitMix64(state: 2)
        for number in 0..<5_000 {
            let operations = Self.operations(&random)
            guard case .impossible(let last) = Linearization.check(operations) else { continue }
            let proof = Linearization.proof(of: operations, from: [0], at: last)
            // The rest of the history, with only the operations of the proof for certain.
            func rest(without left: Int? = nil) -> [RegisterOperation] {
                operations.indices.filter { operations[$0].completionIndex ?? .max >= proof.start }
                    .map {
                        var operation = operations[$0]
                        if !proof.operations.contains($0) || $0 == left {
                            operation.completionIndex = nil
                        }
                        return operation
                    }
            }
            let values: ClosedRange<Int32> =
                proof.start <= operations[0].invocationIndex ? 0...0 : 0...2
            #expect(values.allSatisfy { !Self.isPossible(rest(), after: $0) }, "\(number)")
            for index in proof.operations {
                let isNeeded = values.contains { Self.isPossible(rest(without: index), after: $0) }
                #expect(isNeeded, "history \(number), operation \(index)")
            }
        }
    }

    @Test func openWritesOfManyValuesDoNotSlowItDown() {
        // A hundred writes without a reply, and reads that show some of them in between.
        var operations = (0..<100).map {
            RegisterOperation(
                action: .write(Int32($0 % 10 + 1)), invocationIndex: $0, completionIndex: nil)
        }
        for read in 0..<100 {
            operations.append(
                RegisterOperation(
                    action: .read(Int32(read * 7 % 10 + 1)), invocationIndex: 100 + 2 * read,
                    completionIndex: 101 + 2 * read))
        }
        #expect(Linearization.check(operations) == .possible)
        operations.append(
            RegisterOperation(action: .read(11), invocationIndex: 400, completionIndex: 401))
        #expect(Linearization.check(operations) == .impossible(at: 200))
    }

    @Test func aSearchThatGrowsTooLargeGivesUp() {
        // Open changes between many values, which can take effect in any order.
        var operations: [RegisterOperation] = []
        var random = SplitMix64(state: 3)
        for position in 0..<120 {
            operations.append(
                RegisterOperation(
                    action: .cas(
                        Int32.random(in: 0..<40, using: &random),
                        Int32.random(in: 1..<40, using: &random)), invocationIndex: position,
                    completionIndex: nil))
        }
        operations.append(
            RegisterOperation(action: .read(39), invocationIndex: 200, completionIndex: 201))
        operations.append(
            RegisterOperation(action: .read(99), invocationIndex: 202, completionIndex: 203))
        guard case .unknown = Linearization.check(operations, budget: 10_000) else {
            Issue.record("the search should give up")
            return
        }
    }

    @Test func tooManyConcurrentOperationsAreNotJudged() {
        let operations = (0..<200).map {
            RegisterOperation(action: .write(1), invocationIndex: $0, completionIndex: 1_000 + $0)
        }
        #expect(
            Linearization.check(operations)
                == .unknown("more than 128 operations are concurrent"))
    }
}
