import Engine
import Maelstrom
import TestSupport
import Testing
import Workloads

@testable import Harness

/// Each rule on wrong results, with a node that has its bug and a near miss.
@Suite struct ResultRuleTests {
    @Test(arguments: LongTests.sample(ResultRule.allCases, oneIn: 3))
    func aRuleNamesItsBug(rule: ResultRule) throws {
        let example = RuleExample(rule)
        let (run, diagnosis) = try example.bug.investigate()
        let comment = Comment(rawValue: "\(run.verdict)\n\(run.explanations)\n\(run.observed)")
        let mistake = try #require(diagnosis.mistake(by: rule), comment)
        #expect(mistake.description.contains(example.words), comment)
        #expect(run.record.mistakesToReport.first == mistake, comment)
    }

    /// The near miss has a similar symptom for another reason.
    @Test(arguments: LongTests.sample(ResultRule.allCases, oneIn: 3))
    func aRuleIsSilentOnANearMiss(rule: ResultRule) throws {
        let example = RuleExample(rule)
        let (run, diagnosis) = try example.nearMiss.investigate()
        let comment = Comment(rawValue: "\(run.verdict)\n\(run.explanations)\n\(run.observed)")
        #expect(diagnosis.mistake(by: rule) == nil, comment)
        #expect((run.verdict + "\n" + run.observed).contains(example.symptom), comment)
    }

    /// The node reads a shared key, and later writes to it without regard to what it has read.
    @Test func aCorrectNodeMayWriteOverAnotherNodesValue() throws {
        let (run, _) = try Trial(CounterWorkload.growOnly) { node in
            CounterNodes.comparesAndSets(node)
            node.every(.milliseconds(node.random.integer(below: 2) == 0 ? 100 : 130)) {
                node.ask("lin-kv", ["type": "read", "key": "alive"]) { _ in
                    node.after(.milliseconds(80)) {
                        let time = JSONValue(node.time.microseconds)
                        node.ask("lin-kv", ["type": "write", "key": "alive", "value": time]) { _ in
                        }
                    }
                }
            }
        }.investigate()
        #expect(run.outcome.isPassed, "\(run.explanations)")
        #expect(run.observed.isEmpty)
    }
}

/// A node in a short run with 10 ms of latency and two clients for each node.
struct Trial {
    let plan: TestPlan
    let program: ScriptedMachine.Program

    init(
        _ workload: any MaelstromWorkload, nodes: Int = 2, rate: Double = 60,
        faults: [ScheduledFault] = [], change: (inout Scenario) -> Void = { _ in },
        _ program: @escaping ScriptedMachine.Program
    ) {
        plan = TestPlan.short(workload, nodeCount: nodes) { scenario in
            scenario.workload.clientCount = 2 * nodes
            scenario.workload.rate = rate
            scenario.network.latency.meanMilliseconds = 10
            scenario.faults = faults
            change(&scenario)
        }
        self.program = program
    }

    /// Plays the run, and returns it with the diagnosis at its end.
    func investigate() throws -> (ScriptedRun, Diagnosis) {
        var judged: TestRun?
        let run = try ScriptedRun(plan, intervene: { run, _ in judged = run }, program)
        return (
            run,
            try #require(judged).processRun.diagnosis(
                of: run.record.verdict.findings, until: run.record.end)
        )
    }
}

/// The two runs that test a rule. The compiler sees to it that every rule has them.
struct RuleExample {
    let bug: Trial
    /// A part of what the rule says about `bug`.
    let words: String
    let nearMiss: Trial
    /// A part of the verdict or of the observations on `nearMiss`.
    let symptom: String
}

extension RuleExample {
    init(_ rule: ResultRule) {
        self =
            switch rule {
            case .sameIDSequences: .sameIdentifiers
            case .idsReusedAfterRestart: .restartedIdentifiers
            case .roundedIDs: .roundedIdentifiers
            case .timestampOnlyIDs: .timeIdentifiers
            case .lostDeltas: .lostDeltas
            case .reorderedSums: .reorderedSums
            case .doubleCounting: .doubleCounting
            case .maxMerge: .maxMerge
            case .lostUpdate: .lostUpdate
            case .casAppliedTwice: .doubleChange
            case .acknowledgedFailedCAS: .acknowledgedFailedCAS
            case .staleStoreRead: .staleRead
            case .negativeOffset: .negativeOffset
            case .swappedPairs: .swappedPairs
            case .shiftedOffset: .shiftedOffset
            case .wrongPollStart: .wrongPollStart
            case .wrongPollOrder: .wrongPollOrder
            case .uncoordinatedOffsets: .uncoordinatedOffsets
            case .racingOffsets: .racingOffsets
            case .changedValueType: .changedValue
            case .prependedElements: .prependedElements
            case .sharedRegister: .sharedRegister
            case .ignoredComparison: .ignoredComparison
            case .nonAtomicCAS: .nonAtomicCAS
            case .divergentReplicas: .divergentReplicas
            case .staleLocalRead: .staleCopy
            case .echoedTransaction: .echoedTransaction
            case .keyReportedMissing: .missingValue
            case .spuriousCASFailure: .spuriousCASFailure
            }
    }
}

extension ScheduledFault {
    private static let first = NodeGroup.nodes(NodeSet([NodeID(0)]))

    /// Kills `n0` for 300 ms.
    static let restart = ScheduledFault(
        .kill(.nodes(first)), from: .seconds(1), to: .milliseconds(1_300))

    /// Cuts the links from `n0`, and with `isMutual` those to it.
    static func cut(from start: TimeSpan, to end: TimeSpan, isMutual: Bool = true) -> Self {
        Self(.cut(LinkGroup(from: first, to: .everyone, isMutual: isMutual)), from: start, to: end)
    }

    /// Delays what `n0` sends shortly before the last operations, so that later messages overtake.
    static let delay = ScheduledFault(
        .clog(LinkGroup(from: first, to: .everyone, isMutual: false), by: .seconds(3)),
        from: .seconds(2), to: .milliseconds(2_500))
}

extension ScriptedNode {
    /// Lets `n1` pass requests of these types on to `n0`.
    func forwardToLeader(_ types: String...) {
        on("init") { [self] request in
            reply(to: request)
            for type in types where name == "n1" {
                on(type) { [self] request in
                    ask("n0", request.body) { [self] answer in
                        var body = answer.body
                        body["in_reply_to"] = request["msg_id"]
                        send(body, to: request.source)
                    }
                }
            }
        }
    }
}
