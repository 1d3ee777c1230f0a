import ArgumentParser
import Files
import Formats
import Text
import Workloads

/// The names of the cluster's nodes. The options give either their number, as in `--node-count 3`
/// for n0, n1 and n2, or the names themselves, as in `--nodes a,b -n c`.
extension TestOptions {
    /// Returns the names of the nodes, by the first rule that applies:
    ///
    /// 1. `--node-count` is given: that many numbered names.
    /// 2. `--nodes-file`, `--nodes` or `--node` is given: the names in all of them.
    /// 3. There is a `defaultCount`: that many numbered names.
    /// 4. Otherwise n1 to n5, as in the test harness Maelstrom, whose options these are.
    ///
    /// Throws a `ValidationError` if the given names cannot be read or used.
    func nodeNames(defaultCount: Int?) throws -> [String] {
        if let nodeCount { return Self.numberedNames(count: nodeCount) }

        // As in Maelstrom, the file comes first, then `--nodes`, and then each `--node`. Each list
        // is a text such as `a,b` or `x y`.
        var lists = try listsInNodesFile()
        if let nodes { lists.append(nodes) }
        lists += node
        if !lists.isEmpty {
            let names = lists.flatMap(\.listItems)
            try Self.checkNodeNames(names)
            return names
        }

        if let defaultCount { return Self.numberedNames(count: defaultCount) }
        return ["n1", "n2", "n3", "n4", "n5"]
    }

    /// Returns the first `count` of the names n0, n1, n2 …
    static func numberedNames(count: Int) -> [String] {
        (0..<count).map { "n\($0)" }
    }

    /// Returns the lines of `--nodes-file`, such as `x y # two`, without their comments; empty if
    /// the option is not given.
    private func listsInNodesFile() throws -> [String] {
        guard let nodesFile else { return [] }

        let text: String
        do {
            text = try TextFile(path: nodesFile).text
        } catch {
            throw ValidationError("'--nodes-file \(nodesFile)' cannot be read: \(error).")
        }

        let lines = text.split(omittingEmptySubsequences: false, whereSeparator: \.isNewline)
        return lines.map { line in String(line.prefix { $0 != "#" }) }
    }

    /// Throws unless there are names, and they are all distinct and allowed.
    private static func checkNodeNames(_ names: [String]) throws {
        guard !names.isEmpty else {
            throw ValidationError("the list of nodes has no names: give some, such as n1,n2,n3.")
        }

        let occurrencesByName = Dictionary(grouping: names) { $0 }
        let repeatedNames = occurrencesByName.filter { $0.value.count > 1 }.keys
        if let name = repeatedNames.min() {
            throw ValidationError(
                "two nodes are called '\(name)': give each one a name of its own.")
        }

        if let name = names.first(where: isForbiddenNodeName) {
            throw ValidationError(
                "a node cannot be called '\(name)': clients are called c0, c1 …, services "
                    + "\(Services.addresses.joined(separator: ", ")), and a name has no slash.")
        }
    }

    /// Returns true for the name of a client (`c1`), that of one of the tester's services
    /// (`lin-kv`), and a name with a slash (`a/b`).
    private static func isForbiddenNodeName(_ name: String) -> Bool {
        let isClient = name.hasPrefix("c") && Int(digits: name.dropFirst()) != nil
        let isService = Services.addresses.contains(name)
        return isClient || isService || name.unicodeScalars.contains("/")
    }
}
