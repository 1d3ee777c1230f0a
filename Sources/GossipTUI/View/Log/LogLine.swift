import Drawing
import Engine
import Formats
import Text

/// One event, in the three columns of the `LogPane`:
///
/// ```
/// time     location  text
/// 0:12.34  n8        learns 1240 from n3
/// ```
struct LogLine {
    let entry: NumberedEvent
    let glyphs: GlyphSet
    var names = NodeNames()
    /// False if real nodes run a workload that broadcasts no values, such as a counter.
    var hasValues = true
    /// The content of a reply in a workload with keys, such as logs or transactions; nil for other
    /// events.
    var answer: KeyedAnswer?
    /// The text that stands for the event's message, request or reply. Only real nodes that
    /// broadcast no values have such texts.
    var summary: String?

    /// The most columns for a list of nodes in the `location`, and for the content of a message.
    private static let maxNodeListColumns = 12
    private static let maxContentColumns = 24

    var time: String { entry.instant.preciseClockText }

    /// The node or link, `n3` or `n3→n8`; empty for events of the whole cluster.
    var location: StyledText {
        switch entry.event {
        case .sent(let message), .delivered(let message), .dropped(let message, _),
            .duplicated(let message):
            .label(names[message.source] + glyphs.arrow + names[message.destination])
        case .learned(let node, _, _), .believed(let node, _, _): .label(names[node])
        case .invoked(let operation), .completed(let operation), .timedOut(let operation),
            .failed(let operation, _):
            .label(names[operation.node])
        case .nodes(let nodes, _):
            // `NodeGroup` writes the nodes with their default names, which `naming` replaces.
            .label(names.naming("\(NodeGroup.nodes(nodes))").shortened(to: Self.maxNodeListColumns))
        case .changed, .cut, .impaired, .entered: .empty
        }
    }

    /// The description of the event. The `usualText` assumes that nodes broadcast values, so the
    /// texts for other workloads come first.
    var text: StyledText { textWithSummary ?? textWithoutValues ?? usualText }

    private var textWithSummary: StyledText? {
        guard let summary else { return nil }
        return switch entry.event {
        case .sent: .metric(summary)
        case .invoked: .label("is asked ") + .metric(summary)
        case .completed: .label("replies ") + .metric(summary)
        default: nil
        }
    }

    /// The description in a workload without values; nil if the `usualText` will do.
    private var textWithoutValues: StyledText? {
        guard !hasValues else { return nil }
        switch entry.event {
        case .sent: return .label("is sent")
        case .delivered:
            let (verb, _) = entry.event.verbAndObject(names)
            return .label(verb)
        case .invoked: return .label("gets a request")
        case .completed: return answer?.words ?? .label("replies")
        default: return nil
        }
    }

    /// The event's own verb and object, such as `learns` and `1240 from n3`.
    private var usualText: StyledText {
        let (verb, object) = entry.event.verbAndObject(names)
        return switch entry.event {
        case .sent(let message), .delivered(let message):
            StyledText(verb + " ", style)
                + .metric(InFlightPane.text(of: message.content, columns: Self.maxContentColumns))
        // The event's own words are "restarts without any values", which is false for a node that
        // has stored its values. The event does not say which kind of node it is.
        case .nodes(_, .restarted): StyledText("restarts", style)
        case .learned: StyledText(verb, style) + .label(" " + object)
        case _ where object.isEmpty: StyledText(verb, style)
        default: StyledText(verb + " ", style) + .metric(object)
        }
    }

    private var style: Style {
        switch entry.event {
        case .sent(let message) where message.content.purpose() == .repair: .repair
        // These events list the links that are now cut or impaired. With none, the fault has ended.
        case .cut(.none), .impaired([]): .pass
        case .dropped(_, .cut), .cut: .cut
        case .dropped(_, .down): .crashed
        case .dropped, .duplicated, .timedOut, .failed, .impaired: .warning
        case .learned: .informed
        case .nodes(_, let change): change.style
        case .changed, .entered: .metric
        default: .label
        }
    }
}

extension KeyedAnswer {
    /// The reply as a verb and its objects:
    ///
    /// ```
    /// does 41: r5 w6  40: w13          a transaction read 5 and wrote 6 at key 41, and so on
    /// puts 7 into log 9 at offset 3    the node appended a client's message to a log
    /// shows 9: 3 to 5                  the node returned the offsets 3 to 5 of log 9
    /// ```
    fileprivate var words: StyledText {
        switch self {
        case .steps(let steps):
            return .label("does ")
                + Self.list(steps, by: \.key) { $0.map(\.text).joined(separator: " ") }
        case .messages(let sightings):
            // A sighting is a client's message at an offset of a log.
            guard let first = sightings.first else { return .label("has nothing new") }
            if first.isNew {
                return .label("puts ") + .metric("\(first.message)")
                    + .label(" into log \(first.key) at offset ")
                    + .metric("\(first.offset)")
            }
            return .label("shows ")
                + Self.list(sightings, by: \.key) { sightingsInLog in
                    let offsets = sightingsInLog.map(\.offset)
                    let least = offsets.min() ?? 0
                    let most = offsets.max() ?? 0
                    return least == most ? "\(least)" : "\(least) to \(most)"
                }
        }
    }

    /// Formats the elements grouped by key, with keys in order of first appearance.
    private static func list<Element>(
        _ elements: [Element], by keyOf: (Element) -> Int, _ describe: ([Element]) -> String
    ) -> StyledText {
        var keys: [Int] = []
        for key in elements.map(keyOf) where !keys.contains(key) { keys.append(key) }

        let groups = keys.map { key -> StyledText in
            .label("\(key): ") + .metric(describe(elements.filter { keyOf($0) == key }))
        }
        return .joining(groups)
    }
}

extension NodeChange {
    var style: Style {
        switch self {
        case .killed: .crashed
        case .restarted: .warning
        case .paused, .resumed: .paused
        }
    }
}
