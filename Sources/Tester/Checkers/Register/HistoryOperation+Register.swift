import JSON

/// Interprets a client's operation as one on a register.
///
/// Its `function` is `read`, `write` or `cas` (compare and set). Its key and its argument are
/// packed into one JSON value: the `result` if it succeeded, and otherwise the `request`.
extension HistoryOperation {
    /// The key and the argument of an operation on a register. A history with a single register has
    /// no keys, and the key is null. A successful read has its result as the argument.
    ///
    ///                     with key 5                   without a key
    ///     read, write     [5, 1]                       1
    ///     cas             [5, [1, 2]] or [5, 1, 2]     [1, 2]
    var keyAndArgument: (key: JSONValue, argument: JSONValue) {
        let value = outcome == .ok ? result : request

        // A cas with a flat list: `[5, 1, 2]`.
        if function == "cas", case .array(let parts) = value, parts.count == 3 {
            return (parts[0], .array([parts[1], parts[2]]))
        }

        // Only a pair can have a key.
        guard case .array(let pair) = value, pair.count == 2 else { return (.null, value) }

        // The pair of a cas has a key in `[5, [1, 2]]`, but not in `[1, 2]`.
        if function == "cas" {
            guard case .array = pair[1] else { return (.null, value) }
        }
        return (pair[0], pair[1])
    }

    /// The value that the operation would write; nil for a read.
    var writtenValue: JSONValue? {
        let argument = keyAndArgument.argument
        if function == "write" { return argument }
        if function == "cas" { return argument.arrayOrEmpty.last }
        return nil
    }

    /// The value that a successful read returned or a successful cas replaced; nil for a read of
    /// null, and for a write.
    var observedValue: JSONValue? {
        let argument = keyAndArgument.argument
        if function == "read", argument != .null { return argument }
        if function == "cas", argument.arrayOrEmpty.count == 2 { return argument.arrayOrEmpty[0] }
        return nil
    }

    /// A line of evidence about the operation, at the time of its completion, such as
    /// `cas from 1 to 2 (invoked at 0.040 s, failed)`.
    var registerEvidence: Evidence {
        let argument = keyAndArgument.argument
        let action =
            switch (function, argument) {
            case ("write", _): "write \(argument)"
            case ("cas", .array(let pair)) where pair.count == 2:
                "cas from \(pair[0]) to \(pair[1])"
            // A read has a value only if it succeeded.
            default: outcome == .ok ? "read \(argument)" : "read "
            }
        let ending =
            switch outcome {
            case .ok: ""
            case .failed: ", failed"
            case .indeterminate, .open: ", outcome unknown"
            }
        return evidence("\(action) (invoked at \(begin.text)\(ending))")
    }
}
