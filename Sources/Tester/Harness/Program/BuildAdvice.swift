import Files
import Formats

/// The options that test a program which must be compiled first.
struct BuildAdvice: CustomStringConvertible {
    private let command: String
    /// The words after `--bin`, quoted for a shell.
    private let program: String

    /// The options, such as `--build 'go build -o node .' --bin ./node`.
    var description: String { "--build \(command.shellQuoted) --bin \(program)" }

    /// The name of the program that a compiler is told to write.
    private static var output: String { ProgramFile(path: "node") == .directory ? "app" : "node" }

    private init(_ command: String, _ program: String = "./\(Self.output)") {
        (self.command, self.program) = (command, program)
    }

    /// Creates the advice for a source file or a project folder; nil if the name suggests that it
    /// needs no compiler.
    init?(source path: String) {
        guard let advice = Self.ofProject(in: path) ?? Self.ofFile(at: path) else { return nil }
        self = advice
    }

    /// Creates the advice for a command that compiles and runs, such as `go run .`; nil for others.
    init?(command words: [String]) {
        let operands = words.dropFirst(2).filter { !$0.hasPrefix("-") }
        let advice: BuildAdvice? =
            switch (words.first.map(Self.name), words.dropFirst().first) {
            case ("go", "run"):
                Self.go(flags: words.dropFirst(2).prefix { $0.hasPrefix("-") }, operands)
            case ("cargo", "run"):
                Self.cargo(in: ".", binary: words.drop { $0 != "--bin" }.dropFirst().first)
            case ("swift", "run"):
                BuildAdvice("swift build", ".build/debug/\(operands.first ?? "NAME")".shellQuoted)
            case ("dotnet", "run"): Self.dotnet
            case ("zig", "run"), ("nim", "r"), ("crystal", "run"), ("dart", "run"):
                operands.first.flatMap(Self.ofFile)
            case ("java", let word?):
                Self.ofFile(at: word.hasSuffix(".java") ? word : "\(word).java")
            default: nil
            }
        guard let advice else { return nil }
        self = advice
    }

    private static func exists(_ path: String) -> Bool { FileVersion(path: path) != nil }

    private static func name(_ path: String) -> String {
        path.split(separator: "/").last.map(String.init) ?? path
    }

    private static func ofProject(in folder: String) -> BuildAdvice? {
        if exists("\(folder)/Cargo.toml") { return cargo(in: folder) }
        guard exists("\(folder)/go.mod") || exists("\(folder)/main.go") else { return nil }
        return go(in: folder) ?? ofFile(at: "\(folder)/main.go")
    }

    private static func ofFile(at path: String) -> BuildAdvice? {
        guard exists(path), let dot = name(path).lastIndex(of: ".") else { return nil }
        let (stem, file) = (String(name(path)[..<dot]), path.shellQuoted)
        let folder = path.lastIndex(of: "/").map { String(path[..<$0]) } ?? "."
        switch name(path)[dot...] {
        case ".go": return go(in: folder) ?? BuildAdvice("go build -o \(output) \(file)")
        case ".rs":
            let project = folder == "src" ? "." : String(folder.dropLast("/src".count))
            return name(folder) == "src" && exists("\(project)/Cargo.toml")
                ? cargo(in: project) : BuildAdvice("rustc --edition 2021 -o \(output) \(file)")
        case ".c": return BuildAdvice("cc -pthread -o \(output) \(file)")
        case ".cc", ".cpp", ".cxx": return BuildAdvice("c++ -pthread -o \(output) \(file)")
        case ".java":
            return BuildAdvice(
                "javac -d classes -sourcepath \(folder.shellQuoted) \(file)",
                #""$(which java)" -- -cp "$PWD/classes" "# + stem.shellQuoted)
        case ".kt":
            return BuildAdvice(
                "kotlinc -include-runtime -d node.jar \(file)",
                #""$(which java)" -- -jar "$PWD/node.jar""#)
        case ".cs", ".fs", ".csproj", ".fsproj": return dotnet
        case ".swift": return BuildAdvice("swiftc -o \(output) \(file)")
        case ".hs": return BuildAdvice("ghc -threaded -o \(output) \(file)")
        case ".zig": return BuildAdvice("zig build-exe -femit-bin=\(output) \(file)")
        case ".nim": return BuildAdvice("nim c -o:\(output) \(file)")
        case ".cr": return BuildAdvice("crystal build -o \(output) \(file)")
        case ".dart": return BuildAdvice("dart compile exe -o \(output) \(file)")
        default: return nil
        }
    }

    // MARK: Tools

    private static var dotnet: BuildAdvice { BuildAdvice("dotnet build -o out", "out/NAME") }

    /// Returns the advice for the package in `folder`; nil if that is in no module.
    private static func go(in folder: String) -> BuildAdvice? {
        if folder != "." && exists("\(folder)/go.mod") {
            let command = "cd \(folder.shellQuoted) && go build -o \(output) ."
            return BuildAdvice(command, "\(folder)/\(output)".shellQuoted)
        }
        guard exists("go.mod") else { return nil }
        let package = folder.hasPrefix(".") || folder.hasPrefix("/") ? folder : "./\(folder)"
        return BuildAdvice("go build -o \(output) \(package.shellQuoted)")
    }

    /// Returns the advice for `go run`, which takes several files or one package.
    private static func go(flags: ArraySlice<String>, _ operands: [String]) -> BuildAdvice {
        let files = operands.prefix { $0.hasSuffix(".go") }
        let sources = files.isEmpty ? [operands.first ?? "."] : Array(files)
        let words = ["go", "build"] + Array(flags) + ["-o", output] + sources
        return BuildAdvice(words.shellCommand)
    }

    private static func cargo(in folder: String, binary: String? = nil) -> BuildAdvice {
        let manifest = (try? TextFile(path: "\(folder)/Cargo.toml").text) ?? ""
        let package = manifest.firstMatch(of: /\bname\s*=\s*"([^"]+)"/).map { String($0.1) }
        let program = "target/debug/\(binary ?? package ?? "NAME")"
        return folder == "."
            ? BuildAdvice("cargo build", program.shellQuoted)
            : BuildAdvice(
                "cd \(folder.shellQuoted) && cargo build", "\(folder)/\(program)".shellQuoted)
    }
}
