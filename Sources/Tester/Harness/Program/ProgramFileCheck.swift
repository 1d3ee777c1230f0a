import Files

/// Looks in a program's file for the reason why the program was started, but does not get ready.
///
/// Create it when the program starts, so that `flaw` can tell whether the file has changed since. A
/// text file without a `Shebang` does start: it is run as a shell script, which is rarely what its
/// author meant.
struct ProgramFileCheck {
    private let path: String
    /// The file's identity, size and modification time at the start; nil if there was no file.
    private let versionAtStart: FileVersion?

    init(path: String) {
        self.path = path
        versionAtStart = FileVersion(path: path)
    }

    /// A problem with the file, with advice; nil if none is known. For example:
    /// `'./node' is empty. If it is being built, try again after that.`
    var flaw: String? {
        guard let versionAtStart else { return nil }

        let adviceToWait = "If it is being built, try again after that."
        if FileVersion(path: path) != versionAtStart {
            return "'\(path)' has changed since it was started. \(adviceToWait)"
        }

        let firstBytes = FilePart(of: path, atMost: 512).bytes
        if firstBytes.isEmpty { return "'\(path)' is empty. \(adviceToWait)" }

        // The only known flaw of a script with a shebang is a Windows line ending in that line.
        if let shebang = Shebang(ofFileAt: path) {
            return shebang.hasCarriageReturn ? "'\(path)' \(Shebang.windowsAdvice)." : nil
        }

        // A compiled program has zero bytes near its start.
        let isCompiled = firstBytes.contains(0)
        return isCompiled ? nil : flawOfText(beginningWith: firstBytes)
    }

    /// Returns the problem of a text file that does not begin with `#!`, and so went to a shell.
    private func flawOfText(beginningWith firstBytes: [UInt8]) -> String {
        if firstBytes.starts(with: "\u{FEFF}#!".utf8) {
            return "'\(path)' has a byte order mark before '#!', so a shell tried to run it. Save "
                + "it as UTF-8 without BOM."
        }
        if let advice = BuildAdvice(source: path) {
            return "'\(path)' is source code, which a shell cannot run. Compile it: \(advice)"
        }
        return
            "'\(path)' does not say which program runs it, so a shell tried. Unless it is a shell "
            + "script, give it a first line such as '#!/usr/bin/env python3'."
    }
}
