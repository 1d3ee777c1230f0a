import Engine
import Text

/// The sentence that a protocol puts below the map. It has two possible sources:
///
/// - The `colorMarking`, with which the protocol colours its nodes, may have a caption. Its *tone*
///   says whether it reports a success or a warning, and decides its colour.
/// - The protocol may report a main result, its `headline`.
///
/// Each is about one broadcast value or about the whole cluster, and comes in several versions,
/// longest first. The `focus` is the value that the map is about.
extension ClusterPane {
    /// Returns the protocol's own sentence for the row below the picture; nil if it has none, and
    /// empty if no version of the sentence fits into `columns`.
    ///
    /// The sentence is the caption of the colour marking, unless `givesResult` replaces it with the
    /// protocol's main result. Pass true if no other pane on the screen shows that result.
    package func protocolCaption(within columns: Int, prefersHeadline givesResult: Bool = true)
        -> StyledText?
    {
        let marking = colorMarking
        var versions = marking?.caption?.versions ?? []
        var tone = marking?.caption?.tone ?? .neutral

        if givesResult, let result = resultForCaption {
            versions = result.captions
            // A result has no tone of its own. It borrows that of the marking if both are about the
            // same value, or both about the whole cluster, for which `value` is nil.
            let hasSameSubject = result.value == marking?.value
            if !hasSameSubject { tone = .neutral }
        }
        guard !versions.isEmpty else { return nil }

        let style: Style =
            switch tone {
            case .neutral: .plain
            case .success: .pass
            case .warning: .warning
            }
        let longestThatFits = versions.first { $0.columns <= columns } ?? ""
        return StyledText(longestThatFits, style)
    }

    /// The protocol's main result, if it is worded as a caption and is about what the map shows.
    private var resultForCaption: ProtocolState.Headline? {
        guard let result = snapshot.protocolState.headline, !result.captions.isEmpty else {
            return nil
        }
        let isAboutWholeCluster = result.value == nil
        return isAboutWholeCluster || result.value == focus?.value ? result : nil
    }
}
