import Files

/// The source files of a build command.
///
/// They are recognized by name, so that object files and logs do not count as sources. The tree
/// contains the files that the command names, and the code and manifests, such as `go.mod`, below
/// the current folder or any folder that the command names. Hidden files, build output, stored runs
/// and folders of dependencies, such as `node_modules`, are skipped.
struct SourceTree: Sendable {
    /// The maximum number of names to scan, breadth first.
    private static let maxNames = 20_000

    private static let extensions = words(
        """
        go mod rs toml c h cc cpp cxx hh hpp hxx s java kt kts gradle scala sbt clj cljc groovy cs
        csproj fs fsproj swift m zig zon nim d v odin cr dart hs cabal ml mli erl hrl ex exs gleam
        js mjs cjs jsx ts mts cts tsx py pyx rb php pl lua jl rkt lisp scm sh mk cmake proto
        """)
    private static let names = words(
        """
        Makefile makefile GNUmakefile CMakeLists.txt meson.build justfile dune pom.xml package.json
        tsconfig.json deno.json deps.edn go.work
        """)
    /// The folders in which tools keep dependencies and their own output.
    private static let skippedFolders = words(
        "node_modules _build CMakeFiles dist-newstyle zig-cache zig-out venv __pycache__")
    /// The folders that hold output only beside a manifest with one of these endings. Elsewhere
    /// they may be packages.
    private static let outputFolders = [
        "target": ["Cargo.toml", "pom.xml", ".sbt", "project.clj", "deps.edn"], "obj": ["proj"],
    ]

    /// Returns true if a folder is named as the folder of a run is, after its time.
    static func isRunFolderName(_ name: String) -> Bool {
        FileKind(prefix: "%T%").matchesPrefix(Array(name.utf8))
    }

    private static func words(_ text: String) -> Set<Substring> {
        Set(text.split(whereSeparator: \.isWhitespace))
    }

    private var folders: [String]
    private var namedFiles: [String] = []

    /// Creates the tree of sources below `root` and in the paths that `command` names.
    init(of command: String, in root: String = ".") {
        folders = [root]
        // The word after a redirection, `-o` or `-d` names an output.
        let words = command.replacing(/(>+|\s-[od]\s)\s*\S+/, with: " ")
            .split { $0.isWhitespace || "'\";&|()=".contains($0) }
        for word in words {
            let name = word.hasSuffix("/...") ? word.dropLast(4) : word
            let path = name.hasPrefix("/") ? String(name) : "\(root)/\(name)"
            switch ProgramFile(path: path) {
            case .missing: break
            case .directory: folders.append(path)
            case .executable, .notExecutable:
                if !path.hasPrefix("/dev/") { namedFiles.append(path) }
            }
        }
    }

    /// The paths of all sources that exist now.
    var paths: [String] {
        var (found, queue, budget) = (namedFiles, folders[...], Self.maxNames)
        var seen: Set<FileIdentity> = []
        while budget > 0, let folder = queue.popFirst() {
            guard seen.insert(FileIdentity(path: folder)).inserted else { continue }
            let entries = Self.entries(of: folder)
            budget -= entries.count
            // Editors' temporary files begin with a dot.
            for (name, mayBeFolder) in entries where !name.hasPrefix(".") {
                let ending = name.lastIndex(of: ".").map { name[$0...].dropFirst() } ?? ""
                if Self.extensions.contains(ending) || Self.names.contains(name[...]) {
                    found.append("\(folder)/\(name)")
                }
                let isOutput = Self.outputFolders[name]?.contains { ending in
                    entries.contains { $0.name.hasSuffix(ending) }
                }
                if mayBeFolder && !Self.skippedFolders.contains(name[...]) && isOutput != true {
                    queue.append("\(folder)/\(name)")
                }
            }
        }
        return found
    }

    /// Returns the names in a folder in ascending order; none if it cannot be read. Symbolic links
    /// do not count as folders, and the folders of runs are left out.
    private static func entries(of path: String) -> [(name: String, mayBeFolder: Bool)] {
        Folder.entries(of: path).filter { !($0.mayBeFolder && isRunFolderName($0.name)) }
    }
}
