import Drawing
import Engine
import Files
import Formats
import JSON

/// The files that the dashboard can export, with everything that goes into them.
///
/// `write(to:)` writes one `Kind`, and `writeAll()` all that the run has, as `gossip-1.json`,
/// `gossip-1.csv` and so on. Neither throws: the `Receipt` tells the user what happened.
///
/// A run of real nodes has no session, but a log in its `store`.
struct Exports {
    let screen: Canvas
    /// The session and the report of the cluster; in a race, of the first cluster.
    let session: Session
    let report: RunReport
    let table: MetricsTable
    /// The metrics that a protocol file has recorded, for a second CSV file; nil if there are none.
    var curves: CurveTable?
    /// The name of the first cluster of a race, the only one in `session`; nil if there is no race.
    var contender: String?
    /// The folder of a run of real nodes; nil for a simulated cluster.
    var store: String?
    let theme: Theme
    /// The recording of the last minute, in asciicast format; nil if there is none.
    let cast: String?
    /// The files that earlier exports wrote, which may be replaced unless they have changed since.
    var ownFiles: Set<FileVersion> = []

    private var hasSession: Bool { store == nil }

    struct Receipt: Equatable {
        let notice: String
        var files: [String] = []

        /// The present versions of the files, for the `ownFiles` of later exports.
        var versions: [FileVersion] { files.compactMap(FileVersion.init(path:)) }
    }

    /// Writes the kind that the name in `path` asks for. A CSV file gets any `curves` beside it.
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

        if kind == .json, let contender {
            return Receipt(notice: "wrote \(path) with \(contender) only", files: [path])
        }
        guard kind == .csv else { return Receipt(notice: "wrote \(path)", files: [path]) }

        let writtenCurves = writeCurves(beside: path)
        return Receipt(
            notice: "wrote \(path)\(writtenCurves.clause)", files: [path] + writtenCurves.files)
    }

    /// Writes all kinds that the run has, under the first free name: `gossip-1`, `gossip-2` etc.
    func writeAll() -> Receipt {
        let maxNumber = 999
        guard let number = (1...maxNumber).first(where: { Self.isFree("gossip-\($0)") }) else {
            return Receipt(
                notice: "gossip-1 to gossip-\(maxNumber) exist already: use :export with a name")
        }
        let name = "gossip-\(number)"

        let kinds = Kind.allCases.filter { $0 != .json || hasSession }
        let files = kinds.map { "\(name).\($0.rawValue)" }
        do throws(SystemFailure) {
            for (kind, file) in zip(kinds, files) { try write(kind, to: file) }
        } catch {
            return Receipt(notice: "\(name) cannot be written here: \(error)")
        }
        let writtenCurves = writeCurves(beside: "\(name).csv")

        let endings = kinds.map { ".\($0.rawValue)" }.joined(separator: " ")
        let remark = closingRemark(sessionPath: "\(name).json")
        return Receipt(
            notice: "wrote \(name) \(endings)\(writtenCurves.clause); \(remark)",
            files: files + writtenCurves.files)
    }

    /// Returns true if none of the files exists that `writeAll` could write under `name`.
    private static func isFree(_ name: String) -> Bool {
        !Kind.allCases.contains { LineFile.exists(at: "\(name).\($0.rawValue)") }
            && !LineFile.exists(at: CurveTable.path(beside: "\(name).csv"))
    }

    /// Returns the end of the notice of `writeAll`: the options that show the run again or, in a
    /// race, a warning that the session file has only the first cluster.
    private func closingRemark(sessionPath path: String) -> String {
        if let contender { return "the session has \(contender) only" }
        if let store { return "\(["--replay", store].shellCommand) shows the run again" }

        let protocolOption = session.scenario.protocolFile.map { ["--protocol", $0.path] } ?? []
        return "\((["--scenario", path] + protocolOption).shellCommand) opens it again"
    }

    /// Writes the `curves`, if there are any. Returns the written files, and a `clause` that
    /// continues a notice's list of files, as in ` and run-curves.csv`.
    private func writeCurves(beside statisticsPath: String) -> (clause: String, files: [String]) {
        guard let curves else { return ("", []) }
        let path = CurveTable.path(beside: statisticsPath)
        do {
            try Kind.csv.write(curves.text, to: path, ownFiles: ownFiles)
        } catch {
            return (", but not \(path): \(error)", [])
        }
        return (" and \(path)", [path])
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

    // MARK: Kinds of files

    /// A kind of file that the dashboard exports; the raw value is its extension.
    ///
    /// Each kind recognizes its earlier exports, so as not to overwrite the user's other files.
    enum Kind: String, CaseIterable {
        /// The session with its statistics.
        case json
        /// The statistics as a table.
        case csv
        case txt
        case svg
        /// The last minute of the screen.
        case cast

        /// The patterns of the existing files that an export of this kind may replace. A pattern
        /// has the start of the file, with `%` for any number or version, and may test its text.
        var replaceableFileKinds: [FileKind] {
            switch self {
            case .json: Self.sessionPatterns
            case .csv: MetricsTable.fileKinds + CurveTable.fileKinds
            case .txt: [Self.screenPattern]
            case .svg: [ScreenSVG.fileKind]
            case .cast: [Asciicast.fileKind]
            }
        }

        /// The two patterns of a session file: with the line `"engine"`, and without it. A session
        /// that the user has opened and continued may be saved under its old name.
        private static let sessionPatterns: [FileKind] = ["  \"engine\": %,\n", ""].map {
            engineLine in
            let prefix = "{\n  \"version\": \"%\",\n\(engineLine)  \"scenario\": {\n"
            return FileKind(prefix: prefix, isUpdatedInPlace: true) { text in
                // The JSON report of a run begins in the same way, but has no commands.
                text.contains("\n  \"commands\": [")
            }
        }

        /// The pattern of a screen, whose first line ends with the clock, such as `0:12.50`, or
        /// with the number of a value, such as `value 3`.
        private static let screenPattern = FileKind(prefix: " GossipTUI  ") {
            $0.prefixMatch(of: /.*  ([0-9:]+\.[0-9]{2}|value [0-9]+) *\n/) != nil
        }

        /// Writes `text` and a line break to `path`. An existing file is replaced only if it is
        /// empty, of this kind, or one of `ownFiles`, which earlier exports wrote.
        func write(
            _ text: String, to path: String, ownFiles: Set<FileVersion> = []
        ) throws(SystemFailure) {
            var file = try AtomicFile(
                path: path, mayReplaceKinds: replaceableFileKinds, orFiles: ownFiles)
            try file.write(text + "\n")
            try file.finish()
        }
    }
}
