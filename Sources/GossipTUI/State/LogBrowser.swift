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
}

extension DashboardState {
    /// The filter after the present one. With a protocol file, its printed lines come first.
    var nextLogFilter: LogFilter {
        let filter = run.views.log.filter
        let isNext =
            run.cluster.snapshot.scenario.protocolFile != nil
            && filter.kinds == Journal.Kind.allCases
        return isNext ? LogFilter(kinds: [], node: filter.node) : filter.next
    }

    /// Opens the log at its newest events that pass `filter`.
    mutating func filterLog(by filter: LogFilter) {
        run.views.mainPane = .log
        run.views.log = LogBrowser(filter: filter)
        notice = "the log shows \(run.cluster.snapshot.names.naming(filter.words))"
    }

    mutating func scrollLog(by lines: Int) {
        var log = run.views.log
        log.offset = min(max(0, log.offset - lines), Journal.capacity)
        log.end = log.offset == 0 ? nil : log.end ?? run.cluster.details.eventCount
        run.views.log = log
    }
}
