import ArgumentParser
import Files
import Formats
import Platform
import Text

/// The program that each node runs: the user's, as in `--bin ./node.py`, or our own node.
///
/// `--bin` must name one executable file. If it names something else, such as source code or a
/// whole command, the error says what to type instead.
///
/// For `--protocol flood`, each node runs `maelstrom-broadcast --protocol flood`. `--set` and
/// `--fanout` are passed on to that node.
extension TestOptions {
    /// Throws a `ValidationError` if there is no program that can be run.
    func programPath() throws -> String {
        guard let bin else {
            guard `protocol` != nil else { throw noProgramError }
            return try Self.builtInNodePath
        }

        let file = ProgramFile(path: bin)
        try checkNeedsNoCompiler(bin, file)

        // The `--build` command may still create the file, or make it executable. So accept it, and
        // only make its path absolute: `./node` becomes `/work/node`.
        let mayBeBuiltLater = file == .missing || file == .notExecutable
        if build != nil && mayBeBuiltLater {
            let folder = bin.isAbsolutePath ? "" : FileIdentity.resolved(".") + "/"
            return folder + bin.trimmingPrefix("./")
        }

        switch file {
        case .executable(let path):
            return path
        case .missing:
            throw ValidationError("'--bin \(bin)' does not exist\(Self.advice(forMissing: bin)).")
        case .directory:
            throw ValidationError("'--bin \(bin)' is a folder: name a program.")
        case .notExecutable where Self.isProtocolFile(bin):
            throw ValidationError(
                "'\(bin)' is a protocol file: write '--protocol \(bin.asPathArgument.shellQuoted)'."
            )
        case .notExecutable:
            let file = bin.asPathArgument.shellQuoted
            throw ValidationError("'--bin \(bin)' may not be run: type 'chmod +x \(file)' first.")
        }
    }

    private var noProgramError: ValidationError {
        guard let word = arguments.first, ProgramFile(path: word) != .missing else {
            return ValidationError(
                "name the program with '--bin', or one of our protocols with '--protocol'.")
        }

        let option = Self.isProtocolFile(word) ? "--protocol" : "--bin"
        return ValidationError(
            "name the program with '--bin'. Did you mean '\([option, word].shellCommand)'?")
    }

    /// Throws if `bin` is source code, such as `main.c`, or a command that compiles it, such as
    /// `go run .`. The error suggests a `--build` command.
    private func checkNeedsNoCompiler(_ bin: String, _ file: ProgramFile) throws {
        switch file {
        case .executable:
            // Even source code may be run, if its shebang line (`#!…`) compiles it.
            return

        case .missing:
            // `--bin 'go run .'` and `--bin go run .` both give the words `go`, `run` and `.`.
            let command = Self.words(of: bin) + arguments
            guard let advice = BuildAdvice(command: command) else { return }
            throw ValidationError(
                "'--bin \(bin)' must be one compiled file, and not a command: give \(advice)")

        case .directory, .notExecutable:
            let isScript = file == .notExecutable && Self.hasShebang(bin)
            // A script needs only `chmod +x`, which the caller suggests.
            if isScript { return }

            guard let advice = BuildAdvice(source: bin) else { return }
            throw ValidationError(
                "'--bin \(bin)' is source code, which must be compiled: give \(advice)")
        }
    }

    /// Returns the words after "'--bin …' does not exist", by the form of `bin`:
    ///
    ///     ./node            nothing
    ///     python3           ": give the path of a program, such as …"
    ///     ./node -v         ": it must be one file, without arguments, which follow …"
    ///     python3 node.py   ": it must be one file, without arguments. Put '#!/usr/bin/env …"
    private static func advice(forMissing bin: String) -> String {
        let words = words(of: bin)
        let isCommand = words.count > 1
        guard isCommand else {
            if bin.contains("/") { return "" }
            return ": give the path of a program, such as the one that "
                + "'which \(bin.shellQuoted)' prints"
        }

        // An argument that names an existing file is taken for the script of an interpreter.
        let rule = ": it must be one file, without arguments"
        func exists(_ path: String) -> Bool { FileVersion(path: path) != nil }
        guard let script = words.dropFirst().first(where: exists) else {
            return "\(rule), which follow at the end of the command"
        }

        let interpreter = words[0]
        let path = script.contains("/") ? script : "./\(script)"
        return "\(rule). Put '#!/usr/bin/env \(interpreter)' into the first line of \(script), "
            + "type 'chmod +x \(script.shellQuoted)', and give '--bin \(path.shellQuoted)'"
    }

    private static func words(of command: String) -> [String] {
        command.split(separator: " ").map { String($0) }
    }

    private static func hasShebang(_ path: String) -> Bool {
        FilePart(of: path, atMost: 2).bytes == Array("#!".utf8)
    }

    /// Returns true if `path` seems to be a protocol for our own node, and not a program: a `.py`
    /// file that mentions our Python package, as in `from gossip_lab import Node`.
    private static func isProtocolFile(_ path: String) -> Bool {
        let hasPythonExtension = BareWord.isProtocolFile(path)
        guard hasPythonExtension, let text = try? TextFile(path: path).text else { return false }
        return text.contains("gossip_lab")
    }

    // MARK: Our own node

    /// The node's arguments that choose its protocol, such as `--protocol /work/mine.py --set a=1`;
    /// empty without `--protocol`. Throws a `ValidationError` if the node would refuse them.
    var protocolArguments: [String] {
        get throws {
            let settings = protocolSettingArguments
            guard let name = `protocol` else {
                // The settings are still checked: `--set`, for example, needs a protocol file.
                try Self.checkNodeAccepts(settings)
                return []
            }
            try Self.checkNodeAccepts(["--protocol", name] + settings)

            // Nodes start in another folder, so a file needs its absolute path.
            let nameOrPath = Setting.isBuiltInProtocol(name) ? name : FileIdentity.resolved(name)
            return ["--protocol", nameOrPath] + settings
        }
    }

    private var protocolSettingArguments: [String] {
        var words: [String] = []
        for assignment in set { words += ["--set", assignment] }
        if let fanout { words += ["--fanout", fanout] }
        return words
    }

    /// Parses `arguments` as the node will, and throws a `ValidationError` if they are not valid.
    private static func checkNodeAccepts(_ arguments: [String]) throws {
        // Parsing `--protocol mine.py` runs the code in that file. That is allowed only for
        // arguments that the user has typed, as these are.
        let options = try ScenarioOptions.parse(reading: arguments, isTyped: true)

        // The arguments do not tell the size of the cluster, so checks that need it are skipped.
        _ = try options.scenario(knowsNodeCount: false)
    }

    /// The path of the `maelstrom-broadcast` beside this program, or else in `PATH`.
    private static var builtInNodePath: String {
        get throws {
            for folder in foldersOfThisProgram + foldersInSearchPath {
                let file = ProgramFile(path: folder + "maelstrom-broadcast")
                if case .executable(let path) = file { return path }
            }
            throw ValidationError(
                "'--protocol' needs maelstrom-broadcast, which is neither beside this program nor "
                    + "in PATH: install it, or name it with '--bin'.")
        }
    }

    /// The folder of the running program, before and after resolving symbolic links, each with a
    /// final slash; empty if the program was started by its name alone, without a folder.
    private static var foldersOfThisProgram: [String] {
        guard let path = CommandLine.arguments.first, path.contains("/") else { return [] }
        return [path.pathParts.folder, FileIdentity.resolved(path).pathParts.folder]
    }

    /// The folders in `PATH`, such as `/usr/bin:/bin`, each with a final slash.
    private static var foldersInSearchPath: [String] {
        let searchPath = unsafe getenv("PATH").map { unsafe String(cString: $0) } ?? ""
        return searchPath.split(separator: ":").map { "\($0)/" }
    }
}
