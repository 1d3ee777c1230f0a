import Checkers
import Harness
import Maelstrom
import Text
import Workloads

extension HistoryCheck {
    /// `source` says where the consistency models came from, such as `the default`; nil if the user
    /// has named them.
    func text(modelSource source: String?) -> String {
        let findings = verdict.findings
        let headline = Fact(verdict.validity.uppercasedName, verdict.reason)
        var lines: [String]
        if let anomaly = findings.worstForbiddenAnomaly {
            lines = [headline.line] + Evidence.lines(of: anomaly.evidence)
            lines += anomaly.advice.wrapped()
        } else {
            lines = headline.lines()
        }
        lines += findings.anomalyLines(in: workload, options, modelSource: source)

        if verdict.validity != .valid, let error = mostTellingError {
            lines += Fact("error", sentences(about: error)).lines()
        }

        var notes = findings.notes
        if let advice = judge.checker.initialValueAdvice { notes.append(advice) }
        for note in notes { lines += Fact("note", note).lines() }
        return lines.joined(separator: "\n")
    }

    /// The most frequent of the errors that may explain why the history is not valid.
    ///
    /// If a kind of request never succeeded, the error is about that kind. Otherwise, errors that
    /// correct nodes also return are ignored.
    private var mostTellingError: RecordedError? {
        if let failingFunction = verdict.typesWithoutSuccess.first {
            return errors.ranked.first { $0.function == failingFunction }
        }
        return errors.ranked.first { error in
            // Only a node's error reply has a code; a timeout, for example, has none.
            guard let code = error.code else { return true }
            return !workload.expectedErrorCodes.contains(code)
        }
    }

    /// Returns a text such as "3 times, read timed out.", with advice if there is any.
    private func sentences(about error: RecordedError) -> String {
        let times = error.count.times
        if let mistake = mistakeInRejectedReply(of: error) {
            return "\(times), a node \(mistake.finding). \(mistake.advice)"
        }
        let isErrorReply = error.code != nil
        if isErrorReply {
            return "\(times), a node answered \(error.function) with \(error.summary)."
        }
        guard error.isTimeout else { return "\(times), \(error.function) failed: \(error.summary)" }

        let timeout = "\(times), \(error.function) timed out."
        let hasRequestTypeWithoutSuccess = !verdict.typesWithoutSuccess.isEmpty
        guard hasRequestTypeWithoutSuccess else { return timeout }
        return timeout
            + " A history has no messages: 'gossip-lab test' looks for the reason in them."
    }

    /// Returns what our own check finds wrong with a reply that Maelstrom has refused as malformed;
    /// nil if `error` quotes no refused reply, or if our check finds nothing.
    private func mistakeInRejectedReply(of error: RecordedError) -> ReplyMistake? {
        guard let (request, reply) = error.rejectedExchange else { return nil }
        let isKnownRequest = workload.replyFieldsByType[request.type] != nil
        guard isKnownRequest,
            case .malformed(let mistake) = workload.check(reply, to: request.type)
        else { return nil }
        return mistake
    }
}
