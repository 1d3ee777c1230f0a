import Engine

/// The sets of *challenges*, or standard tests, for which a report names the best combination.
extension SweepReport {
    /// Each of the `challenges` alone, with a name such as `challenge 3d`. If they are 3d and 3e,
    /// a last set named `both` has them together.
    var challengeSets: [(name: String, challenges: [BroadcastChallenge])] {
        var sets = challenges.map { (name: "challenge \($0.name)", challenges: [$0]) }
        if challenges == BroadcastChallenge.withLimits {
            sets.append((name: "both", challenges: challenges))
        }
        return sets
    }
}
