/// An operation on a register, reduced to what `Linearization` needs.
///
/// Each distinct value is replaced by a number, and 0 stands for null. A *history index* is the
/// position of an event among all invocations and completions. For example, `.cas(1, 2)` with the
/// indices 4 and 9 changed the value from 1 to 2 at some point between the events 4 and 9.
struct RegisterOperation: Sendable {
    private static var nullValue: Int32 { 0 }

    enum Action: Hashable, Sendable {
        /// A read that returned a value. As in Maelstrom, a read of null is possible whatever the
        /// register holds.
        case read(Int32)
        case write(Int32)
        /// A compare-and-set from the first value to the second.
        case cas(Int32, Int32)
    }

    let action: Action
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

    var readsNull: Bool { action == .read(Self.nullValue) }

    /// Returns the same operation with `transform` applied to its values.
    func mappingValues(_ transform: (Int32) -> Int32) -> RegisterOperation {
        let mapped: Action =
            switch action {
            case .read(let value): .read(transform(value))
            case .write(let value): .write(transform(value))
            case .cas(let from, let to): .cas(transform(from), transform(to))
            }
        return RegisterOperation(
            action: mapped, invocationIndex: invocationIndex, completionIndex: completionIndex)
    }

    /// Returns the register's value after the operation; nil if the operation cannot take effect
    /// while the register holds `current`.
    func resultingValue(from current: Int32) -> Int32? {
        switch action {
        case .read(let value): (value == Self.nullValue || value == current) ? current : nil
        case .write(let value): value
        case .cas(let from, let to): from == current ? to : nil
        }
    }
}
