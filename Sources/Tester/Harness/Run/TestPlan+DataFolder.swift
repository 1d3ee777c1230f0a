/// Keeps separate runs of our durable node, `maelstrom-broadcast --data-dir`, from sharing values.
extension TestPlan {
    /// Returns the plan for a further run that the tester adds by itself. Our durable node gets the
    /// subfolder `name`, because the values of the first run would count as invented.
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
