import Engine
import Formats

/// Typed lines that confirm a setting which the dashboard would otherwise change by itself.
///
/// Such a line changes nothing in the run. It only tells the dashboard to leave the setting alone.
/// There are two such settings:
///
/// - Anti-entropy may be switched on at the first fault.
/// - The clients' pace may become a `SteadyLoad` when the user changes the batch interval.
extension Exploration {
    /// Records the user's choice if the `words` of a line confirm one of the two settings, and
    /// returns a notice about it. Returns nil for any other line.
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

    /// Returns true if the `words` ask for no anti-entropy, while a fault would switch it on.
    private func confirmsAntiEntropyOff(_ words: [String], in context: ActionContext) -> Bool {
        awaitsAntiEntropy(in: context) && words == ["gossip-mode", "none"]
    }

    /// Returns true if the `words` set the pace that `scenario` already has, and the user has not
    /// chosen a pace before.
    private func confirmsPace(_ words: [String], of scenario: Scenario) -> Bool {
        let isNameAndValue = words.count == 2
        guard !hasChosenPace, isNameAndValue, Setting.paceNames.contains(words[0]) else {
            return false
        }
        return (try? scenario.changed(by: words)) == scenario
    }
}
