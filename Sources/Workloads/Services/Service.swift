import Engine
package import Histories
package import Maelstrom

/// A program of Maelstrom's that nodes may call, such as a key-value store. It is reached over the
/// network like a node, and never cut off.
protocol Service: Sendable {
    /// The types of requests that it knows.
    static var requests: [String] { get }

    /// Carries out a request of `client`, and returns the fields of the reply.
    mutating func reply(to request: JSONObject, from client: String) -> JSONObject
}

/// The services of a cluster, with their random numbers.
package struct Services: Sendable {
    /// The addresses of all services, in a fixed order.
    package static let names = ["lin-kv", "seq-kv", "lww-kv", "lin-tso"]

    private var services: [any Service]
    /// The writes to `lin-kv` and `seq-kv`, which have a newest value for each key.
    private var writes: [WriteLog]

    /// Creates the services without any data.
    ///
    /// If `isSequential` is true, clients of `seq-kv` never see it go back. In Maelstrom they do if
    /// they are more than 32 changes behind. `storesOffsets` is true if the numbers that nodes
    /// store are offsets of messages.
    package init(seed: UInt64, isSequential: Bool, storesOffsets: Bool = false) {
        writes = [WriteLog(storesOffsets: storesOffsets), WriteLog(storesOffsets: storesOffsets)]
        services = [
            KeyValueStore(),
            SequentialStore(
                random: RandomStream(seed: seed, purpose: .service), isMonotonic: isSequential),
            LastWriteStore(random: RandomStream(seed: seed, purpose: .service, index: 1)),
            TimestampOracle(),
        ]
    }

    /// Carries out a request to the service at `place` in `names`.
    ///
    /// Returns the body of the reply, and a remark if the request wrote over a change of another
    /// client. A request that the service does not know gets a remark and no reply.
    package mutating func reply(
        to request: JSONObject, at place: Int, from client: String
    ) -> (body: JSONObject?, remark: Remark?) {
        let (known, name) = (type(of: services[place]).requests, Self.names[place])
        guard known.contains(request.type) else {
            let remark = Remark(
                "asked \(name) for \((request["type"] ?? .null).summary), which it does not know",
                advice: "It knows \(known.joined(separator: ", ")). There is no reply.")
            return (nil, remark)
        }
        var body = services[place].reply(to: request, from: client)
        let remark =
            place < writes.count ? writes[place].record(request, body, of: client, in: name) : nil
        body["in_reply_to"] = request["msg_id"] ?? .null
        return (body, remark)
    }
}

/// `lin-tso`: whole numbers in order, each given out once.
private struct TimestampOracle: Service {
    static let requests = ["ts"]
    private var next = 0

    mutating func reply(to request: JSONObject, from client: String) -> JSONObject {
        defer { next += 1 }
        return ["type": "ts_ok", "ts": JSONValue(next)]
    }
}

/// Notices clients of a key-value store that write over a change which they have not seen.
private struct WriteLog: Sendable {
    /// True if the numbers that nodes store are offsets. Nobody changes an offset by a difference,
    /// so none is lost with the one before it.
    let storesOffsets: Bool
    private var latest: [JSONValue: (value: JSONValue, writer: String)] = [:]
    /// The values that each client has read and not replaced since, by their keys. `isOld` is true
    /// if there was a newer one already.
    private var read: [String: [JSONValue: (value: JSONValue, isOld: Bool)]] = [:]

    init(storesOffsets: Bool) { self.storesOffsets = storesOffsets }

    /// Adds a request with its reply. Returns a remark if it removes the change of another client.
    mutating func record(
        _ request: JSONObject, _ reply: JSONObject, of client: String, in store: String
    ) -> Remark? {
        let type = request.type
        let key = request["key"] ?? .null
        if type == "read" {
            let value = reply["value"] ?? .null
            let newest = latest[key]?.value ?? .null
            read[client, default: [:]][key] = (value, isOld: value != newest)
            return nil
        }
        if reply["type"] == "error" { return nil }
        let known = read[client]?.removeValue(forKey: key)
        let former = latest[key]
        latest[key] = (request[type == "write" ? "value" : "to"] ?? .null, client)
        guard type == "write", let known, let former, former.writer != client,
            former.value != known.value, !storesOffsets || request["value"]?.isWholeNumber != true
        else { return nil }
        return Remark(
            known.isOld
                ? "wrote over \(key.summary) in \(store) what it had made of an old state: "
                    + "\(former.writer) had changed it before, and that change is lost"
                : "wrote over \(key.summary) in \(store), which \(former.writer) had changed since it "
                    + "was read: that change is lost",
            advice: "Change shared values with cas, and read them again if it fails.")
    }
}
