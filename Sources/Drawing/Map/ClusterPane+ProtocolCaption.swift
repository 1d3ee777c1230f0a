import Engine
import Text

/// The sentence that a protocol puts below the map. It has two possible sources:
///
/// - The `colorMarking`, with which the protocol colours its nodes, may have a caption. Its *tone*
///   says whether it reports a success or a warning, and decides its colour.
/// - The protocol's `headline`, its main result, may be worded as a caption too.
///
/// The *subject* of each is one broadcast value, or nil for the whole cluster. Each sentence comes
/// in several versions, longest first.
extension ClusterPane {
    /// Returns the protocol's own sentence for the row below the picture; nil if it has none, and
    /// empty if no version of the sentence fits into `columns`.
    ///
    /// - Parameter prefersHeadline: True to use the headline, if there is one for the map, in place
    ///   of the marking's caption. Pass true if no other pane on the screen shows the headline.
    package func protocolCaption(within columns: Int, prefersHeadline: Bool = true) -> StyledText? {
        let marking = colorMarking
        var versions = marking?.caption?.versions ?? []
        var tone = marking?.caption?.tone ?? .neutral

        if prefersHeadline, let headline = headlineForCaption {
            versions = headline.captions
            // A headline has no tone of its own. It borrows the marking's if they share a subject.
            let headlineSubject: ValueID? = headline.value
            let markingSubject: ValueID? = marking?.value
            if headlineSubject != markingSubject { tone = .neutral }
        }
        guard !versions.isEmpty else { return nil }

        let style: Style =
            switch tone {
            case .neutral: .plain
            case .success: .pass
            case .warning: .warning
            }
        let longestThatFits = versions.first { $0.displayWidth <= columns } ?? ""
        return StyledText(longestThatFits, style)
    }

    /// The headline, if it is worded as a caption and is about the whole cluster or about the value
    /// that the map has in `focus`; otherwise nil.
    private var headlineForCaption: ProtocolState.Headline? {
        guard let headline = snapshot.protocolState.headline, !headline.captions.isEmpty else {
            return nil
        }
        let subject: ValueID? = headline.value
        return subject == nil || subject == focus?.value ? headline : nil
    }
}
