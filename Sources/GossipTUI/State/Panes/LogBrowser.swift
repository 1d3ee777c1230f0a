import Engine
import Formats

/// The user's filter of the event log, and the position in it.
///
/// The log normally follows the newest events. Scrolling back freezes it, so that new events do not
/// move the lines that the user is reading. Scrolling all the way forward releases it again.
struct LogBrowser: Hashable {
    var filter = LogFilter()
    /// The event count when the user began to scroll, which freezes the log; nil if the log follows
    /// the newest events.
    var end: Int?
    /// The number of events scrolled away, counted back from `end`.
    var offset = 0

    /// Returns the filter to show when the user asks for the next filter.
    ///
    /// The usual order is all events, and then each kind of event alone. A protocol file can also
    /// print lines. Their filter comes after that of all events.
    func nextFilter(in scenario: Scenario) -> LogFilter {
        let hasProtocolFile = scenario.protocolFile != nil
        let showsAllEvents = filter.kinds == Journal.Kind.allCases
        guard hasProtocolFile, showsAllEvents else { return filter.next }

        // A filter without any kind of event stands for the printed lines.
        return LogFilter(kinds: [], node: filter.node)
    }

    /// Scrolls by `lines`, to newer events if positive, in a run with `eventCount` events.
    mutating func scroll(by lines: Int, eventCount: Int) {
        // The journal keeps only its latest `capacity` events.
        offset = min(max(0, offset - lines), Journal.capacity)
        if offset == 0 {
            end = nil
        } else if end == nil {
            end = eventCount
        }
    }
}
