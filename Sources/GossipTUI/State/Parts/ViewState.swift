import Drawing
import Engine

/// The open view, and the user's place in each view: filters, scroll positions and zoom.
///
/// Only the `mainPane` is stored, and the open view follows from it.
///
/// The user sees the spread as a view of its own, but it is stored as a variant of the map view:
///
///     on the screen    current    spread.isShown    namedView
///     the map          .map       false             .map
///     the spread       .map       true              .spread
struct ViewState: Hashable {
    /// The pane that has priority on the screen. It determines the view.
    var mainPane = PaneKind.cluster
    /// True if the main pane has the whole screen.
    var isZoomed = false
    var menuRow = Parameter.topology
    var spread = SpreadState()
    @Indirect var log = LogBrowser()
    var values = ValuesBrowser()
    @Indirect var messages = MessageBrowser()
    /// The animation after a change of topology; nil if there is none.
    @Indirect var transition: LayoutTransition?

    /// Returns the views for a new run of `nodeCount` nodes. The same view stays open, but scroll
    /// positions and selected messages are dropped, because they refer to the old run.
    func forNewRun(nodeCount: Int) -> ViewState {
        var next = ViewState(mainPane: mainPane, isZoomed: isZoomed, menuRow: menuRow)
        next.spread.isShown = spread.isShown
        next.log.filter = log.filter

        // The log cannot stay filtered by a node that the new cluster does not have.
        if let node = log.filter.node, node.index >= nodeCount { next.log.filter.node = nil }
        return next
    }

    /// The open view. Setting it also ends the zoom.
    var current: ViewKind {
        get { mainPane.view }
        set {
            mainPane = newValue.defaultMainPane
            isZoomed = false
        }
    }

    var showsSpread: Bool { current == .map && spread.isShown }

    var namedView: ViewKind { showsSpread ? .spread : current }

    /// Opens `view` with all its panes. Unlike setting `current`, this also chooses between the map
    /// and the spread.
    mutating func open(_ view: ViewKind) {
        if view == .map { spread.isShown = false }
        if view == .spread { spread.isShown = true }
        current = view == .spread ? .map : view
    }

    mutating func apply(_ action: ViewAction, in context: ActionContext, showsLog: Bool)
        -> ActionResult
    {
        let snapshot = context.cluster.snapshot
        switch action {
        // Going to the next or previous view keeps the zoom, which setting `current` would end.
        case .next: mainPane = ViewKind.allCases.element(1, after: current).defaultMainPane
        case .previous: mainPane = ViewKind.allCases.element(-1, after: current).defaultMainPane
        case .open(let view): open(view)
        case .show(let pane): mainPane = pane
        case .toggleStatistics: current = current == .map ? .statistics : .map
        case .toggleSpread: if current == .map { spread.isShown.toggle() } else { open(.spread) }
        case .toggleUplink: if mainPane == .uplink { current = .map } else { mainPane = .uplink }
        case .zoom(let wanted):
            isZoomed = wanted ?? !isZoomed
            let key = context.keys.label(for: .view(.zoom(nil)))
            if isZoomed { return .notice("\(key) brings the other panes back") }
        case .scroll(let distance):
            // The same keys scroll the log if it is shown, and otherwise the table of values.
            if showsLog {
                log.scroll(by: distance, eventCount: context.cluster.details.eventCount)
            } else {
                values.scroll(by: distance, valueCount: snapshot.valueCount)
            }
        case .filterLog(let filter):
            mainPane = .log
            log = LogBrowser(filter: filter ?? log.nextFilter(in: snapshot.scenario))
            return .notice("the log shows \(snapshot.names.naming(log.filter.words))")
        }
        return .done
    }
}
