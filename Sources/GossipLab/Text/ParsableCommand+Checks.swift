import ArgumentParser
import Files
import Formats

/// A file of the command line, with the words for it in an error message.
private struct NamedFile {
    /// The words: `'run.json'`, `'--output run.json'` or `standard output`.
    let name: String
    let identity: FileIdentity
}

/// The checks of arguments that several subcommands share.
extension ParsableCommand {
    /// Throws a `ValidationError` if the command would write to a file that the command line also
    /// names elsewhere, even by a different path. Standard output counts as such a file.
    ///
    /// `outputs` are files by their options; `inputs` may contain `-` for standard input.
    func checkFilesDiffer(
        outputs: KeyValuePairs<String, String?> = [:], inputs: [String] = []
    ) throws {
        var earlierFiles: [NamedFile] = []
        for path in inputs where path != "-" {
            earlierFiles.append(NamedFile(name: "'\(path)'", identity: FileIdentity(path: path)))
        }

        var writtenFiles: [NamedFile] = []
        for (option, path) in outputs {
            guard let path else { continue }
            writtenFiles.append(
                NamedFile(name: "'\(option) \(path)'", identity: FileIdentity(path: path)))
        }
        if let identity = FileIdentity.standardOutput {
            writtenFiles.append(NamedFile(name: "standard output", identity: identity))
        }

        // Two inputs may be the same file, but an output must differ from all other files.
        for file in writtenFiles {
            if let other = earlierFiles.first(where: { $0.identity == file.identity }) {
                throw ValidationError(
                    "\(other.name) and \(file.name) are the same file: name another.")
            }
            earlierFiles.append(file)
        }
    }
}

extension UInt64 {
    /// Returns `count` consecutive seeds, starting with this seed.
    ///
    /// Throws a `ValidationError` if the last seed would overflow.
    func consecutiveSeeds(_ count: Int) throws -> [UInt64] {
        let highestStart = UInt64.max - UInt64(count - 1)
        guard self <= highestStart else {
            throw ValidationError(
                "'--runs \(count)' goes beyond the highest seed: '--seed' is at most "
                    + "\(highestStart).")
        }
        return (0..<UInt64(count)).map { self + $0 }
    }
}

extension Option where Value == Int? {
    /// Creates the option `--runs`, which is also called `--seeds`.
    init(runs help: String, in range: ClosedRange<Int> = 1...100_000) {
        self.init(
            name: [.customLong("runs"), .customLong("seeds")], parsing: .unconditional,
            help: ArgumentHelp(help, valueName: "n"),
            transform: { try OptionText.wholeNumber($0, in: range) })
    }

    /// Creates an option for a whole number within `range`.
    init(_ help: String, in range: ClosedRange<Int>) {
        self.init(
            parsing: .unconditional, help: ArgumentHelp(help, valueName: "n"),
            transform: { try OptionText.wholeNumber($0, in: range) })
    }
}

extension ArgumentHelp {
    /// The help for `--do` in a command that compares several scenarios.
    static var commandsForEveryRun: ArgumentHelp {
        ArgumentHelp(
            "Commands with their times for every run, as for 'gossip-lab run'.",
            valueName: "commands")
    }
}
