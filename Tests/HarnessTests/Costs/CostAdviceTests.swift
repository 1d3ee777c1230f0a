import Engine
import TestSupport
import Testing

@testable import Harness

/// Follows each piece of advice, and compares the new cost with the prediction.
struct CostAdviceTests {
    struct Example: Sendable, CustomTestStringConvertible {
        let node: CostlyNode
        var challenge = "3e"
        /// Words that the advice must contain.
        let testDescription: String
    }

    private static let patient = TimeSpan.seconds(5)

    private static let examples = [
        Example(
            node: CostlyNode(sendsBack: true, timeout: patient), challenge: "3d",
            testDescription: "24 of the 96 messages per value go back to their sender"),
        Example(
            node: CostlyNode(timeout: .milliseconds(120)), challenge: "3d",
            testDescription: "sent again after 120 ms, before a reply can arrive (200 ms)"),
        Example(
            node: CostlyNode(timeout: patient, key: "payload"),
            testDescription: "24 of the 48 messages per value are acknowledgements"),
        Example(node: CostlyNode(topology: "grid"), testDescription: "over 40 links"),
        Example(
            node: CostlyNode(
                topology: "grid", batchInterval: .milliseconds(50), sendsEmptyBatches: true),
            testDescription: "are empty batches"),
        Example(
            node: CostlyNode(repairInterval: .milliseconds(80)),
            testDescription: "contain their sender's whole set"),
        Example(
            node: CostlyNode(repairInterval: .milliseconds(35), pushes: false),
            testDescription: "Most values arrive in a whole set"),
    ]

    private func node(_ node: CostlyNode, following advice: String) -> CostlyNode {
        var node = node
        if advice.contains("Skip the neighbour") { node.sendsBack = false }
        if advice.contains("Wait 1 s") { node.timeout = .seconds(1) }
        if advice.contains("without asking for a reply") { node.timeout = nil }
        if advice.contains("Skip a batch") { node.sendsEmptyBatches = false }
        if advice.contains("every 5 s") { node.repairInterval = .seconds(5) }
        if advice.contains("push new values") { node.pushes = true }
        if advice.contains(/a star|central node/) { node.topology = "star" }
        if let interval = advice.firstMatch(of: /every (\d+) ms/).flatMap({ Int64($0.1) }) {
            node.batchInterval = .milliseconds(interval)
        }
        return node
    }

    @Test(.longTier, arguments: examples)
    func `Each prediction holds within 10 %, and keeps the latency limits`(example: Example) throws
    {
        let run = try example.node.run("--challenge", example.challenge)
        let advice = try #require(run.record.trafficFindings?.advice)
        #expect(advice.contains { $0.contains(example.testDescription) }, "\(advice)")
        #expect(example.node.topology == "grid" || !advice.joined().contains("a tree"))
        #expect(try run.part(until: .distantFuture).judgement.cause == run.record.judgement.cause)

        var predictions: [Double] = []
        for line in advice {
            let number = line.firstMatch(of: /about ([\d.]+) msgs/).flatMap { Double($0.1) }
            let predicted = try #require(number)
            let next = try node(example.node, following: line).run("--challenge", example.challenge)
            let measured = try #require(next.record.measurements.traffic.messagesPerOperation)
            #expect(measured <= predicted * 1.1, "\(line)")
            #expect(measured >= predicted * 0.9 || line.hasSuffix("or fewer."), "\(line)")
            #expect(next.record.judgement.excesses.allSatisfy { !$0.metric.isTime }, "\(line)")
            predictions.append(predicted)
        }
        #expect(predictions == predictions.sorted())
    }
}
