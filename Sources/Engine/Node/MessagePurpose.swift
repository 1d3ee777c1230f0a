import Text

/// The purpose of a message, as its protocol declares it.
///
/// The wire, traces and traffic counts know only `Message.Kind`, which tells dissemination from
/// everything else.
package enum MessagePurpose: Hashable, Sendable {
    /// The message spreads new values.
    case dissemination
    /// The message finds or replaces lost values, as in anti-entropy.
    case repair
    /// The message steers the protocol, and carries no values.
    case control
    /// The message carries the state of a computation. Its values only ride along.
    case computation

    /// The kind that stands for the purpose on the wire.
    var kind: Message.Kind { self == .dissemination ? .dissemination : .repair }
}

/// A verb of a protocol's control messages, with their purpose.
package struct MessageVerb: Hashable, Sendable {
    package let name: String
    package let purpose: MessagePurpose

    package init(_ name: String, _ purpose: MessagePurpose) {
        self.name = name
        self.purpose = purpose
    }
}

/// A control message in its protocol's words.
package struct MessageWords: Hashable, Sendable {
    /// The words that replace the verb, such as `ping, n7 suspect`; nil to show the verb.
    package var label: String?
    /// The meaning of the message's numbers; nil if the label says all.
    package var details: String?
}

extension Message.Content {
    /// Creates a message with a declared verb.
    init(
        _ verb: MessageVerb, payload: Message.Payload = .batch([]), naming named: [ValueID] = [],
        numbers: [Int] = []
    ) {
        self.init(
            kind: verb.purpose.kind, payload: payload,
            controlMessages: [ControlMessage(verb.name, naming: named, numbers: numbers)])
    }

    /// Returns the purpose that `rule` declares for the message's verb, or else the purpose that
    /// its kind implies.
    ///
    /// A message may be older than a switch of protocols, so the built-in rules are asked too.
    package func purpose(under rule: DisseminationRule? = nil) -> MessagePurpose {
        guard kind != .dissemination else { return .dissemination }
        guard let name = controlMessage?.verb else { return .repair }

        // The verbs of a protocol file have no built-in meaning.
        if controlMessage?.isFromFile == true { return valueCount == 0 ? .control : .repair }

        let verb =
            rule?.traits.messages.verbs.first { $0.name == name }
            ?? Self.builtInVerbs.first { $0.name == name }
        return verb?.purpose ?? .repair
    }

    private static let builtInVerbs = DisseminationRule.all.flatMap(\.traits.messages.verbs)
}

extension ControlMessage {
    /// The message in the words of the protocol that recognizes it; nil if none has words for it.
    package var words: MessageWords? {
        if isFromFile {
            var parts = numbers.isEmpty ? [] : ["numbers \(numberTexts.listed(atMost: 24))"]
            if !data.isEmpty { parts.append(dataText.shortened(to: 400)) }
            return MessageWords(details: parts.isEmpty ? nil : parts.joined(separator: ", "))
        }

        for rule in DisseminationRule.all {
            if let words = rule.traits.wording.message?(self) { return words }
        }
        return nil
    }
}
