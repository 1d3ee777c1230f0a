/// Gives a run that the tester adds to a test its own data folder.
///
/// This package's own node, `maelstrom-broadcast`, stores the broadcast values in its `--data-dir`.
/// A second run in that folder would start with values that none of its clients has sent, and fail.
extension TestPlan {
    /// Returns the plan with the subfolder `name` as the data folder, for a further run that the
    /// tester adds by itself. The plan of any other program than our own node is unchanged.
    ///
    /// With the name `again`, `--data-dir values` becomes `--data-dir values/again`.
    package func usingDataSubfolder(_ name: String) -> TestPlan {
        guard runsOwnNode else { return self }

        var plan = self
        for (index, argument) in arguments.enumerated() {
            let followsOption = index > 0 && arguments[index - 1] == "--data-dir"
            let endsInFolder = followsOption || argument.hasPrefix("--data-dir=")
            if endsInFolder { plan.arguments[index] += "/\(name)" }
        }
        return plan
    }
}
