import Files
import Workloads

/// Warnings about a command that can be run, but may not do what the user expects. For example,
/// `--nodes 5` starts one node called `5`, and not five nodes.
extension TestOptions {
    /// Characters that resemble the `-` of an option, such as the en dash.
    private static let typographicDashes: Set<Character> = ["‐", "‑", "‒", "–", "—", "―", "−"]

    package var warnings: [String] {
        var warnings = idle.warnings
        if let virtualEnvironmentWarning { warnings.append(virtualEnvironmentWarning) }
        if let numberAsNameWarning { warnings.append(numberAsNameWarning) }
        if let repeatedNemesisWarning { warnings.append(repeatedNemesisWarning) }
        warnings += unsupportedOptionWarnings
        warnings += arguments.compactMap(Self.typographicDashWarning)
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

    /// A warning if there is one node and its name is a number, as in `--nodes 5`. The user
    /// probably meant `--node-count 5`.
    private var numberAsNameWarning: String? {
        guard let names = try? nodeNames(defaultCount: nil), names.count == 1 else { return nil }

        let name = names[0]
        guard Int(name) != nil else { return nil }
        return "the cluster is one node called '\(name)', as in Maelstrom. For that many "
            + "nodes, give '--node-count \(name)'."
    }

    /// A warning for `--nemesis partition --nemesis kill`.
    private var repeatedNemesisWarning: String? {
        guard nemesis.count > 1 else { return nil }
        return "only the last '--nemesis' counts, as in Maelstrom. For several kinds of faults, "
            + "give one list, such as '--nemesis partition,duplicate'."
    }

    /// A warning for each given option that the workload does not use, as in `-w kafka
    /// --max-txn-length 3`. Only the options in `history` are checked.
    private var unsupportedOptionWarnings: [String] {
        let workload = try? chosenWorkload(chosenChallenge())
        let supported = workload?.supportedOptions ?? []
        let unsupported = history.givenOptions.filter { !supported.contains($0) }
        return unsupported.map { "'--\($0.rawValue)' has no meaning for this workload." }
    }

    /// Returns a warning if `argument` only looks like an option, such as `–-nemesis`, which begins
    /// with an en dash.
    private static func typographicDashWarning(for argument: String) -> String? {
        guard let first = argument.first, typographicDashes.contains(first) else { return nil }

        let optionName = argument.drop { typographicDashes.contains($0) || $0 == "-" }
        return "'\(argument)' begins with a typographic dash, so it goes to the nodes as an "
            + "argument, as in Maelstrom. If you mean the option, type '--\(optionName)'."
    }
}
