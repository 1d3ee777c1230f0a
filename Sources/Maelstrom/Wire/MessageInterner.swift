package import Engine

/// A two-way mapping between the JSON values that clients broadcast (Maelstrom calls them messages)
/// and the consecutive numbers that the engine uses for them. Here, the "number" of a value is
/// always its `ValueID`, and a value such as `70` is called an integer.
///
/// Equal values share a number. If their texts differ, as those of `{"a":1,"b":2}` and
/// `{"b":2,"a":1}` do, the text that was added first is kept. After the values `70`, `"a"` and
/// `[1]`, which get the numbers 0, 1 and 2, the interner holds:
///
///     texts    70,"a",[1],
///     bounds   0  3   7   11
package struct MessageInterner: Sendable {
    /// The JSON texts of all values in the order of their numbers, each followed by a comma. A list
    /// of values with consecutive numbers, such as the usual reply to a read, is thus one slice.
    private var texts: [UInt8] = []
    /// The text of value i, with its comma, is in `bounds[i]..<bounds[i + 1]`.
    private var bounds = [0]

    // Three tables find the number of a value: for small integers, other integers, and the rest.

    /// `smallIntegers[i]` is the number of the integer i, or `absent`. Maelstrom's values are
    /// 0, 1, 2 …, and an array finds them several times as fast as a dictionary.
    private var smallIntegers: [Int32] = []
    /// The entry of an integer that has not been added. An optional would double the array's size.
    private static var absent: Int32 { -1 }
    /// The integers from 0 to just below this limit count as small. Their array takes up to 4 MB.
    private static let smallIntegerLimit = 1 << 20
    /// The numbers of the remaining integers that fit in an `Int`: negative and large integers.
    private var otherIntegers: [Int: ValueID] = [:]
    /// The numbers of all other values, keyed by the hash of the value. If the values themselves
    /// were the keys, each would be stored twice: here and in `texts`.
    private var numbersByHash: [Int: ValueID] = [:]

    private var valueCount: Int { bounds.count - 1 }

    /// Creates an empty interner.
    package init() {}

    // MARK: From values to numbers

    /// Returns the number of `message`, adding it if it is new. O(size of the message), plus
    /// sorting the members of objects.
    package mutating func number(of message: JSONValue) -> ValueID {
        // As JSON values, -0 and 0 differ, but `integer` is 0 for both. So -0 is found by its hash.
        if let integer = message.integer, message != Self.negativeZero {
            return number(of: integer)
        }

        // Two values may have the same hash. If a key is taken by another value, try the next key
        // (linear probing), until the value or a free key is found.
        var key = message.hashValue
        while let known = numbersByHash[key] {
            if self.message(known) == message { return known }
            key &+= 1
        }

        message.write(into: &texts)
        let number = finishText()
        numbersByHash[key] = number
        return number
    }

    private static let negativeZero = JSONValue.number(JSONNumber(validated: "-0"))

    /// Returns the number of an integer, adding it if it is new.
    mutating func number(of integer: Int) -> ValueID {
        guard (0..<Self.smallIntegerLimit).contains(integer) else {
            if let known = otherIntegers[integer] { return known }
            let number = add(integer)
            otherIntegers[integer] = number
            return number
        }

        if integer >= smallIntegers.count {
            smallIntegers += repeatElement(Self.absent, count: integer + 1 - smallIntegers.count)
        }
        if smallIntegers[integer] == Self.absent { smallIntegers[integer] = add(integer).rawValue }
        return ValueID(Int(smallIntegers[integer]))
    }

    private mutating func add(_ integer: Int) -> ValueID {
        texts.append(decimal: integer)
        return finishText()
    }

    /// Ends the text that was added to `texts`, and returns its number.
    private mutating func finishText() -> ValueID {
        let number = ValueID(valueCount)
        texts.append(UInt8(ascii: ","))
        bounds.append(texts.count)
        return number
    }

    // MARK: From numbers to values

    /// Returns the value with this number, which must come from this interner.
    package func message(_ number: ValueID) -> JSONValue {
        do throws(JSONSyntaxError) {
            return try JSONValue(parsing: text(number))
        } catch {
            preconditionFailure("the text of value \(number) is not JSON: \(error)")
        }
    }

    /// Returns a value's JSON text without its comma.
    private func text(_ number: ValueID) -> ArraySlice<UInt8> {
        texts[bounds[number.index]..<(bounds[number.index + 1] - 1)]
    }

    /// Returns the length of a value's JSON text with a comma.
    func size(of number: ValueID) -> Int { bounds[number.index + 1] - bounds[number.index] }

    func write(_ number: ValueID, into line: inout [UInt8]) { line += text(number) }

    /// Appends the JSON texts of values with commas between them: `70,"a",[1]`.
    func write(_ numbers: some Sequence<ValueID>, into line: inout [UInt8]) {
        // Adjacent texts are copied together: the numbers 0, 1, 2, 7, 8 take two copies. `pending`
        // is the range of `texts` that is still to be copied.
        var pending = 0..<0
        for number in numbers {
            let start = bounds[number.index]
            if start != pending.upperBound {
                // This text does not follow the pending range. Copy that range, and begin another.
                line += texts[pending]
                pending = start..<start
            }
            pending = pending.lowerBound..<bounds[number.index + 1]
        }

        // Leave out the comma after the last value.
        if !pending.isEmpty { line += texts[pending.lowerBound..<(pending.upperBound - 1)] }
    }
}
