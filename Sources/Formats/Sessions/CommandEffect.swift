import ArgumentParser
package import Engine

/// The effect of a `Command` on a particular cluster. Each place that takes commands decides which
/// effects it accepts.
package enum CommandEffect: Hashable, Sendable {
    /// Commands for the running cluster.
    case commands([LiveCommand])
    /// The scenario after an edit of its topology. It needs a new run if it has other nodes.
    case edit(Scenario)
    /// Settings as command-line arguments, whose values have not been checked yet.
    case settings([String])

    /// Parses `line`, and looks up its nodes in `scenario`, or else in `nodes` if that is given.
    ///
    /// Throws a `ValidationError` if `line` is malformed, or does not fit the cluster.
    package init(line: String, in scenario: Scenario, resolver nodes: NodeResolver? = nil) throws {
        let nodes = nodes ?? NodeResolver(scenario)
        switch try Command(line) {
        case .fault(let command):
            let checked = try command.checkedCommand(
                line: line, nodes, nodeCount: scenario.nodeCount)
            self = .commands(checked.resolved(in: scenario))
        case .message(let effect, .number(let number)):
            self = .commands([.message(MessageCommand(effect, .number(number)))])
        case .message(let effect, .next(let source, let destination)):
            let target = MessageCommand.Target.next(
                from: try nodes.node(source), to: try nodes.node(destination))
            self = .commands([.message(MessageCommand(effect, target))])
        case .broadcast(let node): self = .commands([.broadcast(at: try nodes.node(node))])
        case .link(let references, let isPresent, let isOneWay):
            let ends = try nodes.endpoints(ofLink: references)
            guard ends.count == 2 else {
                let verb = isPresent ? "link" : "unlink"
                throw ValidationError(
                    "'\(verb)' needs two nodes, such as '\(verb) n0 n1', or '\(verb) n0>n1' for "
                        + "one direction")
            }
            do {
                self = .edit(
                    try scenario.editing(
                        link: (ends[0], ends[1]), isPresent: isPresent, isOneWay: isOneWay))
            } catch {
                throw ValidationError(nodes.nodeNames.naming("\(error)"))
            }
        case .addNode(let neighbors):
            self = .edit(try scenario.addingNode(linkedTo: neighbors.map(nodes.node)))
        case .removeNode(let node): self = .edit(try scenario.removingNode(nodes.node(node)))
        case .settings(let arguments): self = .settings(arguments)
        }
    }

    /// The settings that the command names.
    var namedSettings: [Setting] {
        guard case .settings(let arguments) = self else { return [] }
        return zip(arguments, arguments.dropFirst() + [""]).compactMap { option, value in
            let isBuiltInProtocol = option == "--protocol" && Setting.isBuiltInProtocol(value)
            return Setting(option: isBuiltInProtocol ? "--dissemination" : option)
        }
    }
}

extension ScriptCommand {
    /// Parses `line` if its effect may depend on the seed or on the size of the cluster; nil for
    /// any other line, whose `CommandEffect` is the same in all runs.
    ///
    /// Throws a `ValidationError` if `line` is malformed, or does not fit the cluster.
    init?(runDependentLine line: String, in scenario: Scenario) throws {
        let nodes = NodeResolver(scenario)
        switch try Command(line) {
        case .fault(let command):
            self = try command.checkedCommand(line: line, nodes, nodeCount: scenario.nodeCount)
        case .link(let references, let isPresent, let isOneWay) where scenario.overlay.isRandom:
            let ends = try nodes.endpoints(ofLink: references)
            guard ends.count == 2, ends[0] != ends[1] else { return nil }
            self = .edit(
                try scenario.topologyEdit(
                    forLink: (ends[0], ends[1]), isPresent: isPresent, isOneWay: isOneWay))
        default: return nil
        }
    }
}
