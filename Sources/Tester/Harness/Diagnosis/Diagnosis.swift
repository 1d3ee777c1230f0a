import Checkers
import Engine
import Maelstrom
import Workloads

/// The search for a mistake that the record of a run proves, with its finding and advice.
///
/// Each rule is a method that returns the clearest instance, or nil without a proof. Rules are
/// tried in table order. `ProcessRun+Mistakes` has the mistakes that a single line proves.
///
/// People act on a cause, so a rule names it only if the relevant messages can be decoded, and none
/// of them contradicts it. The cause must also explain the direction of the error. For example,
/// double counting is never blamed for a sum that is too low.
final class Diagnosis {
    typealias Message = TrafficLog.Message

    let nodeNames: [String]
    let workload: any MaelstromWorkload
    let trafficLog: TrafficLog
    /// The indices of each node's neighbours; nil if the nodes received no topology.
    let neighbors: [[NodeID]]?
    let findings: Findings
    /// The number of clients; nil for one at each node.
    let clientCount: Int?

    /// The messages that nodes have sent to other nodes.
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
    /// The requests to services, in their order.
    private(set) lazy var storeAccesses = StoreAccess.all(in: trafficLog)
    /// The requests of each node to services, in the order in which it sent them.
    private(set) lazy var storeAccessesByNode = Dictionary(
        grouping: storeAccesses.sorted { $0.request.sendOrder < $1.request.sendOrder }, by: \.node)
    /// The requests of clients to each node, in order.
    private(set) lazy var requestsByNode = Dictionary(
        grouping: nodeNames.flatMap { trafficLog.requests(to: $0) }, by: \.destination)
    private(set) lazy var counterFailure = CounterFailure(self)
    private(set) lazy var storedCounter = counterFailure.map {
        StoredCounter(storeAccesses, for: $0)
    }
    /// The messages of other nodes to each node, with their numbers.
    private(set) lazy var counterUpdates = Dictionary(
        grouping: peerMessages.map { [all = Set(nodeNames)] in CounterModel.parseUpdate($0, all) },
        by: \.message.destination)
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
        clientCount: Int? = nil
    ) {
        (self.nodeNames, self.workload, self.trafficLog) = (names, workload, trafficLog)
        (self.neighbors, self.findings, self.clientCount) = (neighbors, findings, clientCount)
    }

    // MARK: The tables of rules

    /// Returns the first mistake that is proven, unless one of its kind is `known`.
    func findCause(isValid: Bool, excluding known: [Mistake]) -> Mistake? {
        // The rules that explain a wrong result, with causes before their consequences.
        let rules =
            isValid
            ? [causeOfWrongResult, findMissingReplication]
            : [findMissingReplication, causeOfWrongResult]
        for rule in rules + setRules + [findErrorLoop] {
            if let found = rule(), !known.contains(where: { $0.kind == found.kind }) {
                return found
            }
        }
        return nil
    }

    // MARK: The record

    /// Returns true if `name` is the name of a node.
    func isNode(_ name: String) -> Bool { nodeNames.contains(name) }

    /// Returns the requests of clients to a node that have one of `types`, each with the reply.
    func calls(to node: String, _ types: [String]) -> [(request: Message, answer: Message?)] {
        trafficLog.requests(to: node).filter { types.contains($0.type) }
            .map { ($0, trafficLog.answer(to: $0)) }
    }

    /// Returns the calls of `types` that got a reply; without a `node`, the calls of all nodes.
    func completedCalls(_ types: String..., by node: String? = nil) -> [CompletedCall] {
        (node.map { [$0] } ?? nodeNames).flatMap { calls(to: $0, types) }.compactMap {
            request, answer in
            answer.map { CompletedCall(request: request, answer: $0) }
        }
    }
}

/// A request of a client with its reply.
struct CompletedCall {
    let request: TrafficLog.Message
    let answer: TrafficLog.Message

    /// The node that was asked.
    var node: String { request.destination }
    /// The key in the request; null if there is none. O(length).
    var key: JSONValue { request.body["key"] ?? .null }
    /// The positions in the traffic log between which the node handled the request.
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
