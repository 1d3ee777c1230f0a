package import Engine

/// A command for the cluster, as it is written at the dashboard's `:` prompt, in the options
/// `--do` and `--fault`, and in lessons. Examples are `kill n3` and `cut n0-n4|eu`, in which `eu`
/// is a named group of nodes. `CommandSyntax.all` is the grammar.
///
/// A command has no time; see `TimedCommandText`. Its nodes are references, which a `NodeResolver`
/// looks up after parsing, because `--fault` is read before the topology is known. The syntax
/// therefore never depends on which names exist.
package enum Command: Hashable, Sendable {
    case fault(FaultCommand)
    /// Drops, duplicates or delays a single message: `drop next n12>n13`.
    case message(MessageCommand.Effect, MessageReference)
    /// Gives a node a new value to spread: `broadcast n3`.
    case broadcast(NodeReference)
    /// Adds a link if `isPresent`, and otherwise removes it: `link n0 n3`, `unlink n0>n3`. A single
    /// reference may stand for both ends: `link n0-n3`.
    case link([NodeReference], isPresent: Bool, isOneWay: Bool)
    case addNode(linkedTo: [NodeReference])
    case removeNode(NodeReference)
    /// Changes settings, which are given as command-line arguments: `--rate`, `50`.
    case settings([String])
}

/// A command that begins a fault, or ends faults. Without links or nodes, `heal`, `restart` and
/// `resume` end all faults that they can.
package enum FaultCommand: Hashable, Sendable {
    case cut(LinkReference)
    /// Splits the cluster in a predefined way: `partition majority`.
    case partition(PartitionKind)
    /// Cuts all links between these nodes and the others.
    case partitionNodes([NodeReference])
    /// Drops a share, up to 1, of the messages on the links: `loss 0.3 n0>n1`.
    case loss(LinkReference, share: Double)
    case duplicate(LinkReference, share: Double)
    /// Adds a fixed delay to the links: `clog 500ms n0|*`.
    case clog(LinkReference, by: TimeSpan)
    case kill([NodeReference])
    case pause([NodeReference])
    /// Ends faults of links, whereas `restart` ends a `kill`, and `resume` ends a `pause`.
    case heal(LinkReference?)
    case restart([NodeReference]?)
    case resume([NodeReference]?)
}

/// A word that stands for nodes: an index (`n3`), a name (`Bern`), a range (`n0-n4`), a group
/// (`eu`), or a keyword such as `*` for all nodes.
package struct NodeReference: Hashable, Sendable {
    /// The word as it was written, with its quotes.
    package let text: String

    package init(_ text: String) { self.text = text }
}

/// The links between two lists of nodes: `n1,n2|eu` in both directions, or `n1>n2` in one.
package struct LinkReference: Hashable, Sendable {
    let sources: [NodeReference]
    let destinations: [NodeReference]
    let isMutual: Bool
}

/// A single message: `message 17` by its number, or `next n1>n4` for the next from n1 to n4.
package enum MessageReference: Hashable, Sendable {
    case number(Int)
    case next(from: NodeReference, to: NodeReference)
}
