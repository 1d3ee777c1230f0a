import Engine
import Formats

/// The user's filter of the log, and the position in it.
struct LogBrowser: ViewState {
    var filter = LogFilter()
    /// The event count when the user began to scroll, which freezes the log; nil if the log follows
    /// the newest events.
    var end: Int?
    /// The number of events scrolled away, counted from `end`.
    var offset = 0

    /// Keeps the filter, unless its node no longer exists.
    mutating func reset(nodeCount: Int) {
        self = LogBrowser(filter: filter)
        if let node = filter.node, node.index >= nodeCount { filter.node = nil }
    }
}

extension DashboardState {
    var logBrowser: LogBrowser {
        get { views[LogBrowser.self] }
        set { views[LogBrowser.self] = newValue }
    }

    /// The filter after the present one. With a protocol file, its printed lines come first.
    var nextLogFilter: LogFilter {
        let filter = logBrowser.filter
        let isNext = snapshot.scenario.protocolFile != nil && filter.kinds == Journal.Kind.allCases
        return isNext ? LogFilter(kinds: [], node: filter.node) : filter.next
    }

    /// Opens the log at its newest events that pass `filter`.
    mutating func filterLog(by filter: LogFilter) {
        mainPane = .log
        logBrowser = LogBrowser(filter: filter)
        notice = "the log shows \(snapshot.names.naming(filter.words))"
    }

    mutating func scrollLog(by lines: Int) {
        var log = logBrowser
        log.offset = min(max(0, log.offset - lines), Journal.capacity)
        log.end = log.offset == 0 ? nil : log.end ?? details.eventCount
        logBrowser = log
    }
}
