/// An operation on a single register, reduced to what `Linearization` needs.
///
/// Values are interned, and 0 stands for nil. For example, `.cas(1, 2)` with the indices 4 and 9
/// changed the value from 1 to 2 at some point between the history entries 4 and 9.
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

    /// True if the outcome is unknown.
    var isOpen: Bool { completionIndex == nil }

    var isRead: Bool { if case .read = action { true } else { false } }

    /// The values that the operation reads or writes.
    var values: [Int32] {
        switch action {
        case .read(let value), .write(let value): [value]
        case .cas(let from, let to): [from, to]
        }
    }

    /// Returns the register's value after the operation; nil if it cannot take effect in `state`.
    func resultingValue(from state: Int32) -> Int32? {
        switch action {
        case .read(let value): (value == 0 || value == state) ? state : nil
        case .write(let value): value
        case .cas(let from, let to): from == state ? to : nil
        }
    }
}
