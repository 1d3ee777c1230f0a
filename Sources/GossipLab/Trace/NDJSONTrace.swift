import Engine
import Files
import Formats
import Maelstrom

/// A trace as lines of JSON: a head with the scenario, the events, and an end, which shows that the
/// trace is complete. `docs/reference/traces.md` describes them.
///
///     {"trace":1,"version":"0.14.0","engine":4,"scenario":{…}}
///     {"at-us":6701,"event":"sent","message":2,"from":"n19","to":"n24",…}
///     {"at-us":…,"event":"end","event-count":…,"digest":"bbc3f19cfe9eca01"}
struct NDJSONTrace: TraceEncoder {
    /// The number of the format, which increases when a member changes its meaning.
    static let formatVersion = 1

    /// The beginnings by which the trace files of all versions are recognized. `--output` may
    /// overwrite such a file. The log that `gossip-lab test` writes about real processes has a
    /// similar format, but is left out, because it cannot be made again.
    static let kinds = RunLine.linePrefixPatterns.map { runPrefix in
        // A trace begins like the stored JSON report on a run, with one more member in front. `%`
        // stands for any number:
        //
        //     run      {"version":"%","engine":%,"scenario":{
        //     trace    {"trace":%,"version":"%","engine":%,"scenario":{
        let afterOpeningBrace = runPrefix.dropFirst()
        return FileKind(prefix: #"{"trace":%,"# + afterOpeningBrace)
    }

    private let scenario: Scenario
    /// The version of Python that runs the protocol file; nil for a built-in protocol.
    private let python: String?

    /// `python` is for reproducing the head of a stored trace; by default it is the version that
    /// has loaded the protocol file.
    init(_ scenario: Scenario, python: String? = nil) {
        self.scenario = scenario
        self.python = python ?? scenario.protocolFile?.declarations?.pythonVersion
    }

    var header: String {
        let versions = [("trace", JSONValue(Self.formatVersion))] + Provenance.current.jsonMembers
        var head = JSONValue.report(by: versions, ["scenario": scenario.json])
            .appendingMember("python", python.map(JSONValue.string))

        let nodeNames = scenario.topology.nodeNames.list.map(JSONValue.string)
        if !nodeNames.isEmpty { head = head.appendingMember("node-names", .array(nodeNames)) }
        return "\(head)\n"
    }

    func append(_ entry: TimedEvent, to bytes: inout [UInt8]) {
        entry.writeJSON(into: &bytes)
        bytes.append(UInt8(ascii: "\n"))
    }

    /// Returns the last line. `recorded` has the metrics that a protocol file has recorded over
    /// time, if any.
    func footer(of run: TracedRun) -> String {
        let end: JSONValue = [
            "at-us": JSONValue(run.now.microseconds), "event": "end",
            "event-count": JSONValue(run.eventCount),
            "digest": .string(run.digest.digestText),
        ]
        return "\(end.appendingMember("recorded", run.recordedCurves?.json))\n"
    }
}

extension RecordedCurves {
    /// The times and each metric as arrays of the same length: `{"at-us":[…],"load":[…]}`.
    fileprivate var json: JSONValue {
        let times = JSONValue.array(instants.map { JSONValue($0.microseconds) })
        let metrics: [(String, JSONValue)] = curves.map { name, values in
            (name, .array(values.map { JSONValue($0) }))
        }
        return JSONValue(members: [("at-us", times)] + metrics)
    }
}
