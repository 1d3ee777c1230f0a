/// A message of anti-entropy with version vectors, and its encoding as a `ControlMessage`.
///
/// A node sends its `VersionVector` in `compare`. From it, the peer sees which values each side
/// lacks, and can reply with `tell`.
enum VectorMessage: Hashable, Sendable {
    /// Starts an exchange with the sender's vector.
    case compare(VersionVector)
    /// Carries any values that the receiver may lack. `request` is the sender's own vector if the
    /// sender also wants the values that are missing from it, and otherwise nil.
    case tell([SequencedValue], request: VersionVector? = nil)

    enum Verb: String {
        case compare, tell
    }

    /// Decodes a message; nil if the vector of a `compare` or the entries of a `tell` are
    /// malformed. Any verb but `compare` is read as `tell`, and a malformed request as none.
    init?(_ controlMessage: ControlMessage, carrying values: [ValueID], nodeCount: Int) {
        var numbers = controlMessage.numbers[...]
        if controlMessage.verb == Verb.compare.rawValue {
            guard let vector = VersionVector(numbers, nodeCount: nodeCount) else { return nil }
            self = .compare(vector)
        } else if let entries = [SequencedValue](values, &numbers, nodeCount: nodeCount) {
            // Decoding the entries has removed their numbers, and the rest is the request.
            self = .tell(entries, request: VersionVector(request: numbers, nodeCount: nodeCount))
        } else {
            return nil
        }
    }

    func content(_ kind: Message.Kind) -> Message.Content {
        switch self {
        case .compare(let vector):
            return Message.Content(
                kind, carrying: [], ControlMessage(Verb.compare.rawValue, numbers: vector.numbers))
        case .tell(let entries, let request):
            let numbers = entries.numbers + VersionVector.numbers(ofRequest: request)
            return Message.Content(
                kind, carrying: entries.map(\.value),
                ControlMessage(Verb.tell.rawValue, numbers: numbers))
        }
    }
}

extension NodeHost {
    mutating func send(repair message: VectorMessage, to destination: NodeID) {
        send(message.content(.repair), to: destination)
    }
}
