import Drawing
import Engine

/// The log of events, beside a small map on a wide screen.
enum LogView: DashboardView {
    static let kind = ViewKind.log

    static let panes = [PaneSource(.log) { state, _ in LogPane(state) }]

    static func layOut(_ layout: inout ScreenLayout) { layout.layOutBesideMap(.log, from: 116) }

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

extension PaneKind {
    static let log = PaneKind("log", in: .log)
}

extension LogPane {
    init(_ state: DashboardState) {
        self.init(
            entries: state.run.cluster.details.entries, filter: state.run.views.log.filter,
            offset: state.run.views.log.offset,
            glyphs: state.glyphs, keys: state.keys, names: state.run.cluster.snapshot.names,
            hasValues: state.run.cluster.snapshot.answers == nil,
            answers: state.run.cluster.details.answers,
            messages: state.run.cluster.details.messages,
            printed: state.run.cluster.fileStatus.printed)
    }
}
