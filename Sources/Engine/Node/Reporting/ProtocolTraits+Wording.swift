extension ProtocolTraits {
    /// The English in which screens and reports describe a rule. No run depends on it.
    ///
    /// A rule's own settings are those that no other rule has, such as GossipSub's D.
    package struct Wording: Sendable {
        /// The receivers of a value in a few words: `to all neighbours`.
        package let summary: String
        /// The words for the rule's built-in recovery of lost values: `compare vectors with the
        /// hub`. Nil if the rule has no such words.
        package var builtInRepairPhrase: String?
        /// The reason why nodes with a value did not send it to a neighbour, for an explanation of
        /// a lost value. It follows the words for those nodes: `did not have it in its mesh, …`.
        package var reasonForNotSending: String?
        /// The names of the settings in a library that implements the rule, keyed by our names;
        /// empty if the rule models no library.
        package var librarySettingNames: [String: String] = [:]
        /// Returns the name to show for a verb in a trace; nil to show the verb.
        var verbName: (@Sendable (String) -> String?)?
        /// Returns the words that follow the rule's name to state its own settings: ` with k = 2`.
        package var settingsPhrase: @Sendable (DisseminationRule) -> String = { _ in "" }
        /// Returns a sentence about own settings that contradict each other; nil if there are none.
        package var contradiction: (@Sendable (DisseminationRule) -> String?)?
        /// Returns a warning about own settings that do not take effect as given; nil if all do.
        package var adjustedSettingWarning: (@Sendable (DisseminationRule) -> String?)?
        /// Returns a sentence if results with values of this size are known to be unreliable.
        package var valueSizeCaveat: (@Sendable (_ valueSize: Int) -> String?)?
        /// Returns the words for one of the rule's control messages; nil for any other message.
        var message: (@Sendable (ControlMessage) -> MessageWords?)?
    }
}

extension DisseminationRule {
    /// Returns the name under which screens and reports show a verb: `ping-req` for SWIM's `ask`.
    ///
    /// The verb may come from statistics that began before a switch of protocols, so all built-in
    /// rules are asked for a name, and not only this rule. A protocol file chooses its own verbs,
    /// which are shown unchanged.
    package func displayName(ofVerb verb: String) -> String {
        let isProtocolFile = traits.file != nil
        if isProtocolFile { return verb }
        return Self.all.compactMap { $0.traits.wording.verbName?(verb) }.first ?? verb
    }
}
