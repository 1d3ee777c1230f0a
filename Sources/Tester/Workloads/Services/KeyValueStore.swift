import Checkers
import Maelstrom

/// `lin-kv`: a linearizable key-value store that nodes may call. `SequentialStore` and
/// `LastWriteWinsStore`, which are weaker, use it to execute a request on one of their states.
///
/// It serves reads, writes, and compare-and-set (cas):
///
///     {"type": "read", "key": "sum"}
///     {"type": "write", "key": "sum", "value": 3}
///     {"type": "cas", "key": "sum", "from": 3, "to": 5, "create_if_not_exists": true}
struct KeyValueStore: Service {
    static let supportedRequestTypes = ["read", "write", "cas"]
    private static let missingKeyError: JSONObject = [
        "type": "error", "code": 20, "text": "key does not exist",
    ]

    var values: [JSONValue: JSONValue] = [:]

    mutating func reply(to request: JSONObject, from client: String) -> JSONObject {
        let key = request["key"] ?? .null
        switch request.type {
        case "read":
            guard let value = values[key] else { return Self.missingKeyError }
            return ["type": "read_ok", "value": value]
        case "write":
            values[key] = request["value"] ?? .null
            return ["type": "write_ok"]
        default:  // "cas", the only other supported type.
            return compareAndSet(key, request)
        }
    }

    private mutating func compareAndSet(_ key: JSONValue, _ request: JSONObject) -> JSONObject {
        if let value = values[key] {
            let expected = request["from"] ?? .null
            guard value == expected else {
                let text = "current value \(value) is not \(expected)"
                return ["type": "error", "code": 22, "text": .string(text)]
            }
        } else {
            // As in Maelstrom, which is written in Clojure, all but null and false count as true.
            let option = request["create_if_not_exists"] ?? .null
            let mayCreate = option != .null && option != .bool(false)
            guard mayCreate else { return Self.missingKeyError }
        }

        values[key] = request["to"] ?? .null
        return ["type": "cas_ok"]
    }
}
