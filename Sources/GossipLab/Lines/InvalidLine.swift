import Engine
import Files
import Formats

/// A line in a file of runs that a sweep or a report cannot use.
///
/// The error gives the place, a reason and advice:
///
///     'a.ndjson', line 7: it is cut off, without a line break at its end: make the run again.
struct InvalidLine: Error, Equatable {
    /// The reason why the line is invalid.
    enum Flaw: Error, Equatable {
        /// The line by itself cannot be read as a run.
        case unusable(RunLine.Failure)
        /// The run belongs to another sweep. `option` is a setting that no run of this sweep has,
        /// such as `--topology ring`; nil if only the combination is unknown.
        case otherSweep(option: String?)
        /// The same run has a different result elsewhere, such as in `line 7 of a.ndjson`.
        case conflictingResult(at: String)
        /// The same run has a different result elsewhere, from another release of the program.
        /// `after` is the older release.
        case corrected(at: String, after: ReleaseNumber)
        /// An earlier version made the run, and had other defaults. `option` is as for
        /// `otherSweep`. `command` has the arguments that make the same runs today; nil if they are
        /// not stored.
        case otherDefaults(Provenance, option: String?, command: [String]?)
        /// An earlier version made the run in a way that this version cannot continue.
        case removedModel(Provenance)
        /// The file ends within the line.
        case cutOff
        /// The line begins with zero bytes.
        case zeroFilled
    }

    /// The line's number, counted from 1.
    let lineNumber: Int
    let flaw: Flaw

    /// Returns the error about this line of the file at `path`. `option` is the text before the
    /// path on the command line, with its space: `"--output "`.
    func failure(in path: String, option: String = "") -> InputFailure {
        let message = "'\(option)\(path)', line \(lineNumber): \(reason): \(advice(in: path))."
        guard case .otherDefaults(_, _, let command?) = flaw else { return InputFailure(message) }

        // The command has a line of its own, so that it can be copied.
        return InputFailure("\(message)\n  \(Launcher.lab.command(command + ["--output", path]))")
    }

    private var reason: String {
        switch flaw {
        case .unusable(let failure): "\(failure)"
        case .otherSweep(let option):
            "it is a run of another sweep" + (option.map { ", with \($0)" } ?? "")
        case .conflictingResult(let other): "it is the same run as \(other), with another result"
        case .corrected(let other, let release):
            "it is the same run as \(other), with another result, because the simulation was "
                + "corrected \(release.timeOfCorrection)"
        case .otherDefaults(let origin, let option, _):
            "it is a run of another sweep" + (option.map { ", with \($0)" } ?? "")
                + ", which version \(origin.version) may have implied"
        case .removedModel(let origin):
            "version \(origin.version) made it with an earlier model, so today's runs cannot join it"
        case .cutOff: "it is cut off, without a line break at its end"
        case .zeroFilled: "it is filled with zeros, as after the crash of a machine"
        }
    }

    private func advice(in path: String) -> String {
        switch flaw {
        case .unusable(.traceHeader):
            "give lines of runs, which 'gossip-lab run --format ndjson' and a sweep write"
        case .unusable(.prettyPrinted):
            "write it with '--format ndjson' in place of '--format json'"
        case .corrected:
            "leave out the runs of the earlier version"
        case _ where path == "-":
            // The lines come from standard input, so there is no file to edit or to replace.
            "correct what writes the lines"
        case .conflictingResult(let other):
            "one of the two was edited: run it again, and delete line \(lineNumber) or \(other)"
        case .otherDefaults(_, _, _?):
            "name another file, or continue with the command below"
        case .otherDefaults:
            "name another file, or give the options of the stored runs; 'gossip-lab report "
                + "\(path.asPathArgument.shellQuoted)' shows them"
        case .removedModel(let origin):
            "name another file, or continue with version \(origin.version); 'gossip-lab report "
                + "\(path.asPathArgument.shellQuoted)' shows the runs so far"
        case .otherSweep, .unusable(.invalidScenario):
            "repeat the command that wrote the file, or name another file"
        case .unusable(let failure) where lineNumber == 1 || failure.isSyntactic:
            // If even the first line is not a run, or a line is not even JSON, the user has
            // probably named the wrong file.
            "name a file of lines that a sweep or 'gossip-lab run --format ndjson' wrote"
        case .zeroFilled:
            "if it belongs to a sweep, delete the file and make its runs again"
        case .cutOff:
            "make the run again"
        case .unusable:
            "delete line \(lineNumber), for instance with sed -i.bak '\(lineNumber)d' \(path.asPathArgument.shellQuoted)"
        }
    }
}
