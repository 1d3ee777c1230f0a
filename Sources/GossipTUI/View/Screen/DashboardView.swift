import Drawing

/// A view of the main screen, such as the map or the log: its panes, their layout, its keys and its
/// footer. The user switches between the views in the row below the panes.
///
/// A view is a type without instances, has a folder of its own, and is listed in `ViewKind.views`
/// below.
protocol DashboardView: Sendable {
    static var kind: ViewKind { get }
    /// The panes that belong to the view, the main pane first. There is at least one.
    static var panes: [PaneFactory] { get }
    /// The key bindings that the view adds to the dashboard's, such as the key that opens it.
    static var keys: [KeyBinding] { get }

    /// Places panes in the layout's body, which has at least 20 columns and 4 rows.
    static func layOut(_ layout: inout ScreenLayout)
    /// Returns the footer's keys that matter most in this view.
    static func footer(in state: DashboardState) -> FooterKeys
    /// Returns the action for a key that the view treats specially in `state`; nil to leave the key
    /// its usual action.
    static func action(for key: Key, in state: DashboardState) -> Action?
    /// Handles an action that the view treats specially; returns nil to leave it to the dashboard.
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

struct PaneFactory: Sendable {
    let kind: PaneKind
    /// Returns the label for a small screen, on which the pane is reduced to one line of summary;
    /// nil to use the name of `kind`.
    let smallScreenLabel: @Sendable (ClusterState) -> String?
    let pane: @Sendable (DashboardState, ScreenLayout) -> any Pane

    init(
        _ kind: PaneKind,
        smallScreenLabel: @escaping @Sendable (ClusterState) -> String? = { _ in nil },
        pane: @escaping @Sendable (DashboardState, ScreenLayout) -> any Pane
    ) {
        self.kind = kind
        self.smallScreenLabel = smallScreenLabel
        self.pane = pane
    }
}

// MARK: From names to views and panes

extension ViewKind {
    /// All views, in the order in which the row below the panes lists them. The first is the
    /// default.
    private static let views: [any DashboardView.Type] = [
        MapView.self,
        MessagesView.self,
        NodesView.self,
        StatisticsView.self,
        LogView.self,
    ]

    /// The view of this name; the default view if no view has the name.
    var definition: any DashboardView.Type { Self.views.first { $0.kind == self } ?? Self.views[0] }

    /// The pane that has priority unless the user asks for another.
    var defaultMainPane: PaneKind { definition.panes[0].kind }
}

extension ViewKind: CaseIterable, RawRepresentable {
    static let allCases = views.map { $0.kind }

    /// The names that the user can type: those of all views, and `spread`, which opens the map view
    /// on the broadcast tree.
    static let typeableKinds = allCases.flatMap { $0 == .map ? [$0, .spread] : [$0] }

    /// Creates the name that the user has typed; nil unless it is one of `typeableKinds`.
    init?(rawValue: String) {
        guard let kind = Self.typeableKinds.first(where: { $0.rawValue == rawValue }) else {
            return nil
        }
        self = kind
    }
}

extension PaneKind {
    /// The factory for the pane of this name. For an unknown name, it is that of the main pane.
    var factory: PaneFactory {
        let factories = view.definition.panes
        return factories.first { $0.kind == self } ?? factories[0]
    }
}
