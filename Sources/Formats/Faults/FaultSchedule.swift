import ArgumentParser
import Engine
import Text

/// The faults that several `--fault` options describe together, each with its end.
///
/// For example, `kill n3 at 2s` and `restart at 6s` become one fault that lasts from 2 s to 6 s. A
/// fault is *open* while it has begun and has no end yet.
struct FaultSchedule {
    /// A statement that ends faults, such as `restart at 6s`.
    private struct TimedEnd {
        let end: FaultEnd
        let time: TimeSpan
        let optionText: String
    }

    /// The faults, sorted by start time; ties keep the order given.
    private(set) var faults: [ScheduledFault] = []

    /// Creates a schedule from `statements`. Their order matters only if they have the same time.
    ///
    /// Throws a `ValidationError` if an end has no fault to end.
    init(_ statements: [FaultStatement]) throws {
        var ends: [TimedEnd] = []
        for statement in statements {
            switch statement.meaning {
            case .fault(let fault): faults.append(fault)
            case .end(let end, let time):
                ends.append(TimedEnd(end: end, time: time, optionText: statement.optionText))
            }
        }

        faults.sort { $0.start < $1.start }
        ends.sort { $0.time < $1.time }
        for end in ends { try apply(end) }
    }

    private mutating func apply(_ timed: TimedEnd) throws {
        let ended = indicesOfOpenFaults(at: timed.time).filter {
            timed.end.undoes(faults[$0].fault)
        }
        guard !ended.isEmpty else { throw nothingToEndError(timed) }
        for index in ended { faults[index].end = timed.time }
    }

    private func indicesOfOpenFaults(at time: TimeSpan) -> [Int] {
        faults.indices.filter { faults[$0].end == nil && faults[$0].start < time }
    }

    /// Returns an error such as `--fault 'restart n4 at 6s' ends nothing: end the faults in force
    /// at 6s by 'restart n3 at 6s'.`
    private func nothingToEndError(_ timed: TimedEnd) -> ValidationError {
        let time = timed.time
        let open = indicesOfOpenFaults(at: time).map { faults[$0] }

        // If the verb alone would end an open fault, only its target is wrong: `restart n4` after
        // `kill n3`.
        let ofSameKind = open.filter { timed.end.withoutTarget.undoes($0.fault) }
        if !ofSameKind.isEmpty {
            let advice = Self.advice(toEnd: ofSameKind, at: time)
            return ValidationError("\(timed.optionText) ends nothing: \(advice).")
        }

        // Otherwise the verb is wrong, as in `resume` after `kill n3`, or no fault is open.
        let advice =
            open.isEmpty
            ? "leave it out, or begin such a fault earlier, without 'for' or 'until'"
            : Self.advice(toEnd: open, at: time)
        return ValidationError(
            "\(timed.optionText) ends nothing: no \(timed.end.faultVerbs) without an end of its own "
                + "is in force at \(time); \(advice).")
    }

    /// Returns advice such as `end the faults in force at 6s by 'restart n3 at 6s'`.
    private static func advice(toEnd faults: [ScheduledFault], at time: TimeSpan) -> String {
        let statements = faults.map { scheduled in
            let end = FaultEnd(of: scheduled.fault)
            // The nodes of `kill 30%` depend on the seed, so the advice names none.
            let hasPercentage = scheduled.share != nil
            let suggestedEnd = hasPercentage ? end.withoutTarget : end
            return "'\(suggestedEnd) at \(time)'"
        }
        let shown = statements.listed(atMost: 3, separator: " or ")
        return "end the faults in force at \(time) by \(shown)"
    }
}
