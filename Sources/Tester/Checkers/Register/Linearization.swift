/// A linearizability check for one register: decides whether its operations can be ordered so that
/// each takes effect between its invocation and its completion.
///
/// A *register* holds one value, which clients read, write, or compare and set: `cas(from, to)`
/// writes `to` only if the value is `from`. Operations are given by their indices in `operations`.
///
/// In this history, the read may return 1 or 2, because it overlaps the second write. A read that
/// began after the second write had completed could only return 2.
///
///     ├─ write 1 ─┤   ├─── write 2 ───┤
///                         ├─ read ─┤
///
/// An operation is *pending* between its invocation and its completion. It is *open* if its outcome
/// is unknown, as after a time-out: it may take effect at any time after its invocation, or never.
///
/// The check makes one pass over the history and keeps every state that is still possible. This is
/// just-in-time linearization: an operation takes effect only when a completion requires it (Gavin
/// Lowe, Testing for linearizability, 2017). A read takes effect as soon as the register has its
/// value, because a read changes nothing and so rules nothing out.
///
/// An open operation takes effect only when its value is needed, and equal open operations take
/// effect in order. This limits the states that time-outs add.
struct Linearization {
    enum Outcome: Hashable {
        case possible
        /// No order explains the result of the operation at this index.
        case impossible(at: Int)
        /// The search would need too much time or memory, for this reason.
        case unknown(String)
    }

    /// The limit on pending operations, and separately on open operations. Each occupies a *slot*,
    /// a number below this limit, so that a set of operations fits into the bits of a `SlotSet`.
    private static var maxConcurrency: Int { 128 }

    /// A state that is possible at one point of the history.
    private struct State: Hashable {
        var value: Int32
        /// The slots of the pending operations that have taken effect.
        var appliedPending = SlotSet()
        /// The slots of the open operations that have taken effect.
        var appliedOpen = SlotSet()
        /// True if an open operation wrote the value and nothing has needed it yet. Only an
        /// operation that needs the value may follow; otherwise the open operation was pointless.
        var isValueUnused = false

        /// Returns true if `action` may take effect next. Only a cas can follow an unused value. A
        /// write would overwrite the value, and a pending read of it would already have used it.
        func allows(_ action: RegisterOperation.Action) -> Bool {
            if case .cas = action { true } else { !isValueUnused }
        }
    }

    private let operations: [RegisterOperation]
    /// The number of states that the search may still visit.
    private var budget: Int
    private var states: [State]

    /// The index of the pending operation in each slot; nil for a free slot.
    private var pendingOperationBySlot: [Int?] = []
    /// The slot of each pending operation, by the operation's index.
    private var slotByPendingOperation: [Int: Int] = [:]

    /// The index of the open operation in each slot. These slots are never freed.
    private var openOperationBySlot: [Int] = []
    /// The slots of equal open operations, which are used in invocation order.
    private var openSlotsByAction: [RegisterOperation.Action: [Int]] = [:]
    /// The keys of `openSlotsByAction` in insertion order.
    private var openActions: [RegisterOperation.Action] = []

    /// Checks `operations` on a register that starts with one of `values`. Visits at most `budget`
    /// states. The value 0 stands for null.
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
        return search.run()
    }

    private init(_ operations: [RegisterOperation], from values: [Int32], budget: Int) {
        states = values.map { State(value: $0) }
        self.operations = operations
        self.budget = budget
    }

    private mutating func run() -> Outcome {
        for event in Self.events(of: operations) {
            if event.isCompletion {
                guard complete(event.operation) else {
                    // The message names the default budget.
                    if budget <= 0 { return .unknown("more than a million states are possible") }
                    return .impossible(at: event.operation)
                }
            } else {
                guard invoke(event.operation) else {
                    return .unknown("more than \(Self.maxConcurrency) operations are concurrent")
                }
            }
        }
        return .possible
    }

    // MARK: The events of the history

    private struct Event {
        let historyIndex: Int
        let operation: Int
        let isCompletion: Bool

        /// Orders by position in the history. At the same position, an invocation comes first.
        func precedes(_ other: Event) -> Bool {
            if historyIndex != other.historyIndex { return historyIndex < other.historyIndex }
            return !isCompletion && other.isCompletion
        }
    }

    /// Returns the events in history order, without the open operations that explain nothing.
    private static func events(of operations: [RegisterOperation]) -> [Event] {
        let usefulOpen = usefulOpenOperations(operations)
        var events: [Event] = []
        for (index, operation) in operations.enumerated() {
            if operation.isOpen, !usefulOpen.contains(index) { continue }
            events.append(
                Event(
                    historyIndex: operation.invocationIndex, operation: index, isCompletion: false))
            if let completion = operation.completionIndex {
                events.append(Event(historyIndex: completion, operation: index, isCompletion: true))
            }
        }
        events.sort { $0.precedes($1) }
        return events
    }

    /// Returns the open operations that lead to a value that a read or a cas needs.
    private static func usefulOpenOperations(_ operations: [RegisterOperation]) -> Set<Int> {
        var neededValues: Set<Int32> = []
        for operation in operations where !operation.isOpen {
            switch operation.action {
            case .read(let value), .cas(let value, _): neededValues.insert(value)
            case .write: break
            }
        }

        // A useful cas needs a value in turn: if a read needs 2, an open `cas(1, 2)` is useful, and
        // then so is an open `write(1)`. Repeat until no more are found.
        var useful: Set<Int> = []
        var previousCount: Int
        repeat {
            previousCount = useful.count
            for (index, operation) in operations.enumerated() where operation.isOpen {
                switch operation.action {
                case .write(let value) where neededValues.contains(value):
                    useful.insert(index)
                case .cas(let from, let to) where neededValues.contains(to) && from != to:
                    useful.insert(index)
                    neededValues.insert(from)
                default: break
                }
            }
        } while useful.count > previousCount
        return useful
    }

    // MARK: Invocations

    /// Gives an operation a slot. Returns false if none is free.
    private mutating func invoke(_ index: Int) -> Bool {
        operations[index].isOpen ? addOpen(index) : addPending(index)
    }

    private mutating func addOpen(_ index: Int) -> Bool {
        let slot = openOperationBySlot.count
        guard slot < Self.maxConcurrency else { return false }

        let action = operations[index].action
        if openSlotsByAction[action] == nil { openActions.append(action) }
        openSlotsByAction[action, default: []].append(slot)
        openOperationBySlot.append(index)
        return true
    }

    private mutating func addPending(_ index: Int) -> Bool {
        let slot = pendingOperationBySlot.firstIndex { $0 == nil } ?? pendingOperationBySlot.count
        guard slot < Self.maxConcurrency else { return false }

        if slot == pendingOperationBySlot.count { pendingOperationBySlot.append(nil) }
        pendingOperationBySlot[slot] = index
        slotByPendingOperation[index] = slot

        // A read takes effect immediately in each state whose value it matches.
        let operation = operations[index]
        if operation.isRead {
            for position in states.indices
            where operation.resultingValue(from: states[position].value) != nil {
                states[position].appliedPending.insert(slot)
            }
        }
        return true
    }

    // MARK: Completions

    /// Completes an operation, keeping only the states in which it has taken effect. Returns false
    /// if no state remains or the budget is exhausted.
    private mutating func complete(_ index: Int) -> Bool {
        guard let slot = slotByPendingOperation.removeValue(forKey: index) else { return true }

        // Search depth first from each state, until the operation has taken effect.
        var survivors = MinimalStates()
        var seen = Set(states)
        var unexplored = states
        while var state = unexplored.popLast() {
            if state.appliedPending.contains(slot) {
                // The slot becomes free for another operation.
                state.appliedPending.remove(slot)
                survivors.insert(state)
                continue
            }
            for successor in successors(of: state) where seen.insert(successor).inserted {
                unexplored.append(successor)
                budget -= 1
            }
            guard budget > 0 else { return false }
        }

        pendingOperationBySlot[slot] = nil
        states = survivors.states
        return !states.isEmpty
    }

    private func successors(of state: State) -> [State] {
        var successors: [State] = []

        // Each pending operation that has not taken effect yet, if it can on this value.
        for (slot, index) in pendingOperationBySlot.enumerated() {
            guard let index, !state.appliedPending.contains(slot) else { continue }
            guard state.allows(operations[index].action),
                let value = operations[index].resultingValue(from: state.value)
            else { continue }

            var successor = state
            successor.value = value
            successor.appliedPending.insert(slot)
            successor.isValueUnused = false
            successors.append(applyingReads(to: successor))
        }

        // Of each group of equal open operations, the next one, if it changes the value.
        for action in openActions where state.allows(action) {
            let firstUnapplied = openSlotsByAction[action]?.first {
                !state.appliedOpen.contains($0)
            }
            guard let slot = firstUnapplied,
                let value = operations[openOperationBySlot[slot]].resultingValue(from: state.value),
                value != state.value
            else { continue }

            var successor = state
            successor.value = value
            successor.appliedOpen.insert(slot)
            successor = applyingReads(to: successor)
            let wasRead = successor.appliedPending != state.appliedPending
            successor.isValueUnused = !wasRead
            successors.append(successor)
        }
        return successors
    }

    private func applyingReads(to state: State) -> State {
        var state = state
        for (slot, index) in pendingOperationBySlot.enumerated() {
            if let index, case .read(let value) = operations[index].action, value == state.value {
                state.appliedPending.insert(slot)
            }
        }
        return state
    }

    // MARK: Sets of states and slots

    /// A set of states without the *dominated* ones, which have used more open operations than an
    /// otherwise equal state.
    ///
    /// For example, a state that has used the open operations {a} dominates one that has used
    /// {a, b}. It may still apply b or not, so it explains every future that the other explains.
    private struct MinimalStates {
        /// The `appliedOpen` sets of the states. A key is a state with that set left empty.
        private var openSets: [State: [SlotSet]] = [:]
        /// The keys of `openSets` in insertion order, which makes the search deterministic.
        private var keys: [State] = []

        mutating func insert(_ state: State) {
            let key = State(value: state.value, appliedPending: state.appliedPending)
            var sets = openSets[key] ?? []
            if sets.isEmpty { keys.append(key) }

            let isDominated = sets.contains { $0.isSubset(of: state.appliedOpen) }
            if isDominated { return }
            sets.removeAll { state.appliedOpen.isSubset(of: $0) }
            sets.append(state.appliedOpen)
            openSets[key] = sets
        }

        var states: [State] {
            keys.flatMap { key in
                (openSets[key] ?? []).map { set in
                    State(value: key.value, appliedPending: key.appliedPending, appliedOpen: set)
                }
            }
        }
    }

    /// A set of slots, with one bit for each.
    private struct SlotSet: Hashable {
        private var bits: UInt128 = 0

        private static func bit(_ slot: Int) -> UInt128 { 1 << UInt128(slot) }

        func contains(_ slot: Int) -> Bool { (bits & Self.bit(slot)) != 0 }
        func isSubset(of other: SlotSet) -> Bool { (bits & other.bits) == bits }
        mutating func insert(_ slot: Int) { bits |= Self.bit(slot) }
        mutating func remove(_ slot: Int) { bits &= ~Self.bit(slot) }
    }
}
