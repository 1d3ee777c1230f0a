import Engine
import Formats
import Maelstrom
import Text

/// The JSON of a series. Its main members are:
///
///     "seeds": {"first": 42, "count": 20},
///     "means": {…, "valid-share": {"mean": …, "low": …, "high": …, "count": 20}, …},
///     "invalid-seeds": [],
///     "valid?": true
///
/// `low` and `high` are the ends of the 95 % confidence interval.
extension SeriesReport {
    /// The mean and the interval of an unmeasured metric are null.
    var json: JSONValue {
        let earlySeeds = outcomes.filter(\.endsEarly).map { JSONValue($0.seed) }

        // One invalid run decides the verdict. But a valid series needs all its runs, to their end.
        let isIncomplete = isPartial || !earlySeeds.isEmpty
        let validity: JSONValue = isIncomplete && isValid ? "unknown" : .bool(isValid)

        let results: JSONObject = [
            "scenario": scenario.json,
            "seeds": ["first": JSONValue(scenario.seed), "count": JSONValue(outcomes.count)],
            "digests": .array(outcomes.map { .string($0.digest.digestText) }),
            "means": meansJSON,
            "invalid-seeds": .array(invalidSeeds.map { JSONValue($0) }),
            "valid?": validity,
        ]
        let report = JSONValue.report(
            by: Provenance.current.jsonMembers, results, isPartial: isPartial
        ).withCaution(scenario.modelCaveat)

        guard !earlySeeds.isEmpty else { return report }
        return report.appendingMember("ended-early-seeds", .array(earlySeeds))
    }

    private var meansJSON: JSONValue {
        var builtIn = Metric.basicColumns + [.reachedShare]
        if hasRounds { builtIn.append(.rounds) }
        let meanDownCount = outcomes.mean(of: .down).mean ?? 0
        if meanDownCount > 0 { builtIn.append(.down) }
        builtIn += Metric.deliveryColumns

        var members = builtIn.map { ($0.exportKey, outcomes.mean(of: $0).json) }
        members.append(("valid-share", validShare.json))
        for metric in outcomes.protocolMetrics where metric.unit == .real {
            members.append((metric.name, outcomes.mean(of: metric).json))
        }
        for metric in coverageMetrics {
            members.append((metric.exportKey, coverageJSON(of: metric)))
        }
        return JSONValue(members: members)
    }

    /// Returns the mean of a coverage `metric`, and the number of runs that never reached its share
    /// of the nodes. Such a run has measured infinity, and makes the mean null.
    private func coverageJSON(of metric: Metric) -> JSONValue {
        let values = values(of: metric)
        let neverCount = values.count(where: \.isInfinite)
        let estimate = neverCount > 0 ? MeanEstimate(of: []) : MeanEstimate(of: values)
        return estimate.json.appendingMember("never-count", JSONValue(neverCount))
    }
}

extension MeanEstimate {
    /// The mean, the ends of its interval, and the size of the sample; null for missing values.
    var json: JSONValue {
        [
            "mean": JSONValue(mean), "low": JSONValue(interval?.lowerBound),
            "high": JSONValue(interval?.upperBound),
            "count": JSONValue(count),
        ]
    }
}
