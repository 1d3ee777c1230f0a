import Engine
import Maelstrom
import Text
import Workloads

/// Observations about nodes that no longer answer their clients.
///
/// A stalled node is either *silent* (`n1 has sent nothing since 0.412 s`), or leaves one type of
/// request unanswered (`n2 has answered no broadcast request since 1.250 s`).
///
/// A reply counts even if it came after the time-out.
extension Diagnosis {
    /// A node that stopped answering some type of request, and did not recover before the run
    /// ended.
    struct Stall {
        let node: String
        /// The unanswered requests, which have one type. At least one has timed out.
        let requests: [Message]
        /// The node's last message, if the node has since been silent for at least 90 % of the
        /// client time-out.
        let lastMessage: Message?

        /// The start of the silence, or else the time of the first unanswered request.
        var since: Instant { lastMessage?.sentAt ?? requests[0].sentAt }

        fileprivate var isSilent: Bool { lastMessage != nil }
        fileprivate var requestType: String { requests[0].type }
    }

    // MARK: Finding stalls

    /// Returns the stalls of the nodes named in `candidates`, the earliest first.
    func stalls(among candidates: [String]) -> [Stall] {
        candidates.compactMap(stall(of:)).sorted { $0.since < $1.since }
    }

    private func stall(of node: String) -> Stall? {
        // A streak is the clients' requests of one type since the node last answered that type.
        var streaks: [[Message]] = []
        for requests in Dictionary(grouping: trafficLog.requests(to: node), by: \.type).values {
            let lastAnswered = requests.lastIndex { $0.answerIndex != nil }
            let streakStart = lastAnswered.map { $0 + 1 } ?? 0
            let streak = Array(requests[streakStart...])
            if streak.contains(where: \.hasTimedOut) { streaks.append(streak) }
        }

        guard let earliest = streaks.min(by: { $0[0].sendOrder < $1[0].sendOrder }) else {
            return nil
        }
        return Stall(node: node, requests: earliest, lastMessage: lastMessage(ifSilent: node))
    }

    private func lastMessage(ifSilent node: String) -> Message? {
        // In a long run, the message may be older than the part of the log that is kept.
        let last = trafficLog.messages.last { $0.sender == node } ?? trafficLog.latestMessages[node]
        guard let last else { return nil }

        let silence = trafficLog.timing.end - last.sentAt
        let lastsNearlyATimeout = silence * 10 >= trafficLog.timing.timeout * 9
        return lastsNearlyATimeout ? last : nil
    }

    // MARK: Reporting stalls

    func observations(of stalls: [Stall]) -> [Observation] {
        let silent = stalls.filter(\.isSilent)
        let stillSending = stalls.filter { !$0.isSilent }
        return [silent, stillSending].compactMap(observation(ofStalls:))
    }

    /// Describes the first stall in full, and the others briefly:
    /// `n0 has answered no add request since 1.250 s, n1 since 1.300 s, n2 no read since 2.000 s`.
    private func observation(ofStalls stalls: [Stall]) -> Observation? {
        guard let first = stalls.first else { return nil }

        let symptom =
            first.isSilent ? "has sent nothing" : "has answered no \(first.requestType) request"
        var clauses = ["\(first.node) \(symptom) since \(first.since.secondsText)"]
        for stall in stalls.dropFirst() {
            let isAlike = stall.isSilent || stall.requestType == first.requestType
            let difference = isAlike ? "" : "no \(stall.requestType) "
            clauses.append("\(stall.node) \(difference)since \(stall.since.secondsText)")
        }

        return Observation(
            .silence, at: first.since, clauses.listed(atMost: 4, separator: ", "),
            evidence: timelineAroundLastMessage(of: first),
            isDefect: stalls.contains(where: isHung))
    }

    /// Returns the lines that show how a node fell silent; none if it is not silent.
    private func timelineAroundLastMessage(of stall: Stall) -> [String] {
        guard let last = stall.lastMessage else { return [] }

        let requests = trafficLog.arrivals(at: stall.node).filter { $0.inReplyTo == nil }
        let lastHandled = requests.last { ($0.arrivalOrder ?? 0) < last.sendOrder }
        let firstUnhandled = requests.first { ($0.arrivalOrder ?? 0) > last.sendOrder }
        return Message.timeline([lastHandled, last, trafficLog.answer(to: last), firstUnhandled])
    }

    /// Returns true if neither an injected fault nor mere slowness explains a stall. A hung node is
    /// a defect, which fails the test.
    private func isHung(_ stall: Stall) -> Bool {
        let timing = trafficLog.timing
        let lastTimedOut = trafficLog.requests(to: stall.node).last {
            $0.hasTimedOut && $0.answerIndex == nil
        }
        guard let lastTimedOut else { return false }

        // 1. A fault explains the time-out of a request that was sent before the fault, or within a
        // grace of 10 s after it. A workload with a recovery period needs no grace.
        let grace: TimeSpan = workload.hasFinalReads ? .zero : .seconds(10)
        if let fault = timing.lastFault, lastTimedOut.sentAt <= fault + grace { return false }

        // 2. An unanswered final read is enough.
        if workload.hasFinalReads, let finalReadsStart = timing.finalReadsStart,
            lastTimedOut.sentAt >= finalReadsStart
        {
            return true
        }

        // 3. Any other stall must be long, and more than a single slow request.
        let isLong = timing.end - stall.requests[0].sentAt >= .seconds(3)
        return isLong && (stall.requests.count > 1 || stall.isSilent)
    }
}
