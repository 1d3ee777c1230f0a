import Drawing
import Engine

/// The open view, and the user's place in each view: filters, scroll positions and zoom.
///
/// This is a part of `RunState`. A *view* is a tab of the dashboard, and consists of *panes*. Only
/// the `mainPane` is stored, and the open view follows from it.
///
/// The *spread*, the tree along which a value travelled, is a view of its own to the user. Here it
/// is the map view with `spread.isShown`: `current` is then `.map`, and `namedView` is `.spread`.
struct ViewState: Hashable {
    /// The pane that has priority on the screen. It determines the view.
    var mainPane = PaneKind.cluster
    /// True if the main pane has the whole screen.
    var isZoomed = false
    /// The selected row of the menu.
    var menuRow = Parameter.topology
    var spread = SpreadState()
    @Indirect var log = LogBrowser()
    var values = ValuesBrowser()
    @Indirect var messages = MessageBrowser()
    /// The animation after a change of topology; nil if there is none.
    @Indirect var transition: LayoutTransition?

    /// Returns the views for a new run of `nodeCount` nodes, without positions in the old run.
    func next(nodeCount: Int) -> ViewState {
        var next = ViewState(mainPane: mainPane, isZoomed: isZoomed, menuRow: menuRow)
        next.spread.isShown = spread.isShown
        next.log.filter = log.filter
        if let node = log.filter.node, node.index >= nodeCount { next.log.filter.node = nil }
        return next
    }

    /// The open view. Setting it shows all its panes.
    var current: ViewKind {
        get { mainPane.view }
        set {
            mainPane = newValue.mainPane
            isZoomed = false
        }
    }

    /// True if the screen shows the spread.
    var showsSpread: Bool { current == .map && spread.isShown }

    /// The view as the user calls it, which tells the spread from the map.
    var namedView: ViewKind { showsSpread ? .spread : current }

    /// Opens a view with all its panes. Unlike `current`, this tells the spread from the map.
    mutating func open(_ named: ViewKind) {
        if named == .map || named == .spread { spread.isShown = named == .spread }
        current = named == .spread ? .map : named
    }

    /// Applies `action`. `showsLog` is true if the log is on the screen.
    mutating func apply(_ action: ViewAction, in context: ActionContext, showsLog: Bool)
        -> ActionResult
    {
        let snapshot = context.cluster.snapshot
        switch action {
        case .next: mainPane = ViewKind.allCases.element(1, after: current).mainPane
        case .previous: mainPane = ViewKind.allCases.element(-1, after: current).mainPane
        case .open(let view): open(view)
        case .show(let pane): mainPane = pane
        case .toggleStatistics: current = current == .map ? .statistics : .map
        case .toggleSpread: if current == .map { spread.isShown.toggle() } else { open(.spread) }
        case .toggleUplink: if mainPane == .uplink { current = .map } else { mainPane = .uplink }
        case .zoom(let wanted):
            isZoomed = wanted ?? !isZoomed
            let key = context.keys.label(for: .view(.zoom(nil)))
            if isZoomed { return .notice("\(key) brings the other panes back") }
        case .scroll(let lines) where showsLog:
            log.scroll(by: lines, eventCount: context.cluster.details.eventCount)
        // Without the log, the same keys scroll the table of values sideways.
        case .scroll(let columns): values.scroll(by: columns, valueCount: snapshot.valueCount)
        case .filterLog(let filter):
            mainPane = .log
            log = LogBrowser(filter: filter ?? log.nextFilter(in: snapshot.scenario))
            return .notice("the log shows \(snapshot.names.naming(log.filter.words))")
        }
        return .done
    }
}
