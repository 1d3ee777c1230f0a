extension KafkaHistory {
    func name(ofKey key: Int32) -> String { keys.values[Int(key)].plainText }

    /// Returns the key and the message as text, such as `key 7, message 3`.
    func keyAndMessage(of message: Int32) -> String {
        "key \(name(ofKey: messages[Int(message)].key)), message \(text(ofMessage: message))"
    }

    func text(ofMessage message: Int32) -> String { "\(messages[Int(message)].value)" }

    /// Returns all operations on a key, in the order in which clients saw their outcomes.
    func keyHistory(ofKey key: Int32) -> [Evidence] {
        let lines = operations.indices.flatMap { index in
            operations[index].steps.compactMap { step -> Evidence? in
                switch step {
                case .send(let entry) where messages[Int(entry.message)].key == key:
                    return sendEvidence(of: entry.message)
                case .poll(key, let entries):
                    return evidence(in: index, "polled " + text(of: entries))
                case .assign(let keys):
                    return keys.contains(key) ? evidence(in: index, "was assigned the key") : nil
                default: return nil
                }
            }
        }
        return Self.merged(lines.inHistoryOrder)
    }

    private static let emptyPoll = "polled nothing"

    /// Returns the lines with each client's consecutive empty polls merged into one line.
    private static func merged(_ keyHistory: [Evidence]) -> [Evidence] {
        var lines: [Evidence] = []
        var emptyPolls: [Int: (line: Int, count: Int)] = [:]
        for line in keyHistory {
            guard line.text == emptyPoll, let (index, count) = emptyPolls[line.process] else {
                emptyPolls[line.process] =
                    line.text == emptyPoll ? (line: lines.count, count: 1) : nil
                lines.append(line)
                continue
            }
            emptyPolls[line.process] = (index, count + 1)
            lines[index] = Evidence(
                line.process, at: lines[index].moment, "\(emptyPoll), \(count + 1) times")
        }
        return lines
    }

    private func text(of entries: [Entry]) -> String {
        guard !entries.isEmpty else { return "nothing" }
        let texts = entries.prefix(8).map { entry in
            "\(entry.offset.map { "\($0)" } ?? "?"): \(messages[Int(entry.message)].value)"
        }
        return "{" + texts.joined(separator: ", ") + (entries.count > 8 ? ", …}" : "}")
    }

    /// Returns a line of evidence, at the time when the client saw the operation's outcome.
    func evidence(in operation: Int, _ text: String) -> Evidence {
        let operation = operations[operation]
        return Evidence(operation.process, at: operation.end ?? operation.begin, text)
    }

    /// Returns the evidence that a message was sent; nil if no client sent it.
    func sendEvidence(of message: Int32) -> Evidence? {
        let message = messages[Int(message)]
        return message.sendOperation.map { sender in
            let offset = message.observations.first { $0.operation == sender }?.offset
            let ending =
                switch operations[sender].outcome {
                case .ok: offset.map { ", and got offset \($0)" } ?? ""
                case .failed: ", which failed"
                case .indeterminate, .open: ", and got no reply"
                }
            return evidence(in: sender, "sent \(message.value)" + ending)
        }
    }

    /// Returns the evidence that an operation observed a message at an offset.
    func offsetEvidence(of message: Int32, at offset: Int) -> Evidence? {
        let observation = messages[Int(message)].observations.first { $0.offset == offset }
        return observation.flatMap { observation in
            observation.operation == messages[Int(message)].sendOperation
                ? sendEvidence(of: message)
                : evidence(
                    in: observation.operation,
                    "polled \(messages[Int(message)].value) at offset \(offset)")
        }
    }

    /// Returns the evidence that a message was polled; nil if no client polled it.
    func pollEvidence(of message: Int32) -> Evidence? {
        messages[Int(message)].firstPollOperation.map {
            evidence(in: $0, "polled \(messages[Int(message)].value)")
        }
    }
}
