import Checkers
import Engine
import Maelstrom
import Workloads

/// Explains what went wrong in a run of the user's node programs, from the messages that they sent.
///
/// It gives two kinds of result. An `Observation` states a fact: "n0 has sent nothing since …". A
/// `Mistake` names a cause, with advice: "n0 waits for n1's copy_ok, and n1 for n0's copy_ok: a
/// deadlock".
///
/// A *rule* is a method that looks for one mistake. It returns the clearest instance, or nil
/// if the messages prove none. The rules are in the extensions; this file has the record that they
/// share, and `findCause`, which tries them in order. The rules about time-outs are tried in
/// `causeOfTimeouts` instead. A mistake that shows in one line of a node's output needs no rule:
/// `ProcessRun` reports it at once.
///
/// People act on a cause, so a rule names it only if the relevant messages can be decoded, and none
/// of them contradicts it. The cause must also explain the direction of the error. For example,
/// double counting is never blamed for a sum that is too low.
///
/// A rule's comment gives the *symptom* that it explains, the *evidence* for its cause, and what
/// rules that cause out. A rule that models a node's logic must reproduce the node's replies. Each
/// `ResultRule` is tested on its bug and on a near miss.
///
/// This is the entry to the folder `Diagnosis`. `ProcessRun+Causes.swift` passes in the
/// `TrafficLog` and the checker's `Findings`. The diagnosis runs at the end, while the nodes are
/// still alive, and has no influence on whether the run is valid. Read `TrafficLog.swift` next,
/// because all rules use its messages and their *positions*, and then `ResultRule.swift`.
///
/// The folder `Rules` has the extensions of this class. `Stderr` reads the errors that nodes print,
/// and `Stacks` the stacks of their threads. The rules use the terms of the views that they read:
///
/// - `ValueFlow`, for sets: carriers and additions. `ForwardingHabits` has two rules of its own.
/// - `CounterFailure` and `CounterModel`, for counters: adds, deltas, updates and owners.
/// - `StoreAccess`, for key-value services, and `KeyOperations`, for registers: reads and changes.
final class Diagnosis {
    typealias Message = TrafficLog.Message

    // MARK: The record of the run

    let nodeNames: [String]
    let workload: any MaelstromWorkload
    let trafficLog: TrafficLog
    /// The first messages of a run that has many; nil if `trafficLog` has no more than those.
    private let openingLog: TrafficLog?
    /// The indices of each node's neighbours; nil if the nodes received no topology.
    let neighbors: [[NodeID]]?
    let findings: Findings
    /// The number of clients; nil for one at each node.
    let clientCount: Int?

    // MARK: Views of the record, computed on first use

    /// The messages that nodes have sent to other nodes, under their own names.
    private(set) lazy var peerMessages = trafficLog.messages.filter {
        isNode($0.sender) && isNode($0.destination) && $0.sender == $0.source
    }
    /// The messages that nodes have sent to anybody but clients.
    private(set) lazy var nonClientMessages = trafficLog.messages.filter {
        isNode($0.sender) && !trafficLog.clients.contains($0.destination)
    }
    /// The types of requests between nodes that received a reply.
    private(set) lazy var answeredTypes = Set(
        peerMessages.filter { $0.answerIndex != nil }.map(\.type))

    /// The requests to key-value services, in the order of their arrival.
    private(set) lazy var storeAccesses = StoreAccess.all(in: trafficLog)
    /// The requests of each node to services, in the order in which it sent them.
    private(set) lazy var storeAccessesByNode = Dictionary(
        grouping: storeAccesses.sorted { $0.request.sendOrder < $1.request.sendOrder }, by: \.node)
    /// The requests of clients to each node, in order.
    private(set) lazy var requestsByNode = Dictionary(
        grouping: nodeNames.flatMap { trafficLog.requests(to: $0) }, by: \.destination)

    /// The adds and reads of a counter; nil unless the run is a counter's with a wrong final read.
    private(set) lazy var counterFailure = CounterFailure(self)
    /// The service keys in which the nodes keep that counter.
    private(set) lazy var storedCounter = counterFailure.map {
        StoredCounter(storeAccesses, for: $0)
    }
    /// The messages of other nodes to each node, with the numbers that they contain.
    private(set) lazy var counterUpdates = parseCounterUpdates()
    /// The way in which nodes pass values on; nil if their messages show no values.
    private(set) lazy var forwardingHabits = ForwardingHabits(
        openingLog.map { Diagnosis(nodeNames, workload, $0) } ?? self)

    // Each of these keeps the result of a method in an extension, which describes it.
    private(set) lazy var identifiers = allIdentifiers()
    private(set) lazy var valueFlow = traceValueFlow()
    private(set) lazy var incompleteReads = findIncompleteReads()
    private(set) lazy var backlog = findBacklog()
    private(set) lazy var retransmission = findRetransmission()
    private(set) lazy var sends = allSends()
    private(set) lazy var polls = allPolls()
    private(set) lazy var keyOperations = allKeyOperations()

    init(
        _ names: [String], _ workload: any MaelstromWorkload, _ trafficLog: TrafficLog,
        neighbors: [[NodeID]]? = nil, findings: Findings = Findings(.unknown, reason: ""),
        clientCount: Int? = nil, openingLog: TrafficLog? = nil
    ) {
        self.nodeNames = names
        self.workload = workload
        self.trafficLog = trafficLog
        self.openingLog = openingLog
        self.neighbors = neighbors
        self.findings = findings
        self.clientCount = clientCount
    }

    // MARK: The order of the rules

    /// Returns the first proven mistake whose kind is not among the `known` mistakes. `isValid` is
    /// true if the checker has accepted the run.
    func findCause(isValid: Bool, excluding known: [Mistake]) -> Mistake? {
        var rules: [() -> Mistake?]
        if isValid {
            // Here `causeOfWrongResult` looks only for the few mistakes that the checker accepts,
            // such as a request that was refused without reason.
            rules = [causeOfWrongResult, findMissingReplication]
        } else {
            // Nodes that do not share their data give wrong results, so name that cause first.
            rules = [findMissingReplication, causeOfWrongResult]
        }

        rules += setWorkloadRules
        rules.append(findErrorLoop)

        for rule in rules {
            guard let mistake = rule() else { continue }
            let isKnown = known.contains { $0.kind == mistake.kind }
            if !isKnown { return mistake }
        }
        return nil
    }

    // MARK: Queries

    func isNode(_ name: String) -> Bool { nodeNames.contains(name) }

    /// Returns the requests of clients to a node that have one of `types`, each with the reply.
    func calls(to node: String, _ types: [String]) -> [(request: Message, answer: Message?)] {
        trafficLog.requests(to: node).filter { types.contains($0.type) }
            .map { ($0, trafficLog.answer(to: $0)) }
    }

    /// Returns the clients' requests of `types` that `node` has answered; by default, at all nodes.
    func completedCalls(_ types: String..., by node: String? = nil) -> [CompletedCall] {
        let nodes = node.map { [$0] } ?? nodeNames

        var completed: [CompletedCall] = []
        for node in nodes {
            for (request, answer) in calls(to: node, types) {
                guard let answer else { continue }
                completed.append(CompletedCall(request: request, answer: answer))
            }
        }
        return completed
    }

    private func parseCounterUpdates() -> [String: [CounterModel.Update]] {
        let names = Set(nodeNames)
        let updates = peerMessages.map { CounterModel.parseUpdate($0, names) }
        return Dictionary(grouping: updates, by: \.message.destination)
    }
}

/// A *call*, the request of a client, with its reply.
struct CompletedCall {
    let request: TrafficLog.Message
    let answer: TrafficLog.Message

    var node: String { request.destination }
    /// The key in the request; null if there is none. Each use parses the request's body.
    var key: JSONValue { request.body["key"] ?? .null }
    /// The positions between which the node handled the request.
    var start: Int { request.arrivalOrder ?? request.sendOrder }
    var end: Int { answer.sendOrder }

    /// Returns a mistake in the reply. By default it blames the node that was asked, and its
    /// evidence is the request and the reply.
    func mistake(
        _ kind: Mistake.Kind, of culprit: String? = nil, _ finding: String,
        shownBy messages: [TrafficLog.Message]? = nil, advice: String
    ) -> Mistake {
        Mistake(
            kind, of: culprit ?? node, at: answer.sentAt, finding,
            evidence: (messages ?? [request, answer]).map(\.line), advice: advice)
    }
}
