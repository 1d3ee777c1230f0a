import ArgumentParser
import Files

extension ParsableCommand {
    /// Throws a `ValidationError` if one of the `outputs` is the same file as another, as standard
    /// output, or as an input that has been read so far, even by a different path.
    ///
    /// `outputs` has each option with its path, such as `["--output": "run.json"]`; the path is nil
    /// if the option was not given.
    func checkFilesDiffer(outputs: KeyValuePairs<String, String?>) throws {
        // The words for each output in an error message.
        var names: [FileIdentity: String] = [:]
        if let identity = FileIdentity.standardOutput { names[identity] = "standard output" }
        var printedName: String?

        for case (let option, let path?) in outputs where path != "/dev/null" {
            let name = "'\(option) \(path)'"
            // One output may take the place of what the command would print.
            if DirectOutput.isStandardOutput(path) {
                if let printedName {
                    throw ValidationError(
                        "\(printedName) and \(name) are both standard output: name a file for one.")
                }
                printedName = name
                continue
            }

            let otherOutput = names.updateValue(name, forKey: FileIdentity(path: path))
            let input = InputFiles.path(ofFileAt: path).map { "'\($0)'" }
            if let other = otherOutput ?? input {
                throw ValidationError("\(other) and \(name) are the same file: name another.")
            }
        }
    }
}

extension String? {
    /// True if this value of an option is `-`, or another name of standard output.
    var namesStandardOutput: Bool { map(DirectOutput.isStandardOutput) ?? false }
}
