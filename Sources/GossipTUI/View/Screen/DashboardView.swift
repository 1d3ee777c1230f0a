import Drawing

/// A view of the main screen, such as the map or the log: its panes, their layout, its keys and its
/// footer. The user switches between the views in the row below the panes.
///
/// A view is a type without instances, in a folder of its own, and is listed in `ViewKind.views`
/// below. `ViewKind` and `PaneKind` are only names, by which the state refers to a view and a pane.
/// `ViewState` keeps the user's place in a view.
protocol DashboardView: Sendable {
    static var kind: ViewKind { get }
    /// The panes that belong to the view, the main pane first. There is at least one.
    static var panes: [PaneSource] { get }
    /// Further rows for the key table, such as the key that opens the view.
    static var keys: [KeyBinding] { get }

    /// Places panes in the layout's body, which has at least 20 columns and 4 rows.
    static func layOut(_ layout: inout ScreenLayout)
    /// Returns the footer's keys that matter most in this view.
    static func footer(in state: DashboardState) -> FooterKeys
    /// Returns the action of a key that has a meaning of its own now; nil for its usual meaning.
    static func action(for key: Key, in state: DashboardState) -> Action?
    /// Handles an action that has a meaning of its own in this view; otherwise returns nil.
    static func respond(to action: Action, in state: inout DashboardState) -> ActionResult?
}

extension DashboardView {
    static var keys: [KeyBinding] { [] }

    static func layOut(_ layout: inout ScreenLayout) { layout.fillWithMainPane() }

    static func footer(in state: DashboardState) -> FooterKeys {
        FooterKeys(actions: [.view(.next)] + FooterKeys.experiments)
    }

    static func action(for key: Key, in state: DashboardState) -> Action? { nil }
    static func respond(to action: Action, in state: inout DashboardState) -> ActionResult? { nil }
}

/// The recipe for one pane of a view: it creates the pane from the parts of the state that the pane
/// shows.
struct PaneSource: Sendable {
    let kind: PaneKind
    /// Returns the name before the summary line; nil for the name of `kind`.
    let name: @Sendable (ClusterState) -> String?
    /// Creates the pane for the current frame.
    let pane: @Sendable (DashboardState, ScreenLayout) -> any Pane

    init(
        _ kind: PaneKind, name: @escaping @Sendable (ClusterState) -> String? = { _ in nil },
        pane: @escaping @Sendable (DashboardState, ScreenLayout) -> any Pane
    ) {
        self.kind = kind
        self.name = name
        self.pane = pane
    }
}

// MARK: From names to views and panes

extension ViewKind {
    /// All views, in the order of their row. The first is the default.
    private static let views: [any DashboardView.Type] = [
        MapView.self,
        MessagesView.self,
        NodesView.self,
        StatisticsView.self,
        LogView.self,
    ]

    /// The view of this name.
    var definition: any DashboardView.Type { Self.views.first { $0.kind == self } ?? Self.views[0] }

    /// The pane that has priority unless the user asks for another.
    var mainPane: PaneKind { definition.panes[0].kind }
}

extension ViewKind: CaseIterable, RawRepresentable {
    static let allCases = views.map { $0.kind }

    /// The views that can be opened by name. The spread, the tree along which a value travelled,
    /// shares the map's place in the row.
    static let named = allCases.flatMap { $0 == .map ? [$0, .spread] : [$0] }

    init?(rawValue: String) {
        self.init(named: rawValue)
        guard Self.named.contains(self) else { return nil }
    }
}

extension PaneKind {
    /// The recipe for the pane of this name.
    var source: PaneSource {
        let sources = view.definition.panes
        return sources.first { $0.kind == self } ?? sources[0]
    }
}
