import Engine

/// The sets of challenges for which a sweep's report names the best combination of options.
///
/// A *challenge* is one of the Gossip Glomers exercises 3a to 3e. Only 3d and 3e have limits on
/// messages and latency, and one combination may pass both.
extension SweepReport {
    /// Each of the `challenges` alone, with a name such as `challenge 3d`. If they are 3d and 3e,
    /// a last set named `both` has them together.
    var challengeSets: [(name: String, challenges: [BroadcastChallenge])] {
        var sets = challenges.map { (name: "challenge \($0.name)", challenges: [$0]) }
        let are3dAnd3e = challenges == BroadcastChallenge.withLimits
        if are3dAnd3e {
            sets.append((name: "both", challenges: challenges))
        }
        return sets
    }
}
