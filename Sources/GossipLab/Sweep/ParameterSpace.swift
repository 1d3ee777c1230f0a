import ArgumentParser
import Engine
import Formats
import Search

/// The axes of a sweep with their parsed values, from which it makes a scenario per combination.
///
/// `--topology grid,heap --rate 10,20` has two axes and four combinations. A combination is written
/// as the index of its value on each axis: `[1, 0]` is `--topology heap --rate 10`.
///
/// An option may have no effect in some combinations, like a gossip interval without anti-entropy.
/// Such a combination is *reduced*: its scenario is made without that option.
struct ParameterSpace {
    struct Combination {
        let scenario: Scenario
        let settings: GivenSettings
        fileprivate let valueIndices: [Int]
        /// The error for which the combination had to be reduced; nil if it is not reduced.
        fileprivate let refusal: (any Error)?

        fileprivate var isReduced: Bool { refusal != nil }
    }

    /// Makes the scenario for `settings`. An option without an effect is an error, unless
    /// `skipsInactive` is true.
    typealias ScenarioFactory = (_ settings: GivenSettings, _ skipsInactive: Bool) throws ->
        Scenario

    private let axes: [SweepAxis]
    /// `settingsPerAxis[a][v]` has the settings that value v of axis a gives.
    let settingsPerAxis: [[GivenSettings]]

    init(_ axes: [SweepAxis]) throws {
        self.axes = axes

        // Parse each value here, and not again for each combination, because parsing is slow. The
        // user has typed the values, so they may name a protocol file to run.
        settingsPerAxis = try axes.map { axis in
            try axis.argumentsPerValue.map { arguments in
                try ScenarioOptions.parse(reading: arguments, isTyped: true).given
            }
        }
    }

    /// Returns the combinations, with the values of the last axis changing fastest. Of several
    /// combinations with the same scenario, only the first is returned.
    ///
    /// Throws in these cases:
    ///
    /// 1. A combination has no scenario, even if it is reduced.
    /// 2. Two combinations give the same scenario, unless one of them is reduced.
    /// 3. All combinations are reduced, so that none can use all of the options. The error is the
    ///    first `refusal`.
    func combinations(makeScenario: ScenarioFactory) throws -> [Combination] {
        var combinations: [Combination] = []
        var indexByScenario: [Scenario: Int] = [:]
        var firstRefusal: (any Error)?

        let indicesPerAxis = axes.map { Array($0.argumentsPerValue.indices) }
        for valueIndices in indicesPerAxis.cartesianProduct() {
            let new = try combination(at: valueIndices, makeScenario: makeScenario)
            firstRefusal = firstRefusal ?? new.refusal

            if let index = indexByScenario[new.scenario] {
                let earlier = combinations[index]
                // Combinations that differ only in an option that is left out are the same.
                if new.isReduced || earlier.isReduced { continue }
                throw ValidationError(
                    "'\(arguments(at: earlier.valueIndices))' and '\(arguments(at: valueIndices))' "
                        + "are the same scenario: leave one out.")
            }
            indexByScenario[new.scenario] = combinations.count
            combinations.append(new)
        }

        if let firstRefusal, combinations.allSatisfy(\.isReduced) { throw firstRefusal }
        return combinations
    }

    private func combination(
        at valueIndices: [Int], makeScenario: ScenarioFactory
    ) throws -> Combination {
        var settings = GivenSettings()
        for (settingsPerValue, index) in zip(settingsPerAxis, valueIndices) {
            settings = settings.adding(settingsPerValue[index])
        }

        func make(skipsInactive: Bool) throws -> Scenario {
            try makeScenario(settings, skipsInactive)
        }

        let scenario: Scenario
        var refusal: (any Error)?
        do {
            scenario = try make(skipsInactive: false)
        } catch {
            // The options that are left out may matter in other combinations.
            guard let reduced = try? make(skipsInactive: true) else {
                throw locating(error, at: valueIndices)
            }
            scenario = reduced
            refusal = error
        }

        return Combination(
            scenario: scenario, settings: settings, valueIndices: valueIndices, refusal: refusal)
    }

    /// Returns `error` with a line such as `This is about '--topology star --node-count 1'.`,
    /// unless there is only one combination.
    private func locating(_ error: any Error, at valueIndices: [Int]) -> any Error {
        let hasOneCombination = axes.allSatisfy { $0.argumentsPerValue.count == 1 }
        if hasOneCombination { return error }
        return ValidationError("\(error)\nThis is about '\(arguments(at: valueIndices))'.")
    }

    /// Returns the arguments of a combination: `--topology heap --rate 10`.
    private func arguments(at valueIndices: [Int]) -> String {
        let words = zip(axes, valueIndices).flatMap { axis, index in axis.argumentsPerValue[index] }
        return words.joined(separator: " ")
    }
}
