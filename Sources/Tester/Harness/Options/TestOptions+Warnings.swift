import Files
import Workloads

/// Notes on a command that runs as asked, such as on an option of Maelstrom that has no use here.
extension TestOptions {
    package var warnings: [String] {
        var warnings = idle.warnings
        if let virtualEnvironmentWarning { warnings.append(virtualEnvironmentWarning) }
        warnings += unsupportedOptionWarnings
        return warnings
    }

    /// A warning if the program is a virtual environment's link to Python, as in
    /// `--bin venv/bin/python`.
    ///
    /// We run the link itself, so Python finds the environment's packages. Maelstrom runs the
    /// link's target, so the same command would not find them there.
    private var virtualEnvironmentWarning: String? {
        guard let bin, case .executable(let path) = ProgramFile(path: bin) else { return nil }

        let target = FileIdentity.resolved(path)
        let isLink = target != path
        guard isLink else { return nil }

        // The environment of `/work/venv/bin/python` is `/work/venv`.
        let environment = "/" + path.split(separator: "/").dropLast(2).joined(separator: "/")
        // Every virtual environment has this file.
        let configurationExists = FileVersion(path: "\(environment)/pyvenv.cfg") != nil
        guard configurationExists else { return nil }

        return "Maelstrom starts the file behind the link, \(target), which lacks the packages of "
            + "\(environment). There, put '#!\(path)' into the first line of your script, and name "
            + "that with '--bin'."
    }

    /// A warning for each given option that the workload does not use, as in `-w kafka
    /// --max-txn-length 3`. Only the options in `history` are checked.
    private var unsupportedOptionWarnings: [String] {
        let workload = try? chosenWorkload(chosenChallenge())
        let supported = workload?.supportedOptions ?? []
        let unsupported = history.givenOptions.filter { !supported.contains($0) }
        return unsupported.map { "'--\($0.rawValue)' has no meaning for this workload." }
    }
}
