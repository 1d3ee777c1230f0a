/// A linearizability check for one register: decides whether its operations can be ordered so that
/// each takes effect between its invocation and its completion.
///
/// Makes one pass over the history and keeps every state that is still possible. This is
/// just-in-time linearization: an operation takes effect only when a completion requires it (Gavin
/// Lowe, Testing for linearizability, 2017). Reads take effect immediately, because they rule
/// nothing out. An operation is *open* if its outcome is unknown.
///
/// An open operation takes effect only when its value is needed, and equal open operations take
/// effect in order. Time-outs therefore do not multiply the states.
struct Linearization {
    enum Outcome: Hashable {
        case possible
        /// No order explains the result of the operation at this index.
        case impossible(at: Int)
        /// The search would need too much time or memory, for this reason.
        case unknown(String)
    }

    /// The limit on pending operations, and separately on the open operations that matter.
    static let maxConcurrency = 128

    /// A state that is possible at one point of the history.
    private struct State: Hashable {
        var value: Int32
        /// The pending operations that have taken effect, as a bit per slot.
        var done: UInt128 = 0
        /// The open operations that have taken effect.
        var doneOpen: UInt128 = 0
        /// True if an open operation wrote the value and nothing has needed it yet. Only an
        /// operation that needs the value may follow; otherwise the open operation was pointless.
        var isUnused = false

        func allows(_ action: RegisterOperation.Action) -> Bool {
            if case .cas = action { true } else { !isUnused }
        }
    }

    private let operations: [RegisterOperation]
    /// The number of states that the search may visit.
    private var budget: Int
    private var states: [State]
    /// The index of the pending operation in each slot.
    private var pending: [Int?] = []
    private var slots: [Int: Int] = [:]
    /// The open operations so far, by slot. Equal operations are used in invocation order.
    private var open: [Int] = []
    private var openSlots: [RegisterOperation.Action: [Int]] = [:]
    private var openActions: [RegisterOperation.Action] = []

    /// Checks `operations` on a register that starts with one of `values`. Visits at most `budget`
    /// states.
    static func check(
        _ operations: [RegisterOperation], from values: Set<Int32> = [0], budget: Int = 1_000_000
    ) -> Outcome {
        var budget = budget
        return check(operations, from: values, budget: &budget)
    }

    /// Checks `operations`, and subtracts the number of visited states from `budget`.
    static func check(
        _ operations: [RegisterOperation], from values: Set<Int32>, budget: inout Int
    ) -> Outcome {
        var search = Linearization(operations, from: values.sorted(), budget: budget)
        defer { budget = search.budget }
        return search.outcome()
    }

    private init(_ operations: [RegisterOperation], from values: [Int32], budget: Int) {
        states = values.map { State(value: $0) }
        self.operations = operations
        self.budget = budget
    }

    private mutating func outcome() -> Outcome {
        let useful = Self.usefulOpenOperations(operations)
        var events: [(position: Int, index: Int, isEnd: Bool)] = []
        for (index, operation) in operations.enumerated() {
            if let end = operation.completionIndex {
                events.append((operation.invocationIndex, index, false))
                events.append((end, index, true))
            } else if useful.contains(index) {
                events.append((operation.invocationIndex, index, false))
            }
        }
        events.sort { ($0.position, $0.isEnd ? 1 : 0) < ($1.position, $1.isEnd ? 1 : 0) }
        for (_, index, isEnd) in events {
            if isEnd {
                guard end(index) else {
                    return budget > 0
                        ? .impossible(at: index)
                        : .unknown("more than a million states are possible")
                }
            } else if !begin(index) {
                return .unknown(
                    "more than \(Self.maxConcurrency) operations are concurrent")
            }
        }
        return .possible
    }

    /// Returns the open operations that lead to a value that a read or a cas needs.
    private static func usefulOpenOperations(_ operations: [RegisterOperation]) -> Set<Int> {
        var needed: Set<Int32> = []
        for operation in operations where operation.completionIndex != nil {
            switch operation.action {
            case .read(let value), .cas(let value, _): needed.insert(value)
            case .write: break
            }
        }
        var useful: Set<Int> = []
        var count = -1
        while useful.count > count {
            count = useful.count
            for (index, operation) in operations.enumerated() where operation.completionIndex == nil
            {
                switch operation.action {
                case .read: break
                case .write(let value): if needed.contains(value) { useful.insert(index) }
                case .cas(let from, let to):
                    if needed.contains(to), from != to {
                        useful.insert(index)
                        needed.insert(from)
                    }
                }
            }
        }
        return useful
    }

    /// Begins an operation. Returns false if there are too many.
    private mutating func begin(_ index: Int) -> Bool {
        let operation = operations[index]
        guard operation.completionIndex != nil else {
            guard open.count < Self.maxConcurrency else { return false }
            if openSlots[operation.action] == nil { openActions.append(operation.action) }
            openSlots[operation.action, default: []].append(open.count)
            open.append(index)
            return true
        }
        let slot = pending.firstIndex { $0 == nil } ?? pending.count
        guard slot < Self.maxConcurrency else { return false }
        if slot == pending.count { pending.append(nil) }
        pending[slot] = index
        slots[index] = slot
        if case .read = operation.action {
            for position in states.indices
            where operation.state(after: states[position].value) != nil {
                states[position].done |= 1 << UInt128(slot)
            }
        }
        return true
    }

    /// Completes an operation, keeping only the states in which it has taken effect. Returns false
    /// if no state remains or the budget is exhausted.
    private mutating func end(_ index: Int) -> Bool {
        guard let slot = slots.removeValue(forKey: index) else { return true }
        let bit: UInt128 = 1 << UInt128(slot)
        var next = MinimalStates()
        var seen = Set(states)
        var waiting = states
        while let state = waiting.popLast() {
            guard state.done & bit == 0 else {
                var state = state
                state.done &= ~bit
                next.insert(state)
                continue
            }
            for successor in successors(of: state) where seen.insert(successor).inserted {
                waiting.append(successor)
                budget -= 1
            }
            guard budget > 0 else { return false }
        }
        pending[slot] = nil
        states = next.states
        return !states.isEmpty
    }

    /// Returns the states after one more operation.
    private func successors(of state: State) -> [State] {
        var successors: [State] = []
        for (slot, index) in pending.enumerated() {
            guard let index, state.done & 1 << UInt128(slot) == 0,
                state.allows(operations[index].action),
                let value = operations[index].state(after: state.value)
            else { continue }
            var successor = state
            successor.value = value
            successor.done |= 1 << UInt128(slot)
            successor.isUnused = false
            successors.append(afterReads(successor))
        }
        for action in openActions where state.allows(action) {
            guard
                let slot = openSlots[action]?.first(where: {
                    state.doneOpen & 1 << UInt128($0) == 0
                }),
                let value = operations[open[slot]].state(after: state.value), value != state.value
            else { continue }
            var successor = state
            successor.value = value
            successor.doneOpen |= 1 << UInt128(slot)
            successor = afterReads(successor)
            successor.isUnused = successor.done == state.done
            successors.append(successor)
        }
        return successors
    }

    /// Returns the state after applying all pending reads that match its value.
    private func afterReads(_ state: State) -> State {
        var state = state
        for (slot, index) in pending.enumerated() {
            if let index, case .read(let value) = operations[index].action, value == state.value {
                state.done |= 1 << UInt128(slot)
            }
        }
        return state
    }

    /// A set of states that drops dominated states: a state is redundant if an otherwise equal
    /// state has used a subset of its open operations.
    private struct MinimalStates {
        private var groups: [State: [UInt128]] = [:]
        /// The keys of `groups` in insertion order, which makes the search deterministic.
        private var keys: [State] = []

        mutating func insert(_ state: State) {
            let key = State(value: state.value, done: state.done)
            let used = state.doneOpen
            var group = groups[key] ?? []
            if group.isEmpty { keys.append(key) }
            guard !group.contains(where: { $0 & used == $0 }) else { return }
            group.removeAll { $0 & used == used }
            group.append(used)
            groups[key] = group
        }

        var states: [State] {
            keys.flatMap { key in
                (groups[key] ?? []).map { State(value: key.value, done: key.done, doneOpen: $0) }
            }
        }
    }
}

/// An operation on a single register, with interned values; 0 stands for nil.
struct RegisterOperation: Sendable {
    enum Action: Hashable, Sendable {
        /// A read that returned a value. Nil matches every state, as in Maelstrom.
        case read(Int32)
        case write(Int32)
        /// A compare-and-set from the first value to the second.
        case cas(Int32, Int32)
    }

    let action: Action
    /// The history index of the invocation.
    let invocationIndex: Int
    /// The history index of the successful completion; nil if the operation may take effect at any
    /// time after its invocation, or never.
    var completionIndex: Int?

    var isRead: Bool { if case .read = action { true } else { false } }

    /// The values that the operation reads or writes.
    var values: [Int32] {
        switch action {
        case .read(let value), .write(let value): [value]
        case .cas(let from, let to): [from, to]
        }
    }

    /// Returns the register's value after the operation; nil if it cannot take effect in `state`.
    func state(after state: Int32) -> Int32? {
        switch action {
        case .read(let value): value == 0 || value == state ? state : nil
        case .write(let value): value
        case .cas(let from, let to): from == state ? to : nil
        }
    }
}
