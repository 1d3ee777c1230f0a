package import Engine
package import JSON

/// The result of a run as another release stored it, which today's simulation may not reproduce.
///
/// Any release may correct the simulation, so no list says which runs have changed. A stored run
/// is made again and compared. If it differs, or nothing can be compared, it opens with a notice.
package struct StoredResult: Equatable {
    /// The events after which `noticeAfterRunning` gives up, so that opening a file stays quick.
    private static let maxCheckedEvents = 500_000

    private let release: ReleaseNumber
    /// The name of the run's protocol file; nil for a built-in protocol.
    private let protocolFileName: String?
    /// The digest of the run, or of each run of a series; empty if none can be compared.
    private let digests: [JSONValue]
    /// The size of the run, which stands in for the digest of an engine that computed it
    /// differently. A trace counts its events, and a report its messages.
    private let eventCount: Int?
    private let messageCount: Int?

    /// Creates the result that `origin` stored for `scenario`; nil if that is this release.
    ///
    /// `json` is a session, a report or the last line of a trace. It is nil if the stored results
    /// are not those of a run that can be repeated.
    package init?(_ json: JSONValue?, of scenario: Scenario, by origin: Provenance) {
        guard origin.release != .current else { return nil }
        release = origin.release
        protocolFileName = scenario.protocolFile?.name

        let stored = json?.value(at: "digest").map { [$0] } ?? json?.list(at: "digests") ?? []
        digests = origin.engine.hasComparableDigests ? stored : []
        eventCount = json?.value(at: "event-count")?.integer
        messageCount = json?.value(at: "net", "servers", "send-count")?.integer
    }

    /// True if `notice(forDigests:)` can tell whether a run is the stored one.
    var hasDigest: Bool { !digests.isEmpty }

    var mismatchNotice: String {
        guard let protocolFileName else { return release.mismatchNotice }
        return "this run differs from the saved run: version \(release), or its Python, "
            + "may have run \(protocolFileName) differently"
    }

    /// Returns a notice if the runs with `today`'s digests differ from the stored runs, which have
    /// the same seeds in the same order; nil if they do not, or cannot be compared.
    func notice(forDigests today: [UInt64]) -> String? {
        let isSame = zip(digests, today).allSatisfy { $0 == .string($1.digestText) }
        return isSame ? nil : mismatchNotice
    }

    /// Runs `scenario`, and returns a notice unless that proves to be the stored run.
    ///
    /// The run goes on only as long as it is small. A protocol file is not run, because it may
    /// print.
    func noticeAfterRunning(_ scenario: Scenario) -> String? {
        let canRun = scenario.plannedDuration != nil && protocolFileName == nil
        guard canRun, let isSame = isResult(of: scenario) else {
            return release.uncheckedNotice
        }
        return isSame ? nil : mismatchNotice
    }

    /// Returns true if a run of `scenario` has this result; nil if there is nothing to compare, or
    /// if the run is too long.
    private func isResult(of scenario: Scenario) -> Bool? {
        let isWanted = { (progress: RunProgress) in progress.eventCount <= Self.maxCheckedEvents }

        if !hasDigest, let eventCount {
            var run = TracedRun(scenario)
            while run.nextPiece() != nil {
                guard isWanted(run.progress) else { return nil }
            }
            return run.eventCount == eventCount
        }

        guard hasDigest || messageCount != nil else { return nil }
        let report = Experiment(scenario).run(while: isWanted)
        if report.isInterrupted { return nil }
        return hasDigest
            ? notice(forDigests: [report.digest]) == nil
            : report.traffic.serverSendCount == messageCount
    }
}

/// The notices on a run that this release, which is not the running one, has stored.
extension ReleaseNumber {
    /// The notice for a run that differs today.
    package var mismatchNotice: String {
        "the simulation was corrected \(timeOfCorrection), so details may differ "
            + "(or the file was edited)"
    }

    /// The notice for a run that cannot be compared with today's.
    package var uncheckedNotice: String {
        "the simulation may have been corrected \(timeOfCorrection), so details may differ"
    }

    /// The words after `corrected`, such as `after version 0.13.0`.
    package var timeOfCorrection: String {
        self < .current ? "after version \(self)" : "between this version and \(self)"
    }
}
