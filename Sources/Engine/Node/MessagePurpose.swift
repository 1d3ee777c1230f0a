import Text

/// The purpose of a message, as its protocol declares it for each verb.
///
/// The wire format, traces and traffic counts know only the coarser `Message.Kind`, in which every
/// purpose but `dissemination` counts as a repair.
package enum MessagePurpose: Hashable, Sendable {
    /// The message spreads new values.
    case dissemination
    /// The message finds or replaces lost values, as in anti-entropy.
    case repair
    /// The message steers the protocol, and carries no values.
    case control
    /// The message carries the state of a computation, such as a share of push-sum's average. Any
    /// values that it also carries are not the reason for sending it.
    case computation

    /// The kind that stands for the purpose on the wire.
    var kind: Message.Kind { self == .dissemination ? .dissemination : .repair }
}

package struct MessageVerb: Hashable, Sendable {
    package let name: String
    package let purpose: MessagePurpose

    package init(_ name: String, _ purpose: MessagePurpose) {
        self.name = name
        self.purpose = purpose
    }
}

/// The description of a control message for people, in the terms of its protocol.
package struct MessageWords: Hashable, Sendable {
    /// The words that replace the verb, such as `ping, n7 suspect`; nil to show the verb.
    package var label: String?
    /// An explanation of the message's numbers; nil if the label needs none.
    package var details: String?
}

extension Message.Content {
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
    /// A message may have been sent before the cluster switched to `rule`. So a built-in verb that
    /// `rule` does not declare is looked up in all built-in rules.
    package func purpose(under rule: DisseminationRule? = nil) -> MessagePurpose {
        guard kind != .dissemination else { return .dissemination }

        guard let name = controlMessage?.verb else { return .repair }

        // The verbs of a protocol file are unrelated to the built-in verbs, even if they have the
        // same names.
        if controlMessage?.isFromProtocolFile == true {
            return valueCount == 0 ? .control : .repair
        }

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
        if isFromProtocolFile { return rawContentWords }

        for rule in DisseminationRule.all {
            if let words = rule.traits.wording.message?(self) { return words }
        }
        return nil
    }

    /// The numbers and the data as they are, for a protocol file, whose meaning is unknown.
    private var rawContentWords: MessageWords {
        let maxShownNumbers = 24
        let maxDataLength = 400

        var parts: [String] = []
        if !numbers.isEmpty {
            parts.append("numbers \(numberTexts.listed(atMost: maxShownNumbers))")
        }
        if !data.isEmpty { parts.append(dataText.shortened(to: maxDataLength)) }
        return MessageWords(details: parts.isEmpty ? nil : parts.joined(separator: ", "))
    }
}
