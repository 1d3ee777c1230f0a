import Drawing
import Engine
import Files
import Formats
import JSON

/// The files that the dashboard can export.
struct Exports {
    let screen: Canvas
    /// The session and the report of the cluster; in a race, of the first cluster.
    let session: Session
    let report: RunReport
    let table: MetricsTable
    /// The recorded numbers, which are written beside the `table`; nil if there are none.
    var curves: CurveTable?
    /// The name of the first cluster of a race; nil if there is no race.
    var contender: String?
    /// The folder of a run of real nodes, which has no session; nil for a simulated cluster.
    var store: String?
    let theme: Theme
    /// The recording of the last minute; nil without one.
    let cast: String?
    /// The files that this session wrote, which may be replaced unless they have changed since.
    var ownFiles: Set<FileVersion> = []

    /// The notice for the user, and the written files.
    struct Receipt: Equatable {
        let notice: String
        var files: [String] = []

        var versions: [FileVersion] { files.compactMap(FileVersion.init(path:)) }
    }

    /// The kinds of files, by their extension.
    enum Kind: String, CaseIterable {
        /// The session with its statistics.
        case json
        /// The statistics, a line for each stretch of the run.
        case csv
        /// The screen as text, and as a picture.
        case txt
        case svg
        /// The last minute of the screen.
        case cast

        /// The files that an export of this kind replaces.
        var replaced: [FileKind] {
            switch self {
            case .json: Self.sessions
            case .csv: MetricsTable.kinds + CurveTable.kinds
            case .txt: [Self.screen]
            case .svg: [ScreenSVG.kind]
            case .cast: [Asciicast.kind]
            }
        }

        /// Sessions with and without an engine. A report begins alike, but has no commands.
        private static let sessions = ["  \"engine\": %,\n", ""].map { engine in
            FileKind(start: "{\n  \"version\": \"%\",\n\(engine)  \"scenario\": {\n") {
                $0.contains("\n  \"commands\": [")
            }
        }

        /// Screens, whose header ends with the clock or with the value of a race.
        private static let screen = FileKind(start: " GossipTUI  ") {
            $0.prefixMatch(of: /.*  ([0-9:]+\.[0-9]{2}|value [0-9]+) *\n/) != nil
        }

        /// Writes `text` and a line break to `path`. An existing file is replaced only if it is of
        /// this kind, or one of `ownFiles`.
        func write(
            _ text: String, to path: String, ownFiles: Set<FileVersion> = []
        ) throws(SystemFailure) {
            var file = try AtomicFile(path: path, inPlaceOf: replaced, or: ownFiles)
            try file.write(text + "\n")
            try file.finish()
        }
    }

    /// Writes one file; its name decides the kind.
    func write(to path: String) -> Receipt {
        guard let kind = Kind.allCases.first(where: { path.hasSuffix(".\($0.rawValue)") }) else {
            let kinds = Kind.allCases.map { ".\($0.rawValue)" }.joined(separator: ", ")
            return Receipt(notice: "'\(path)' must end in \(kinds)")
        }
        if kind == .json, let store {
            return Receipt(notice: "real nodes have no session, but a log: \(store)/log.ndjson")
        }
        do throws(SystemFailure) {
            try write(kind, to: path)
        } catch {
            return Receipt(notice: "'\(path)' cannot be written: \(error)")
        }
        let part = kind == .json ? contender.map { " with \($0) only" } : nil
        let addition = kind == .csv ? writeCurves(beside: path) : Receipt(notice: "")
        return Receipt(
            notice: "wrote \(path)\(part ?? "")\(addition.notice)", files: [path] + addition.files)
    }

    /// Writes the `curves`, if there are any. The notice continues a list of written files.
    private func writeCurves(beside path: String) -> Receipt {
        guard let curves else { return Receipt(notice: "") }
        let path = CurveTable.path(beside: path)
        do {
            try Kind.csv.write(curves.text, to: path, ownFiles: ownFiles)
        } catch {
            return Receipt(notice: ", but not \(path): \(error)")
        }
        return Receipt(notice: " and \(path)", files: [path])
    }

    /// Writes all kinds, to the first free names.
    func writeAll() -> Receipt {
        let maxFiles = 999
        let isFree = { (number: Int) in
            !Kind.allCases.contains { LineFile.exists(at: "gossip-\(number).\($0.rawValue)") }
                && !LineFile.exists(at: CurveTable.path(beside: "gossip-\(number).csv"))
        }
        guard let number = (1...maxFiles).first(where: isFree) else {
            return Receipt(
                notice: "gossip-1 to gossip-\(maxFiles) exist already: use :export with a name")
        }
        let kinds = Kind.allCases.filter { $0 != .json || store == nil }
        let files = kinds.map { "gossip-\(number).\($0.rawValue)" }
        do throws(SystemFailure) {
            for (kind, file) in zip(kinds, files) { try write(kind, to: file) }
        } catch {
            return Receipt(notice: "gossip-\(number) cannot be written here: \(error)")
        }
        let endings = kinds.map { ".\($0.rawValue)" }.joined(separator: " ")
        let file = session.scenario.protocolFile.map { " --protocol \($0.path.shellWord)" } ?? ""
        let use =
            if let contender { "the session has \(contender) only" } else if let store {
                "--replay \(store.shellWord) shows the run again"
            } else { "--scenario gossip-\(number).json\(file) opens it again" }
        let addition = writeCurves(beside: "gossip-\(number).csv")
        return Receipt(
            notice: "wrote gossip-\(number) \(endings)\(addition.notice); \(use)",
            files: files + addition.files)
    }

    private func write(_ kind: Kind, to path: String) throws(SystemFailure) {
        try kind.write(text(of: kind), to: path, ownFiles: ownFiles)
    }

    /// Returns the content of a file, without its last line break.
    func text(of kind: Kind) -> String {
        switch kind {
        case .json: session.json(with: report).prettyDescription
        case .csv: table.text
        case .txt: screen.text
        case .svg: ScreenSVG(screen, in: theme).text
        case .cast: cast ?? ""
        }
    }
}
