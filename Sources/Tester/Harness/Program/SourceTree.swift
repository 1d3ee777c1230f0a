import Files

/// The source files of a build command, which are watched so that a change starts a new build.
///
/// They are recognized by name, so that object files and logs do not count as sources. The tree
/// contains the files that the command names, and the code and manifests, such as `go.mod`, below
/// the current folder or any folder that the command names. Hidden files, build output, stored runs
/// and folders of dependencies, such as `node_modules`, are skipped.
struct SourceTree: Sendable {
    /// The number of files and folders after which the breadth-first search for sources stops.
    private static let maxNameCount = 20_000

    private static let sourceExtensions = words(
        """
        go mod rs toml c h cc cpp cxx hh hpp hxx s java kt kts gradle scala sbt clj cljc groovy cs
        csproj fs fsproj swift m zig zon nim d v odin cr dart hs cabal ml mli erl hrl ex exs gleam
        js mjs cjs jsx ts mts cts tsx py pyx rb php pl lua jl rkt lisp scm sh mk cmake proto
        """)
    private static let manifestNames = words(
        """
        Makefile makefile GNUmakefile CMakeLists.txt meson.build justfile dune pom.xml package.json
        tsconfig.json deno.json deps.edn go.work
        """)
    /// The folders in which tools keep dependencies and their own output.
    private static let skippedFolders = words(
        "node_modules _build CMakeFiles dist-newstyle zig-cache zig-out venv __pycache__")
    /// The folders that hold build output only beside certain manifests, each with the endings of
    /// those manifests' names. `obj` is skipped beside `node.csproj`, which ends in `proj`.
    /// Elsewhere, a folder called `obj` may be a package with sources.
    private static let manifestEndingsByOutputFolder = [
        "target": ["Cargo.toml", "pom.xml", ".sbt", "project.clj", "deps.edn"], "obj": ["proj"],
    ]

    /// Returns true for the name of a folder in which the tester has stored a run. The name is the
    /// run's time, such as `20261218T162140.250+0000`.
    static func isRunFolderName(_ name: String) -> Bool {
        // The name must begin with a number, `T` and a number: `%` stands for a number.
        FileKind(prefix: "%T%").matchesPrefix(Array(name.utf8))
    }

    private static func words(_ text: String) -> Set<Substring> {
        Set(text.split(whereSeparator: \.isWhitespace))
    }

    private var folders: [String]
    /// The files that the command names, whatever their extension.
    private var namedFiles: [String] = []

    init(buildCommand command: String, in root: String = ".") {
        folders = [root]
        for name in Self.possibleInputs(in: command) {
            let path = name.hasPrefix("/") ? String(name) : "\(root)/\(name)"
            // Here, `ProgramFile` only serves to tell files from folders.
            switch ProgramFile(path: path) {
            case .missing: break
            case .directory: folders.append(path)
            case .executable, .notExecutable:
                let isDevice = path.hasPrefix("/dev/")  // As in `make < /dev/null`.
                if !isDevice { namedFiles.append(path) }
            }
        }
    }

    /// Returns the words of a command that may name an input: `cc` and `main.c` for
    /// `cc -o node main.c > log`.
    private static func possibleInputs(in command: String) -> [Substring] {
        // The word after a redirection, `-o` or `-d` names an output.
        let withoutOutputs = command.replacing(/(>+|\s-[od]\s)\s*\S+/, with: " ")
        let shellPunctuation = "'\";&|()="
        let words = withoutOutputs.split { $0.isWhitespace || shellPunctuation.contains($0) }

        // In Go, './cmd/...' stands for all packages below './cmd'.
        let wildcard = "/..."
        return words.map { $0.hasSuffix(wildcard) ? $0.dropLast(wildcard.count) : $0 }
    }

    /// The paths of all sources that exist now.
    var paths: [String] {
        var sources = namedFiles
        var queue = folders[...]
        var visited: Set<FileIdentity> = []
        var nameCount = 0
        while nameCount < Self.maxNameCount, let folder = queue.popFirst() {
            // A folder that the command names may also be found below the root.
            let isFirstVisit = visited.insert(FileIdentity(path: folder)).inserted
            guard isFirstVisit else { continue }

            let entries = Self.entries(of: folder)
            nameCount += entries.count

            // Skip hidden names, which include the temporary files of editors.
            for (name, mayBeFolder) in entries where !name.hasPrefix(".") {
                if Self.isSource(name) { sources.append("\(folder)/\(name)") }
                if mayBeFolder && !Self.isSkippedFolder(name, beside: entries) {
                    queue.append("\(folder)/\(name)")
                }
            }
        }
        return sources
    }

    /// A name in a folder. `mayBeFolder` is true for a folder, and if the file system does not
    /// report the type.
    private typealias Entry = (name: String, mayBeFolder: Bool)

    /// Returns the names in a folder in ascending order; none if it cannot be read. Symbolic links
    /// do not count as folders, and the folders of runs are left out.
    private static func entries(of path: String) -> [Entry] {
        Folder.entries(of: path).filter { !($0.mayBeFolder && isRunFolderName($0.name)) }
    }

    private static func isSource(_ name: String) -> Bool {
        let fileExtension = name.lastIndex(of: ".").map { name[$0...].dropFirst() } ?? ""
        return sourceExtensions.contains(fileExtension) || manifestNames.contains(name[...])
    }

    /// Returns true for a folder such as `node_modules`, or `target` beside `Cargo.toml`.
    private static func isSkippedFolder(_ name: String, beside siblings: [Entry]) -> Bool {
        if skippedFolders.contains(name[...]) { return true }
        guard let manifestEndings = manifestEndingsByOutputFolder[name] else { return false }
        return manifestEndings.contains { ending in
            siblings.contains { $0.name.hasSuffix(ending) }
        }
    }
}
