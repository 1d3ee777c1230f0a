import Engine
import Formats
import Maelstrom

extension RaceReport {
    /// The report as a JSON object. The contenders are always `a` and `b`, and latencies are in
    /// milliseconds. Unmeasured metrics are null, and so is the winner if there is none.
    var json: JSONValue {
        let metrics = (Metric.basicColumns + Metric.deliveryColumns).map {
            ($0.exportKey, json(of: $0))
        }
        let results: JSONObject = [
            "names": both { .string(self[$0].name) }, "scenarios": both { self[$0].scenario.json },
            "seeds": .array(heats.map { JSONValue($0.seed) }),
            "digests": both { side in .array(heats.map { .string($0[side].digest.digestText) }) },
            "figures": JSONValue(members: metrics),
            "invalid-seeds": both { .array(invalidSeeds(of: $0).map { JSONValue($0) }) },
            "winner": Self.json(of: verdict.winner),
        ]
        let earlySeeds = both { side in
            .array(heats.filter { $0[side].endsEarly }.map { JSONValue($0.seed) })
        }
        let verdicts = chosenChallenge.map { _ in both { self.results(of: $0).first?.json ?? .null }
        }
        return .report(by: Provenance.current.jsonMembers, results, isPartial: isPartial)
            .appendingMember("ended-early-seeds", endsEarly ? .some(earlySeeds) : .none)
            .appendingMember(ChallengeResult.jsonKey, verdicts)
    }

    private func json(of metric: Metric) -> JSONValue {
        let comparison = comparison(by: metric)
        return [
            "a": comparison.a.json, "b": comparison.b.json,
            "difference": comparison.difference.json,
            "winner": Self.json(of: betterSide(in: metric)),
        ]
    }

    private func both(_ value: (Side) -> JSONValue) -> JSONValue {
        JSONValue(members: Side.allCases.map { ($0.rawValue, value($0)) })
    }

    private static func json(of side: Side?) -> JSONValue {
        side.map { .string($0.rawValue) } ?? .null
    }
}
