package import Checkers
import Engine
package import Maelstrom

/// A Maelstrom service that nodes may call, such as a key-value store. It is reached over the
/// network like a node, but partitions never affect it.
///
/// For example, a node sends `{"type": "read", "key": "sum"}` to the address `lin-kv`, and gets
/// `{"type": "read_ok", "value": 3}`.
protocol Service: Sendable {
    static var supportedRequestTypes: [String] { get }

    /// Executes a request of `client`, which is the calling node, and returns the reply's fields.
    mutating func reply(to request: JSONObject, from client: String) -> JSONObject
}

/// The services of a cluster, with their random streams.
package struct Services: Sendable {
    /// The addresses of all services, in a fixed order.
    package static let addresses = ["lin-kv", "seq-kv", "lww-kv", "lin-tso"]

    /// The service at each of the `addresses`.
    private var services: [any Service]

    /// If `isSequential` is true, clients of `seq-kv` never see it go back in time. In Maelstrom
    /// they may if they are 32 or more changes behind.
    package init(seed: UInt64, isSequential: Bool) {
        // The two random stores get separate streams, told apart by `index`.
        services = [
            KeyValueStore(),
            SequentialStore(
                random: RandomStream(seed: seed, purpose: .service), isMonotonic: isSequential),
            LastWriteWinsStore(random: RandomStream(seed: seed, purpose: .service, index: 1)),
            TimestampOracle(),
        ]
    }

    /// Executes a request to the service at `index` in `addresses`.
    ///
    /// Returns the body of the reply. An unsupported request gets no reply; `remark` then describes
    /// the node's mistake for the report.
    package mutating func reply(
        to request: JSONObject, at index: Int, from client: String
    ) -> (body: JSONObject?, remark: ReplyMistake?) {
        let supportedTypes = type(of: services[index]).supportedRequestTypes
        guard supportedTypes.contains(request.type) else {
            let requestedType = (request["type"] ?? .null).summary
            let remark = ReplyMistake(
                "asked \(Self.addresses[index]) for \(requestedType), which is unsupported",
                advice: "It supports \(supportedTypes.joined(separator: ", ")). There is no reply.")
            return (nil, remark)
        }

        var body = services[index].reply(to: request, from: client)
        body["in_reply_to"] = request["msg_id"] ?? .null
        return (body, nil)
    }
}

/// `lin-tso`: a timestamp oracle, which issues increasing integers.
private struct TimestampOracle: Service {
    static let supportedRequestTypes = ["ts"]
    private var nextTimestamp = 0

    mutating func reply(to request: JSONObject, from client: String) -> JSONObject {
        defer { nextTimestamp += 1 }
        return ["type": "ts_ok", "ts": JSONValue(nextTimestamp)]
    }
}
