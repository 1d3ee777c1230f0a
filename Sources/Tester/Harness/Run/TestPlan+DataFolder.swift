extension TestPlan {
    /// Returns the plan for a further run that the tester adds by itself. Our durable node gets the
    /// subfolder `name`, because the values of the first run would count as invented.
    package func usingDataSubfolder(_ name: String) -> TestPlan {
        guard runsOwnNode else { return self }
        var plan = self
        for (index, word) in arguments.enumerated() {
            let isFolder =
                word.hasPrefix("--data-dir=") || (index > 0 && arguments[index - 1] == "--data-dir")
            if isFolder { plan.arguments[index] += "/\(name)" }
        }
        return plan
    }
}
