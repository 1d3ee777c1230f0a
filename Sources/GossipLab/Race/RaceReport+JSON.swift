import Engine
import Formats
import Maelstrom

/// The report on a race of two contenders as JSON, for `--format json`:
///
///     {"version":…,"names":{"a":"grid","b":"heap"},…,"seeds":[42,43,44],…,"winner":"b"}
extension RaceReport {
    /// Latencies are in milliseconds. Unmeasured metrics are null, and so is the winner if there is
    /// none.
    var json: JSONValue {
        let metrics = (Metric.basicColumns + Metric.deliveryColumns).map {
            ($0.exportKey, comparisonJSON(of: $0))
        }
        let members: JSONObject = [
            "names": perSide { .string(self[$0].name) },
            "scenarios": perSide { self[$0].scenario.json },
            "seeds": Self.json(ofSeeds: heats.map(\.seed)),
            "digests": perSide(digestsJSON),
            "figures": JSONValue(members: metrics),
            "invalid-seeds": perSide { Self.json(ofSeeds: invalidSeeds(of: $0)) },
            "winner": Self.json(of: verdict.winner),
        ]

        var json = JSONValue.report(
            by: Provenance.current.jsonMembers, members, isPartial: isPartial
        ).withCaution(modelCaveat)

        if endsEarly {
            json = json.appendingMember("ended-early-seeds", perSide(endedEarlySeedsJSON))
        }

        if chosenChallenge != nil {
            let verdicts = perSide { side in
                let challengeResults = self.results(of: side)
                return challengeResults.first?.json ?? .null
            }
            json = json.appendingMember(ChallengeResult.jsonKey, verdicts)
        }
        return json
    }

    private func digestsJSON(of side: Side) -> JSONValue {
        .array(outcomes(of: side).map { .string($0.digest.digestText) })
    }

    private func endedEarlySeedsJSON(of side: Side) -> JSONValue {
        Self.json(ofSeeds: outcomes(of: side).filter(\.endsEarly).map(\.seed))
    }

    private func comparisonJSON(of metric: Metric) -> JSONValue {
        let comparison = comparison(by: metric)
        return [
            "a": comparison.a.json, "b": comparison.b.json,
            "difference": comparison.difference.json,
            "winner": Self.json(of: betterSide(in: metric)),
        ]
    }

    private func perSide(_ value: (Side) -> JSONValue) -> JSONValue {
        JSONValue(members: Side.allCases.map { ($0.rawValue, value($0)) })
    }

    private static func json(ofSeeds seeds: [UInt64]) -> JSONValue {
        .array(seeds.map { JSONValue($0) })
    }

    private static func json(of side: Side?) -> JSONValue {
        side.map { .string($0.rawValue) } ?? .null
    }
}
