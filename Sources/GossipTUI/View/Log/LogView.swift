import Drawing
import Engine

/// The view `log`: a `LogPane` with the events of the run, beside a small map if the screen is
/// wide enough.
enum LogView: DashboardView {
    static let kind = ViewKind.log

    static let panes = [
        PaneFactory(.log) { state, _ in
            LogPane(state.run.cluster, state.run.views.log, state.preferences)
        }
    ]

    private static let minColumnsWithMap = 116

    static func layOut(_ layout: inout ScreenLayout) {
        layout.layOutBesideMap(.log, from: minColumnsWithMap)
    }

    static func footer(in state: DashboardState) -> FooterKeys {
        FooterKeys(actions: [
            .view(.next), .view(.filterLog(nil)), .view(.scroll(-10)), .time(.togglePause),
            .time(.step(nil)),
        ])
    }
}

extension ViewKind {
    static let log = ViewKind(named: "log")
}

extension PaneKind { static let log = PaneKind("log", in: .log) }
