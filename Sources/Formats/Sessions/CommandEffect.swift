import ArgumentParser
package import Engine

/// The effect of a `Command` on a particular cluster, once its nodes have been looked up.
///
/// Each place that takes commands decides which effects it accepts.
package enum CommandEffect: Hashable, Sendable {
    /// Commands for the running cluster, as for `kill n3` or `broadcast n4`.
    case commands([ClusterCommand])
    /// The scenario after an edit of its topology, such as `link n0 n24`. It needs a new run if it
    /// has other nodes.
    case edit(Scenario)
    /// Settings as command-line arguments, whose values have not been checked yet: `rate 5` gives
    /// `["--rate", "5"]`.
    case settings([String])

    /// Throws a `ValidationError` if `line` is malformed, or does not fit the cluster.
    package init(line: String, in scenario: Scenario, resolver: NodeResolver? = nil) throws {
        let resolver = resolver ?? NodeResolver(scenario)
        switch try Command(line) {
        case .fault(let command):
            let scriptCommand = try command.checkedCommand(
                line: line, resolver, nodeCount: scenario.nodeCount)
            self = .commands(scriptCommand.resolved(in: scenario))

        case .message(let action, .number(let number)):
            self = .commands([.message(MessageCommand(action, .number(number)))])

        case .message(let action, .next(let source, let destination)):
            let target = MessageCommand.Target.next(
                from: try resolver.node(source), to: try resolver.node(destination))
            self = .commands([.message(MessageCommand(action, target))])

        case .broadcast(let node):
            self = .commands([.broadcast(at: try resolver.node(node))])

        case .link(let references, let isPresent, let isOneWay):
            let ends = try resolver.endpoints(ofLink: references)
            guard ends.count == 2 else {
                throw Self.linkUsageError(verb: isPresent ? "link" : "unlink")
            }
            do {
                let edited = try scenario.editing(
                    link: (ends[0], ends[1]), isPresent: isPresent, isOneWay: isOneWay)
                self = .edit(edited)
            } catch {
                // The error speaks of `n0` and `n1`, but the nodes may have names of their own.
                throw ValidationError(resolver.nodeNames.naming("\(error)"))
            }

        case .addNode(let neighbors):
            self = .edit(try scenario.addingNode(linkedTo: neighbors.map(resolver.node)))

        case .removeNode(let node):
            self = .edit(try scenario.removingNode(resolver.node(node)))

        case .settings(let arguments):
            self = .settings(arguments)
        }
    }

    private static func linkUsageError(verb: String) -> ValidationError {
        ValidationError(
            "'\(verb)' needs two nodes, such as '\(verb) n0 n1', or '\(verb) n0>n1' for "
                + "one direction")
    }

    /// The settings that the command names: `rate` for `["--rate", "5"]`.
    ///
    /// `--protocol` stands for one of two settings, so the argument after it decides: it is
    /// `dissemination` for a built-in protocol such as `plumtree`, and `protocol` for a file.
    var namedSettings: [Setting] {
        guard case .settings(let arguments) = self else { return [] }

        // A value names no setting.
        let nextArguments = arguments.dropFirst() + [""]
        return zip(arguments, nextArguments).compactMap { argument, next in
            let isBuiltInProtocol = argument == "--protocol" && Setting.isBuiltInProtocol(next)
            return Setting(option: isBuiltInProtocol ? "--dissemination" : argument)
        }
    }
}

extension ScriptCommand {
    /// Parses `line` if its effect may depend on the seed or on the size of the cluster; nil for
    /// any other line, whose `CommandEffect` is the same in all runs. Such lines are faults and
    /// their ends (`kill 30%`, `restart`), and edits of a link in a random topology (`link n0 n1`).
    ///
    /// Throws a `ValidationError` if `line` is malformed, or does not fit the cluster.
    init?(runDependentLine line: String, in scenario: Scenario) throws {
        let resolver = NodeResolver(scenario)
        switch try Command(line) {
        case .fault(let command):
            self = try command.checkedCommand(line: line, resolver, nodeCount: scenario.nodeCount)

        case .link(let references, let isPresent, let isOneWay) where scenario.topology.isRandom:
            // `CommandEffect` reports the mistake if these are not two different nodes.
            let ends = try resolver.endpoints(ofLink: references)
            guard ends.count == 2, ends[0] != ends[1] else { return nil }

            let edit = try scenario.linkEdit(
                from: ends[0], to: ends[1], isPresent: isPresent, isOneWay: isOneWay)
            self = .edit(edit)

        default:
            return nil
        }
    }
}
