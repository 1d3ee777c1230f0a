import Engine
import Formats
import Text

/// Advice for the author of a protocol file whose values do not reach all nodes.
extension Fact {
    /// Returns advice on the usual mistakes that keep the protocol file of `scenario` from
    /// delivering values; empty if the run shows none, or has no file. The mistakes are:
    ///
    /// * The file has no `on_value`, the method that gets a client's value. This explains
    ///   everything, so there is no other advice.
    /// * A timer was due after the end of the run (`lateTimer`), perhaps because of a wrong unit.
    /// * The nodes sent messages, but none of them carried a value (`sendsNoValues`).
    static func adviceOnFile(
        in scenario: Scenario, sendsNoValues: Bool, lateTimer: LateTimer?
    ) -> [Fact] {
        guard let file = scenario.protocolFile else { return [] }

        // A file that has not been loaded has no declarations, and is not blamed for this mistake.
        let spreadsValues = file.declarations?.spreadsValues ?? true
        guard spreadsValues else {
            let text =
                "\(file.name) has no on_value, so it spreads no values: run it without clients"
            return [Fact("advice", "\(text), with " + "'--rate 0'".nonBreaking)]
        }

        var texts: [String] = []
        if let lateTimer {
            texts.append(
                "the timer '\(lateTimer.name)' was due at \(lateTimer.dueAt.text), after the end "
                    + "of the run; the delay of after() is in seconds")
        }
        if sendsNoValues {
            texts.append(
                "no message of \(file.name) carried a value; only values= carries a value, as in "
                    + "send(peer, 'push', values=[value])".nonBreaking)
        }
        return texts.map { Fact("advice", $0) }
    }
}
