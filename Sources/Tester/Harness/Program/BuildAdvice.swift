import Files
import Formats

/// The `--build` and `--bin` options to suggest for a program that must be compiled first.
///
/// If the user gives source code as the program, such as `--bin main.c`, the error message suggests
/// `--build 'cc -pthread -o node main.c' --bin ./node`. The advice is a guess from the names of
/// files. It says `NAME` where the user must fill in the name of the program.
struct BuildAdvice: CustomStringConvertible {
    private let command: String
    /// The words after `--bin`, quoted for a shell. The program's own arguments follow a `--`, so
    /// that the tester does not take them for options: `"$(which java)" -- -jar "$PWD/node.jar"`.
    private let program: String

    /// The options, such as `--build 'go build -o node .' --bin ./node`.
    var description: String { "--build \(command.shellQuoted) --bin \(program)" }

    /// The name of the program that a compiler is told to write: `node`, or `app` if a folder has
    /// taken that name.
    private static var outputName: String {
        ProgramFile(path: "node") == .directory ? "app" : "node"
    }

    private init(_ command: String, program: String = "./\(Self.outputName)") {
        self.command = command
        self.program = program
    }

    /// Creates the advice for a source file or a project folder; nil if the name suggests that it
    /// needs no compiler.
    init?(source: String) {
        let path = source.asPathArgument
        guard let advice = Self.ofProject(in: path) ?? Self.ofFile(at: path) else { return nil }
        self = advice
    }

    /// Creates the advice for a command that compiles and runs, such as `go run .`; nil for others.
    init?(command words: [String]) {
        guard let advice = Self.ofCommand(words) else { return nil }
        self = advice
    }

    // MARK: Kinds of input

    /// Returns the advice for a command. In `["go", "run", "-race", "."]`, the tool is `go`, the
    /// arguments are `-race` and `.`, and the only *operand*, an argument without a dash, is `.`.
    private static func ofCommand(_ words: [String]) -> BuildAdvice? {
        guard words.count >= 2 else { return nil }
        let tool = lastComponent(of: words[0])
        let arguments = words.dropFirst(2)
        let operands = arguments.filter { !$0.hasPrefix("-") }

        switch (tool, words[1]) {
        case ("go", "run"):
            return goRun(flags: arguments.prefix { $0.hasPrefix("-") }, operands: operands)
        case ("cargo", "run"):
            // In `cargo run --bin echo`, the binary is `echo`.
            let binary = words.drop { $0 != "--bin" }.dropFirst().first
            return cargo(in: ".", binary: binary)
        case ("swift", "run"):
            let program = ".build/debug/\(operands.first ?? "NAME")"
            return BuildAdvice("swift build", program: program.shellQuoted)
        case ("dotnet", "run"):
            return dotnet
        case ("zig", "run"), ("nim", "r"), ("crystal", "run"), ("dart", "run"):
            return operands.first.flatMap(ofFile)
        case ("java", let fileOrClass):
            // Both `java Main.java` and `java Main` lead to the file `Main.java`.
            return ofFile(at: fileOrClass.hasSuffix(".java") ? fileOrClass : "\(fileOrClass).java")
        default:
            return nil
        }
    }

    private static func ofProject(in folder: String) -> BuildAdvice? {
        if exists("\(folder)/Cargo.toml") { return cargo(in: folder) }

        let isGoProject = exists("\(folder)/go.mod") || exists("\(folder)/main.go")
        guard isGoProject else { return nil }
        // Outside a module, only the single file can be built.
        return goPackage(in: folder) ?? ofFile(at: "\(folder)/main.go")
    }

    /// Returns the advice for a file such as `src/main.rs`, by its extension; nil if the file is
    /// missing, or has an extension such as `.py`. If a `go.mod` or `Cargo.toml` is found for the
    /// file, its whole package is built.
    private static func ofFile(at path: String) -> BuildAdvice? {
        let name = lastComponent(of: path)
        guard exists(path), let dot = name.lastIndex(of: ".") else { return nil }
        let file = path.shellQuoted
        let folder = path.lastIndex(of: "/").map { String(path[..<$0]) } ?? "."

        return switch name[dot...] {
        case ".go": goPackage(in: folder) ?? BuildAdvice("go build -o \(outputName) \(file)")
        case ".rs":
            cargo(withSourcesIn: folder)
                ?? BuildAdvice("rustc --edition 2021 -o \(outputName) \(file)")
        case ".c": BuildAdvice("cc -pthread -o \(outputName) \(file)")
        case ".cc", ".cpp", ".cxx": BuildAdvice("c++ -pthread -o \(outputName) \(file)")
        case ".java": java(at: path, in: folder, className: String(name[..<dot]))
        case ".kt":
            BuildAdvice(
                "kotlinc -include-runtime -d node.jar \(file)",
                program: #""$(which java)" -- -jar "$PWD/node.jar""#)
        case ".cs", ".fs", ".csproj", ".fsproj": dotnet
        case ".swift": BuildAdvice("swiftc -o \(outputName) \(file)")
        case ".hs": BuildAdvice("ghc -threaded -o \(outputName) \(file)")
        case ".zig": BuildAdvice("zig build-exe -femit-bin=\(outputName) \(file)")
        case ".nim": BuildAdvice("nim c -o:\(outputName) \(file)")
        case ".cr": BuildAdvice("crystal build -o \(outputName) \(file)")
        case ".dart": BuildAdvice("dart compile exe -o \(outputName) \(file)")
        default: nil
        }
    }

    // MARK: Tools

    private static var dotnet: BuildAdvice {
        BuildAdvice("dotnet build -o out", program: "out/NAME")
    }

    private static func java(at path: String, in folder: String, className: String) -> BuildAdvice {
        BuildAdvice(
            "javac -d classes -sourcepath \(folder.shellQuoted) \(path.shellQuoted)",
            program: #""$(which java)" -- -cp "$PWD/classes" "# + className.shellQuoted)
    }

    /// Returns the advice for the Go package in `folder`; nil unless that folder or the current
    /// one is the root of a module, which has a `go.mod`.
    private static func goPackage(in folder: String) -> BuildAdvice? {
        // A module in another folder is built in that folder.
        if folder != "." && exists("\(folder)/go.mod") {
            let command = "cd \(folder.shellQuoted) && go build -o \(outputName) ."
            return BuildAdvice(command, program: "\(folder)/\(outputName)".shellQuoted)
        }

        // Otherwise the package must belong to the module in the current folder.
        guard exists("go.mod") else { return nil }

        // Go takes 'cmd/echo' for an import path, and './cmd/echo' for a folder.
        let package = folder.hasPrefix(".") || folder.hasPrefix("/") ? folder : "./\(folder)"
        return BuildAdvice("go build -o \(outputName) \(package.shellQuoted)")
    }

    /// Returns the advice for `go run`, which takes several files (`go run main.go node.go`) or one
    /// package (`go run .`).
    private static func goRun(flags: ArraySlice<String>, operands: [String]) -> BuildAdvice {
        let files = operands.prefix { $0.hasSuffix(".go") }
        let sources = files.isEmpty ? [operands.first ?? "."] : Array(files)

        var words = ["go", "build"]
        words += flags
        words += ["-o", outputName]
        words += sources
        return BuildAdvice(words.shellCommand)
    }

    private static func cargo(withSourcesIn folder: String) -> BuildAdvice? {
        guard lastComponent(of: folder) == "src" else { return nil }
        let project = folder == "src" ? "." : String(folder.dropLast("/src".count))
        return exists("\(project)/Cargo.toml") ? cargo(in: project) : nil
    }

    /// Returns the advice for the Cargo project in `folder`. Its program is called `binary`, or
    /// else after the package.
    private static func cargo(in folder: String, binary: String? = nil) -> BuildAdvice {
        let manifest = (try? TextFile(path: "\(folder)/Cargo.toml").text) ?? ""
        // The first line such as `name = "echo"` is taken for the name of the package.
        let nameSetting = manifest.firstMatch(of: /\bname\s*=\s*"(?<name>[^"]+)"/)
        let package = nameSetting.map { String($0.name) }
        let program = "target/debug/\(binary ?? package ?? "NAME")"

        if folder == "." { return BuildAdvice("cargo build", program: program.shellQuoted) }
        return BuildAdvice(
            "cd \(folder.shellQuoted) && cargo build", program: "\(folder)/\(program)".shellQuoted)
    }

    // MARK: Paths

    private static func exists(_ path: String) -> Bool { FileVersion(path: path) != nil }

    private static func lastComponent(of path: String) -> String {
        path.split(separator: "/").last.map(String.init) ?? path
    }
}
