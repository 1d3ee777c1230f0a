import ArgumentParser
import Engine
import Files
import Formats
import Text
import Workloads

extension TestOptions {
    /// Returns the plan that the options describe.
    ///
    /// Throws a `ValidationError` that says what is wrong and what would be right.
    package func plan() throws -> TestPlan {
        let challenge = try chosenChallenge
        let fixedCount = try topology?.topology(in: topologyFormat).requiredNodeCount
        let names = try nodeNames(count: fixedCount ?? challenge?.nodeCount)
        if let count = fixedCount, count != names.count {
            throw ValidationError(
                "the topology has \(count) nodes, not \(names.count): leave '--node-count' out, or "
                    + "name \(count) nodes.")
        }
        let areNumbered = names == names.indices.map { "n\($0)" }
        guard areNumbered || fault.isEmpty && latencyMap == nil else {
            throw ValidationError(
                "'--fault' and '--latency-map' need nodes called n0, n1 …: add "
                    + "'--node-count \(names.count)'.")
        }
        guard !roundTrip || latencyMap != nil || linkLatency != nil else {
            throw ValidationError("'--round-trip' needs a table: add '--latency-map FILE'.")
        }
        guard fixedCount != nil || topologyFormat == nil && linkLatency == nil else {
            throw ValidationError(
                "'--\(linkLatency == nil ? "topology-format" : "link-latency")' needs a graph in "
                    + "a file: add '--topology FILE'.")
        }
        var base = challenge?.scenario ?? .maelstromDefault
        base.nodeCount = names.count
        base.seed = .random(in: 0...999_999)
        let given = [
            topology, topologyFormat, rate, timeLimit, latency, latencyDist, latencyMap,
            linkLatency, nemesis.last, nemesisInterval, seed, recovery,
            roundTrip ? try Setting.parser(of: "round-trip")("on") : nil,
        ].compactMap(\.self)
        var scenario = try GivenSettings(given + fault).scenario(base: base, skipsInactive: true)
        scenario.workload.clientCount =
            try clientCount(nodeCount: names.count)
            ?? challenge.map { $0.clientsPerNode * names.count }
        var plan = TestPlan(
            program: try program, names: names, workload: try chosenWorkload(challenge),
            scenario: scenario)
        plan.arguments = try protocolArguments + arguments
        plan.topologyFormat = topologyFormat.flatMap { _ in scenario.overlay.metadata.format }
        plan.options = try history.workloadOptions(challenge)
        plan.availability =
            try requiredShare ?? (challenge?.requiresTotalAvailability == true ? 1 : nil)
        plan.isForgiving = forgiving
        plan.isStressed = stress
        plan.build = build.map(Build.init)
        plan.challengeName = challenge?.name
        if let valueKeys { plan.valueKeys = Set(valueKeys.distinctListItems) }
        guard seqKv == nil || seqKv == "correct" else {
            throw ValidationError("'--seq-kv' must be correct, or left out.")
        }
        plan.hasMonotonicSeqKV = seqKv != nil
        if seed == nil, let drawn = plan.seedThatCanBeJudged { plan.scenario.seed = drawn }
        return plan
    }

    /// Warnings about ignored options, and about arguments that look like options.
    package var warnings: [String] {
        let known = (try? chosenWorkload(try chosenChallenge))?.supportedOptions ?? []
        let meaningless = history.givenOptions.filter { !known.contains($0) }
        let dashes: Set<Character> = ["‐", "‑", "‒", "–", "—", "―", "−"]
        let mistyped = arguments.filter { $0.first.map(dashes.contains) ?? false }
        let remarks: [String] =
            idle.warnings + [linkNote, countNote, nemesisNote].compactMap(\.self)
        return remarks
            + meaningless.map { "'--\($0.rawValue)' has no meaning for this workload." }
            + mistyped.map { word in
                let name = word.drop { dashes.contains($0) || $0 == "-" }
                return "'\(word)' begins with a typographic dash, so it goes to the nodes as an "
                    + "argument, as in Maelstrom. If you mean the option, type '--\(name)'."
            }
    }

    private var nemesisNote: String? {
        nemesis.count < 2
            ? nil
            : "only the last '--nemesis' counts, as in Maelstrom. For several kinds of faults, give one list, such as '--nemesis partition,duplicate'."
    }

    /// A warning if the only name of a node is a number, which was probably meant as their count.
    private var countNote: String? {
        guard let names = try? nodeNames(count: nil), names.count == 1, Int(names[0]) != nil else {
            return nil
        }
        return "the cluster is one node called '\(names[0])', as in Maelstrom. For that many "
            + "nodes, give '--node-count \(names[0])'."
    }

    /// A warning if the program is a virtual environment's link to Python; nil otherwise.
    ///
    /// We run the link, so Python finds its packages. Maelstrom resolves the link, and loses them.
    private var linkNote: String? {
        guard let bin, case .executable(let path) = ProgramFile(path: bin) else { return nil }
        let file = FileIdentity.resolved(path)
        let environment = "/" + path.split(separator: "/").dropLast(2).joined(separator: "/")
        guard file != path, FileVersion(path: "\(environment)/pyvenv.cfg") != nil else {
            return nil
        }
        return "Maelstrom starts the file behind the link, \(file), which lacks the packages of "
            + "\(environment). There, put '#!\(path)' into the first line of your script, and name "
            + "that with '--bin'."
    }

    private var chosenChallenge: Challenge? {
        get throws {
            guard let name = challenge else { return nil }
            guard let challenge = Challenge.named(name) else {
                let names = Challenge.all.map(\.name).joined(separator: ", ")
                throw ValidationError("'--challenge \(name)' is not one of \(names).")
            }
            return challenge
        }
    }

    private func chosenWorkload(_ challenge: Challenge?) throws -> any MaelstromWorkload {
        if let challenge, workload == nil { return challenge.workload }
        let names = Workloads.names.joined(separator: ", ")
        guard let name = workload else {
            // Maelstrom's default workload cannot start without this option.
            if concurrency != nil { return Workloads.standard }
            throw ValidationError(
                "choose a challenge with '--challenge', or a workload with '-w': \(names).")
        }
        if let workload = Workloads.named(name) { return workload }
        throw ValidationError(
            "'-w \(name)' is not a workload: there are \(names)"
                + name.didYouMeanSuffix(among: Workloads.names, or: "."))
    }

    private var program: String {
        get throws {
            if `protocol` != nil, bin == nil { return try Self.builtInNodePath }
            guard let bin else {
                let suggestion = arguments.first.flatMap { word in
                    ProgramFile(path: word) == .missing
                        ? nil
                        : ". Did you mean '--\(Self.isProtocolFile(word) ? "protocol" : "bin") \(word.shellQuoted)'?"
                }
                throw ValidationError(
                    "name the program with '--bin'\(suggestion ?? ", or one of our protocols with '--protocol'.")"
                )
            }
            let file = ProgramFile(path: bin)
            try checkIsCompiled(bin, file)
            switch file {
            case .executable(let path): return path
            // The build may still create the file, or make it executable.
            case .missing where build != nil, .notExecutable where build != nil:
                let folder = bin.isAbsolutePath ? "" : FileIdentity.resolved(".") + "/"
                return folder + bin.trimmingPrefix("./")
            case .missing:
                throw ValidationError("'--bin \(bin)' does not exist\(missingProgramAdvice(bin)).")
            case .directory: throw ValidationError("'--bin \(bin)' is a folder: name a program.")
            case .notExecutable where Self.isProtocolFile(bin):
                throw ValidationError(
                    "'\(bin)' is a protocol file: write '--protocol \(bin.shellQuoted)'.")
            case .notExecutable:
                throw ValidationError(
                    "'--bin \(bin)' may not be run: type 'chmod +x \(bin.shellQuoted)' first.")
            }
        }
    }

    /// Throws if '--bin' names source code, or a command that compiles it.
    private func checkIsCompiled(_ bin: String, _ file: ProgramFile) throws {
        let words = bin.split(separator: " ").map { String($0) } + arguments
        switch file {
        // Some source files have a shebang line that compiles them.
        case .executable: return
        case .missing:
            guard let advice = BuildAdvice(command: words) else { return }
            throw ValidationError(
                "'--bin \(bin)' must be one compiled file, and not a command: give \(advice)")
        case .directory, .notExecutable:
            let isScript =
                file != .directory && FilePart(of: bin, atMost: 2).bytes == Array("#!".utf8)
            guard !isScript, let advice = BuildAdvice(source: bin) else { return }
            throw ValidationError(
                "'--bin \(bin)' is source code, which must be compiled: give \(advice)")
        }
    }

    /// Returns the advice for a `--bin` that does not exist, such as a whole command; may be empty.
    private func missingProgramAdvice(_ bin: String) -> String {
        let words = bin.split(separator: " ").map { String($0) }
        guard words.count > 1 else {
            return bin.contains("/")
                ? ""
                : ": give the path of a program, such as the one that 'which \(bin.shellQuoted)' prints"
        }
        let rule = ": it must be one file, without arguments"
        guard let script = words.dropFirst().first(where: { FileVersion(path: $0) != nil }) else {
            return "\(rule), which follow at the end of the command"
        }
        let path = script.contains("/") ? script : "./\(script)"
        return "\(rule). Put '#!/usr/bin/env \(words[0])' into the first line of \(script), type "
            + "'chmod +x \(script.shellQuoted)', and give '--bin \(path.shellQuoted)'"
    }

    /// Returns the names that the options give, or else `count` numbered names.
    private func nodeNames(count: Int?) throws -> [String] {
        if let count = nodeCount { return (0..<count).map { "n\($0)" } }
        // The order is Maelstrom's.
        let lists = try namesInFile + [nodes].compactMap(\.self) + node
        let names = lists.flatMap(\.words)
        let repeated = Dictionary(grouping: names) { $0 }.filter { $0.value.count > 1 }.keys.min()
        if let repeated {
            throw ValidationError(
                "two nodes are called '\(repeated)': give each one a name of its own.")
        }
        if names.isEmpty && !lists.isEmpty {
            throw ValidationError("the list of nodes has no names: give some, such as n1,n2,n3.")
        }
        let isTaken = { (name: String) in
            name.isEmpty || name.unicodeScalars.contains("/") || Services.addresses.contains(name)
                || name.hasPrefix("c") && Int(digits: name.dropFirst()) != nil
        }
        if let name = names.first(where: isTaken) {
            throw ValidationError(
                "a node cannot be called '\(name)': clients are called c0, c1 …, services "
                    + "\(Services.addresses.joined(separator: ", ")), and a name has no slash.")
        }
        if !names.isEmpty { return names }
        return (count.map { 0..<$0 } ?? 1..<6).map { "n\($0)" }
    }

    /// The lines of `--nodes-file` without comments; empty if there is no file.
    private var namesInFile: [String] {
        get throws {
            guard let nodesFile else { return [] }
            do {
                let lines = try TextFile(path: nodesFile).text
                    .split(omittingEmptySubsequences: false, whereSeparator: \.isNewline)
                return lines.map { String($0.prefix { $0 != "#" }) }
            } catch {
                throw ValidationError("'--nodes-file \(nodesFile)' cannot be read: \(error).")
            }
        }
    }

    private func clientCount(nodeCount: Int) throws -> Int? {
        guard let concurrency else { return nil }
        let isMultiple = concurrency.hasSuffix("n")
        let digits = isMultiple ? concurrency.dropLast() : concurrency[...]
        guard let number = Int(digits: digits), (1...10_000).contains(number) else {
            throw ValidationError(
                "'--concurrency \(concurrency)' must be a number of clients such as 10, or 4n for "
                    + "4 per node.")
        }
        return isMultiple ? number * nodeCount : number
    }

    private var requiredShare: Double? {
        get throws {
            guard let availability else { return nil }
            if availability == "total" { return 1 }
            guard let share = OptionText.share(availability[...]) else {
                throw ValidationError(
                    "'--availability \(availability)' must be total, or a share from 0 to 1, such as "
                        + "0.9 or 9/10.")
            }
            return share
        }
    }
}

extension String {
    /// The words of a list, with commas, spaces or line breaks between them.
    fileprivate var words: [String] {
        split { $0 == "," || $0.isWhitespace }.map { String($0) }
    }

    /// The distinct words of a list, in order.
    var distinctListItems: [String] {
        var seen: Set<String> = []
        return words.filter { seen.insert($0).inserted }
    }
}
