import Checkers
import Engine
import Maelstrom

/// The values that clients broadcast or add to a set, as they appear in requests and in replies.
extension ValueID {
    /// Clients add 0, 1, 2 and so on, and are assumed to stay below this limit.
    private static var clientNumberLimit: Int { 1 << 24 }

    /// Creates the value with this number; nil if it is negative or not below the limit.
    init?(ofClient number: Int) {
        guard (0..<Self.clientNumberLimit).contains(number) else { return nil }
        self.init(number)
    }
}

extension JSONObject {
    /// The value that a client's request adds to the set; nil for other messages. It is 3 for
    /// `{"type":"broadcast","message":3}` and for `{"type":"add","element":3}`.
    var addedValue: ValueID? {
        let key: String
        switch type {
        case "broadcast": key = "message"
        case "add": key = "element"
        default: return nil
        }
        guard let number = self[key]?.integer else { return nil }
        return ValueID(ofClient: number)
    }
}

extension TrafficLog.Message {
    var addedValue: ValueID? { body.addedValue }

    /// The values in the reply to a client's read, such as `{"type":"read_ok","messages":[3,4]}`.
    /// The list is under `messages` in the broadcast workload, and under `value` in that of a set.
    var shownValues: ValueSet {
        if let longReadList { return longReadList.values }

        let list = (body["messages"] ?? body["value"])?.arrayOrEmpty ?? []
        return ValueSet(list.compactMap { $0.integer.flatMap(ValueID.init(ofClient:)) })
    }
}
