/// The choice of the values over which a `ControlledExperiment` counts messages.
///
/// The *forecast* is the first `groupCount` groups of the `PairedRun`. It grows until it has enough
/// values, or until it has used up its allowance of *work*, the events and messages that were
/// simulated.
struct CostForecast: Sendable {
    /// At 50 values per second, these span 5 seconds: one whole interval of the usual anti-entropy.
    private static let maxValueCount = 250
    private static let workAllowance = 40_000

    /// The number of groups in the forecast, counted from the first.
    var groupCount = 0
    /// True if `groupCount` stays as it is, unless the user gives further commands.
    var isComplete = false
    /// The total work at which the allowance was last renewed.
    private var workAtRenewal = 0

    /// Grants the whole allowance again, because the work so far may have gone into values that do
    /// not count. The forecast keeps its groups. `work` is the total so far.
    mutating func renewWorkAllowance(workSoFar work: Int) { workAtRenewal = work }

    /// Returns true if another group fits, after `valueCount` values and a total of `work`.
    func hasRoom(afterValues valueCount: Int, work: Int) -> Bool {
        valueCount < Self.maxValueCount && work - workAtRenewal < Self.workAllowance
    }
}
