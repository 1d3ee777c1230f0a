import Engine
import Formats

/// Typed lines that confirm a setting which the dashboard would otherwise change by itself.
///
/// Such a line changes nothing in the run. It only tells the dashboard to leave the setting alone.
extension Exploration {
    /// Records the user's choice if the `words` of a line confirm that anti-entropy is off, or
    /// confirm the pace, and returns a notice about it. Returns nil for any other line.
    mutating func noteConfirmation(_ words: [String], in context: ActionContext) -> String? {
        if confirmsAntiEntropyOff(words, in: context) {
            enablesAntiEntropyAtFault = false
            return "anti-entropy stays off, also after a fault"
        }
        if confirmsPace(words, of: context.cluster.snapshot.scenario) {
            hasChosenPace = true
            return "this load now stays when the batch interval changes"
        }
        return nil
    }

    private func confirmsAntiEntropyOff(_ words: [String], in context: ActionContext) -> Bool {
        awaitsAntiEntropy(in: context) && words == ["gossip-mode", "none"]
    }

    private func confirmsPace(_ words: [String], of scenario: Scenario) -> Bool {
        let isNameAndValue = words.count == 2
        guard !hasChosenPace, isNameAndValue, Setting.paceNames.contains(words[0]) else {
            return false
        }
        return (try? scenario.changed(by: words)) == scenario
    }
}
