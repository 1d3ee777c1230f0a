import Engine
import Formats

/// The user's filter of the log, and the position in it.
struct LogBrowser: Hashable {
    var filter = LogFilter()
    /// The event count when the user began to scroll, which freezes the log; nil if the log follows
    /// the newest events.
    var end: Int?
    /// The number of events scrolled away, counted from `end`.
    var offset = 0

    /// Returns the filter that a key shows next. With a protocol file, the filter of all events is
    /// followed by that of the file's printed lines, which has no kinds of events.
    func nextFilter(in scenario: Scenario) -> LogFilter {
        let isPrintedNext = scenario.protocolFile != nil && filter.kinds == Journal.Kind.allCases
        return isPrintedNext ? LogFilter(kinds: [], node: filter.node) : filter.next
    }

    /// Scrolls by `lines`, to newer events if positive, in a run with `eventCount` events.
    mutating func scroll(by lines: Int, eventCount: Int) {
        offset = min(max(0, offset - lines), Journal.capacity)
        if offset == 0 {
            end = nil
        } else if end == nil {
            end = eventCount
        }
    }
}
