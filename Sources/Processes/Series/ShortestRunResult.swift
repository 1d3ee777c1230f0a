/// The words about a shortest run that come after its events.
package struct ShortestRunResult: Sendable {
    /// The verdict in capitals, such as `INVALID`, and its reason as a sentence.
    package let word: String
    package let result: String
    /// The steps that prove it, unless the events tell them already.
    package let evidence: [String]
    /// The cure; nil if none is known.
    package let advice: String?

    /// Creates the words about `shortest`.
    package init(_ shortest: RealShrinking.Shortest) {
        let record = shortest.record
        let judgement = record.judgement
        (word, result) = (judgement.word, "\(judgement.reason).")
        if let story = judgement.story {
            let isTold = record.verdict.findings.firstLost != nil
            evidence = isTold ? [] : story.lines
            advice = story.remedy.isEmpty ? nil : story.remedy
        } else {
            evidence = judgement.cause?.shownEvidence ?? []
            advice = judgement.cause?.adviceLine
        }
    }
}
