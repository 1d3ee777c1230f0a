/// Typed access to the keys of a request's body, for `Request.init(body:)`.
///
/// Each method throws if the value of its key has the wrong type. It also throws if the key is
/// missing, except that the `optional…` methods then return nil. The error names the request, the
/// key, the type expected and the value found. For `{"type":"init","node_id":5}`, it is
///
///     init: node_id must be a string, not 5
struct RequestFields {
    let body: JSONObject

    var kind: Request.Kind {
        get throws(RequestError) {
            let type: JSONValue = body["type"] ?? .null
            if let kind = Request.Kind(type) { return kind }

            guard case .string = type else {
                throw .malformed("type must be a string, not \(type.summary)")
            }
            let known = Request.Kind.allCases.map(\.rawValue).joined(separator: ", ")
            throw RequestError(
                code: .notSupported, text: "the type \(type.summary) is not one of \(known)")
        }
    }

    func value(_ key: String) throws(RequestError) -> JSONValue {
        guard let value = body[key] else {
            throw wrongValue(at: key, expected: "any JSON value", found: nil)
        }
        return value
    }

    func string(_ key: String) throws(RequestError) -> String {
        guard case .string(let string) = body[key] else {
            throw wrongValue(at: key, expected: "a string", found: body[key])
        }
        return string
    }

    func array(_ key: String) throws(RequestError) -> [JSONValue] {
        guard case .array(let elements) = body[key] else {
            throw wrongValue(at: key, expected: "an array", found: body[key])
        }
        return elements
    }

    func strings(_ key: String) throws(RequestError) -> [String] {
        try strings(in: body[key], called: key)
    }

    func optionalArray(_ key: String) throws(RequestError) -> [JSONValue]? {
        body[key] == nil ? nil : try array(key)
    }

    func optionalBool(_ key: String) throws(RequestError) -> Bool? {
        switch body[key] {
        case nil: return nil
        case .bool(let bool): return bool
        case let other: throw wrongValue(at: key, expected: "true or false", found: other)
        }
    }

    /// Reads a topology such as `{"n0":["n1"],"n1":["n0"]}`.
    func neighborLists(_ key: String) throws(RequestError) -> [Request.NeighborList] {
        guard case .object(let lists) = body[key] else {
            throw wrongValue(
                at: key, expected: "an object from each node to its neighbours", found: body[key])
        }

        var result: [Request.NeighborList] = []
        for list in lists.members {
            // An error refers to the list as, for example, `topology["n0"]`.
            let name = JSONValue.string(list.key).summary
            let neighbors = try strings(in: list.value, called: "\(key)[\(name)]")
            result.append(Request.NeighborList(node: list.key, neighbors: neighbors))
        }
        return result
    }

    /// Returns the strings in the array `value`. An error refers to the array as `name`.
    private func strings(
        in value: JSONValue?, called name: String
    ) throws(RequestError) -> [String] {
        guard case .array(let elements) = value else {
            throw wrongValue(at: name, expected: "an array of strings", found: value)
        }

        var strings: [String] = []
        for element in elements {
            guard case .string(let string) = element else {
                throw wrongValue(
                    at: name, expected: "an array of strings",
                    foundText: "an array with \(element.summary)")
            }
            strings.append(string)
        }
        return strings
    }

    // MARK: Gossip

    /// The body as gossip. It may ask for a reply in at most one of three ways: `pull` asks for all
    /// of the receiver's values, `digest` for the values missing from its list, and `wanted` for
    /// those in its list. With `digest` or `wanted`, a control message is ignored.
    ///
    ///     {"type":"gossip","messages":[7,8],"repair":true,"pull":true}
    ///     {"type":"gossip","messages":[],"repair":true,"digest":[7,8]}
    ///     {"type":"gossip","messages":[9],"repair":true,"wanted":[7]}
    var gossip: Gossip {
        get throws(RequestError) {
            let messages = try array("messages")
            let isRepair = try optionalBool("repair") ?? false
            let isPull = try optionalBool("pull") ?? false
            let digest = try optionalArray("digest")
            let wanted = try optionalArray("wanted")

            let questionCount = (isPull ? 1 : 0) + (digest == nil ? 0 : 1) + (wanted == nil ? 0 : 1)
            guard questionCount <= 1 else {
                throw .malformed("gossip: a request may have only one of pull, digest and wanted")
            }

            if let digest {
                guard messages.isEmpty else {
                    throw .malformed(
                        "gossip: messages must be empty if there is a digest, "
                            + "not \(messages.count) long")
                }
                return Gossip(messages: [], purpose: .digest(digest))
            }
            if let wanted { return Gossip(messages: messages, purpose: .wanted(wanted)) }

            // A pull has `"repair":true` as well, so `pull` takes precedence.
            let purpose: Gossip.Purpose =
                if isPull { .pull } else if isRepair { .repair } else { .dissemination }
            return Gossip(messages: messages, purpose: purpose, controlMessage: try controlMessage)
        }
    }

    /// The control message; nil if the body has no `says`. The keys `about`, `numbers` and `data`
    /// are optional:
    ///
    ///     {"type":"gossip","messages":[],"repair":true,"says":"graft","about":[7]}
    private var controlMessage: Gossip.ControlMessage? {
        get throws(RequestError) {
            if body["says"] == nil { return nil }

            var numbers: [Int] = []
            for element in try optionalArray("numbers") ?? [] {
                guard let number = element.integer else {
                    throw wrongValue(
                        at: "numbers", expected: "an array of whole numbers",
                        foundText: "an array with \(element.summary)")
                }
                numbers.append(number)
            }

            return Gossip.ControlMessage(
                verb: try string("says"), namedValues: try optionalArray("about") ?? [],
                numbers: numbers, data: body["data"] == nil ? "" : try string("data"))
        }
    }

    // MARK: Errors

    /// `found` is nil if the key is missing.
    private func wrongValue(
        at key: String, expected: String, found: JSONValue?
    ) -> RequestError {
        wrongValue(at: key, expected: expected, foundText: found?.summary)
    }

    private func wrongValue(at key: String, expected: String, foundText: String?) -> RequestError {
        let request = (try? kind)?.rawValue ?? "request"
        guard let foundText else {
            return .malformed("\(request): \(key) is missing; it must be \(expected)")
        }
        return .malformed("\(request): \(key) must be \(expected), not \(foundText)")
    }
}
