extension ProtocolTraits {
    /// The English in which screens and reports describe a rule. No run depends on it.
    package struct Wording: Sendable {
        /// The receivers of a value in a few words.
        package let summary: String
        /// A description of the rule's built-in loss recovery; nil if it relies on anti-entropy.
        package var ownRepair: String?
        /// The reason why a node with a value may never send it to a neighbour, as a predicate.
        package var omission: String?
        /// The names of the settings in a library that implements the rule, keyed by our names;
        /// empty if the rule models no library.
        package var settingNames: [String: String] = [:]
        /// Returns the name to show for a verb in a trace; nil to show the verb.
        var verbName: (@Sendable (String) -> String?)?
        /// Returns the words that follow the rule's name to state its own settings: ` with k = 2`.
        package var settingsPhrase: @Sendable (DisseminationRule) -> String = { _ in "" }
        /// Returns a sentence about own settings that contradict each other; nil if there are none.
        package var contradiction: (@Sendable (DisseminationRule) -> String?)?
        /// Returns a warning about own settings that do not take effect as given; nil if all do.
        package var adjustment: (@Sendable (DisseminationRule) -> String?)?
        /// Returns a sentence if results with values of this size are known to be unreliable.
        package var limitOfModel: (@Sendable (_ valueSize: Int) -> String?)?
        /// Returns the words for one of the rule's control messages; nil for any other message.
        var message: (@Sendable (ControlMessage) -> MessageWords?)?
    }
}

extension DisseminationRule {
    /// Returns the name under which screens and reports show a verb: `ping-req` for SWIM's `ask`.
    ///
    /// Counts may be older than a switch of protocols, so all built-in rules are asked. The verbs
    /// of a protocol file are its own.
    package func displayName(ofVerb verb: String) -> String {
        guard traits.file == nil else { return verb }
        return Self.all.compactMap { $0.traits.wording.verbName?(verb) }.first ?? verb
    }
}
