import Checkers
import Engine
import Maelstrom
import Testing
import Workloads

@testable import Harness

/// Observations on wrong results whose bug no rule knows.
@Suite struct WrongResultTests {
    /// Returns the observations on a run, for which no cause may be named.
    private func observed(_ trial: Trial) throws -> String {
        let (run, _) = try trial.investigate()
        #expect(run.record.exitStatus == 1, "\(run.verdict)")
        #expect(
            run.record.mistakesToReport.allSatisfy { !$0.kind.isDecisive }, "\(run.explanations)")
        return run.observed
    }

    private func cas(_ key: JSONValue, _ from: JSONValue, _ to: JSONValue) -> JSONObject {
        ["type": "cas", "key": key, "from": from, "to": to, "create_if_not_exists": true]
    }

    /// Carries out a transaction on lists, and returns its steps with the values of reads.
    private static func perform(_ txn: ScriptedNode.Message, in all: inout JSONObject)
        -> [JSONValue]
    {
        txn["txn"].list.map(\.list).map { step in
            let list = all["\(step[1])"] ?? .null
            if step[0] == "r" { return [step[0], step[1], list] }
            all["\(step[1])"] = .array(list.list + [step[2]])
            return .array(step)
        }
    }

    @Test func aRetriedDeltaIsShownWithItsFirstMessage() throws {
        let text = try observed(RuleExample.lostDeltas.nearMiss)
        #expect(text.contains(/the delta \d of n1 had been sent to n0 \d+ times/), "\(text)")
        #expect(text.contains("(the reply never arrived)"), "\(text)")
    }

    @Test func aNodeThatIgnoresTheOthersReadsItsOwnSum() throws {
        let text = try observed(
            Trial(CounterWorkload.growOnly) { node in
                CounterNodes.countsAlone(node)
                node.every(.seconds(1)) { node.send(["type": "hello"], to: node.others[0]) }
            })
        #expect(text.contains("that equals the sum of its own clients' adds"), "\(text)")
    }

    @Test func aCounterThatIsOnlyInMemoryFallsAfterARestart() throws {
        let text = try observed(
            Trial(CounterWorkload.growOnly, nodes: 1, faults: [.restart], CounterNodes.countsAlone))
        #expect(text.contains("it had been killed and restarted"), "\(text)")
    }

    @Test func aKeyThatNobodyReadsIsNamed() throws {
        let text = try observed(
            Trial(CounterWorkload.growOnly) { node in
                var sum = 0
                node.on("add") { request in
                    sum += request["delta"].number
                    let write: JSONObject = [
                        "type": "write", "key": .string(node.name), "value": JSONValue(sum),
                    ]
                    node.ask("lin-kv", write) { _ in node.reply(to: request) }
                }
                node.on("read") { request in
                    node.ask("lin-kv", ["type": "read", "key": "n0"]) {
                        node.reply(to: request, ["value": JSONValue($0["value"].number)])
                    }
                }
            })
        #expect(text.contains("which is right as the sum"), "\(text)")
        #expect(text.contains(#"had never read "n1""#), "\(text)")
    }

    @Test func readsThatTheReplyDidNotWaitForAreShown() throws {
        let text = try observed(
            Trial(CounterWorkload.growOnly) { node in
                var sum = 0
                node.on("add") { request in
                    sum += request["delta"].number
                    let write: JSONObject = [
                        "type": "write", "key": .string(node.name), "value": JSONValue(sum),
                    ]
                    node.ask("lin-kv", write) { _ in node.reply(to: request) }
                }
                node.on("read") { request in
                    node.ask("lin-kv", ["type": "read", "key": .string(node.others[0])]) { _ in }
                    node.reply(to: request, ["value": JSONValue(sum)])
                }
            })
        #expect(text.contains(/read "n\d" → no reply yet when n\d answered/), "\(text)")
    }

    /// The node publishes the name of a new state before it has written the state.
    @Test func aReferenceToAMissingKeyIsShown() throws {
        let text = try observed(
            Trial(TransactionWorkload.lists) { node in
                var count = 0
                node.on("txn") { request in
                    node.ask("lin-kv", ["type": "read", "key": "root"]) { root in
                        node.ask("lin-kv", ["type": "read", "key": root["value"]]) { state in
                            var all = state["value"].object ?? [:]
                            let steps = Self.perform(request, in: &all)
                            count += 1
                            let name = JSONValue.string("\(node.name)-\(count)")
                            node.ask("lin-kv", cas("root", root["value"], name)) { answer in
                                if answer["type"] != "cas_ok" { return node.fail(request, 30) }
                                let write: JSONObject = [
                                    "type": "write", "key": name, "value": .object(all),
                                ]
                                node.after(.milliseconds(20)) { node.ask("lin-kv", write) { _ in } }
                                node.reply(to: request, ["txn": .array(steps)])
                            }
                        }
                    }
                }
            })
        #expect(text.contains(#"the value of "root" names, and lin-kv did not have it"#), "\(text)")
    }

    /// The node collects adds, and drops those that come while it stores the others.
    @Test func addsThatNoChangeHasStoredAreShown() throws {
        let text = try observed(
            Trial(CounterWorkload.growOnly, nodes: 1, rate: 150) { node in
                var pending = 0
                func read(then use: @escaping (Int) -> Void) {
                    node.ask("lin-kv", ["type": "read", "key": "n"]) { use($0["value"].number) }
                }
                node.on("add") { request in
                    pending += request["delta"].number
                    node.reply(to: request)
                }
                node.on("read") { request in
                    read { node.reply(to: request, ["value": JSONValue($0)]) }
                }
                node.every(.milliseconds(200)) {
                    let delta = pending
                    read { sum in
                        node.ask("lin-kv", cas("n", JSONValue(sum), JSONValue(sum + delta))) { _ in
                            pending = 0
                        }
                    }
                }
            })
        #expect(text.contains("The first that does not match is by"), "\(text)")
    }

    /// A send takes its offset first, and writes its message later.
    @Test func aPollSkipsAnOffsetThatIsNotYetWritten() throws {
        let text = try observed(
            Trial(KafkaWorkload(), nodes: 1, rate: 300, change: { $0.workload.clientCount = 8 }) {
                node in
                LogNodes.keepsLogs(node)
                var logs: [String: [JSONValue?]] = [:]
                node.on("send") { request in
                    let (key, offset) = (request["key"].text, logs[request["key"].text]?.count ?? 0)
                    logs[key, default: []].append(.none)
                    node.after(.milliseconds(offset % 4 == 0 ? 80 : 1)) {
                        logs[key]?[offset] = request["msg"]
                        node.reply(to: request, ["offset": JSONValue(offset)])
                    }
                }
                node.on("poll") { request in
                    let lists = (request["offsets"].object?.members ?? []).map { member in
                        let log = (logs[member.key] ?? []).enumerated().dropFirst(
                            member.value.number)
                        let pairs = log.compactMap { offset, message in
                            message.map { JSONValue.array([JSONValue(offset), $0]) }
                        }
                        return (member.key, JSONValue.array(pairs))
                    }
                    node.reply(to: request, ["msgs": .object(JSONObject(lists))])
                }
            })
        #expect(text.contains("was not yet acknowledged when the poll came"), "\(text)")
    }

    /// After a refused `cas`, the node reads the lists again, but keeps its old result.
    @Test func aChangeThatRemovesElementsIsShown() throws {
        let text = try observed(
            Trial(TransactionWorkload.lists) { node in
                func read(then use: @escaping (JSONValue) -> Void) {
                    node.ask("lin-kv", ["type": "read", "key": "all"]) { use($0["value"]) }
                }
                node.on("txn") { request in
                    read { old in
                        var all = old.object ?? [:]
                        let steps = Self.perform(request, in: &all)
                        func commit(from old: JSONValue) {
                            node.ask("lin-kv", cas("all", old, .object(all))) { answer in
                                if answer["type"] != "cas_ok" { return read(then: commit) }
                                node.reply(to: request, ["txn": .array(steps)])
                            }
                        }
                        commit(from: old)
                    }
                }
            })
        #expect(text.contains(/with a cas of "all" in lin-kv, n\d removed \d+ under \d/), "\(text)")
    }
}
