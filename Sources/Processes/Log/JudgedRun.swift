public import Engine
import Files
package import Histories
import Maelstrom
import Settings
import Traces
import Workloads

/// A run of real nodes together with its record and its store.
public final class JudgedRun {
    private let run: ProcessRun
    public let store: RunStore
    public private(set) var record: RecordedRun
    /// The time at which the log was last written to the disk.
    private var flushedAt = Instant.zero
    private var differences = ReadDifferences()
    /// Looks for a proof that ends the run; nil if none does.
    private let watch: AnomalyWatch?
    /// The time at which the run ended, because nothing could make it valid any more; nil if it did
    /// not end early.
    public private(set) var provenAt: Instant?
    /// The longest time for which a node has waited for a processor, if time has jumped.
    private var lateness = TimeSpan.zero

    /// Starts the nodes of `plan`, and makes the run's folder inside `root`.
    ///
    /// Throws a `ProgramFailure` if the program cannot be run, and a `SystemFailure` or an `Errno`
    /// if the folder cannot be made.
    public convenience init(_ plan: TestPlan, storingIn root: String) throws {
        let store = try RunStore(in: root, workload: plan.workload.name)
        let machine = try LocalMachine(
            programCount: plan.names.count, name: FileIdentity.resolved(store.path),
            jumps: plan.jumps, isPaced: plan.isPaced, givesWay: plan.givesWay)
        try self.init(plan, on: machine, storingIn: store)
    }

    /// Starts the nodes of `plan` on a machine, with a store that is still empty.
    init(
        _ plan: TestPlan, on machine: any Machine, storingIn store: RunStore
    ) throws(ProgramFailure) {
        self.store = store
        let path = FileIdentity.resolved(store.path)
        run = try ProcessRun(plan, on: machine, errorFolder: NodeErrors.folder(in: path))
        record = RecordedRun(plan)
        watch = plan.endsWithProof ? AnomalyWatch(record.plan) : nil
        store.becomeLatest()
        store.append(plan.json)
    }

    /// The progress of the run.
    public var state: ProcessRun.State { run.state }

    /// The time since the first operation.
    public var now: Instant { run.now }

    /// True if the run has failed, but may have done so only because time has jumped on a busy
    /// machine. Real time leaves it more rest.
    public var isDoubtful: Bool {
        record.exitStatus != 0 && !record.isPartial && record.skippedTime > .zero
            && lateness > Self.longestLateness && !record.hasProof
    }

    /// Clients wait for a second and more, and nodes seldom for less than this.
    private static let longestLateness = TimeSpan.milliseconds(100)

    /// Carries out a command; ignored before the first operation and after the end.
    func apply(_ command: ClusterCommand) { run.apply(command) }

    /// Sets the speed at which time goes on, like `Machine.setSpeed`.
    func setSpeed(thousandths: Int?) { run.machine.setSpeed(thousandths: thousandths) }

    /// The reason why time passes as usual; nil if it is that of the nodes.
    var obstacleToJumps: String? { run.machine.obstacleToJumps }

    /// The faults in force, and true if `ClusterCommand.heal` would end one of them.
    var faults: (inForce: [Fault], areHealable: Bool) { (run.faults, run.isHealable) }

    /// Lets the run go on for a moment, and returns what happened.
    public func turn(atMost limit: TimeSpan = .milliseconds(50)) -> [ProcessRun.News] {
        run.turn(atMost: limit)
        var news = takeNews()
        if let watch, state == .running {
            watch.follow(news, at: now)
            if watch.hasProof { news += finish() }
        }
        if now - flushedAt > .seconds(1) || now < flushedAt {
            flushedAt = now
            store.flush()
        }
        return news
    }

    /// Ends the run at once, because nothing can make it valid any more. Returns what happened.
    func finish() -> [ProcessRun.News] {
        provenAt = now
        run.finish()
        return takeNews()
    }

    /// Looks for the mistake that explains a fault in the history. Returns the news of it; empty if
    /// it is known already, and nil if the record proves none.
    package func explain(_ fault: Anomaly) -> [ProcessRun.News]? {
        if record.mistakes.contains(where: \.kind.isDecisive) { return [] }
        let findings = Findings(.invalid, reason: fault.summary, anomalies: [fault])
        let causes = run.causes(of: findings, isValid: false, besides: record.mistakes)
        for mistake in causes { note(mistake) }
        return causes.isEmpty ? nil : causes.map { .mistake($0) }
    }

    /// Adds what has happened to the record and the log, and returns it.
    private func takeNews() -> [ProcessRun.News] {
        var news = run.takeNews()
        let names = record.plan.addresses
        for item in news {
            switch item {
            case .event(let entry, let text, let message):
                let body = body(of: entry.event, text, message)
                store.append { bytes in
                    entry.writeJSON(
                        into: &bytes, names: names, client: message?.client, body: body)
                    bytes.append(UInt8(ascii: "\n"))
                }
                let (operations, mistake) = record.record(entry, message)
                store.append(operations)
                if let mistake {
                    note(mistake)
                    news.append(.mistake(mistake))
                }
            case .mistake(let mistake): note(mistake)
            case .withdrawn(let mistake):
                record.withdraw(mistake)
                store.append(mistake.json(as: "withdrawn"))
            case .forwarded(let message):
                record.record(message)
                store.append(message.json)
            case .clientMessage: break
            }
        }
        return news
    }

    /// Returns the JSON text that belongs to an event in the log; nil if there is none.
    private func body(
        of event: TraceEvent, _ text: [UInt8]?, _ message: ClientMessage?
    ) -> [UInt8]? {
        switch (event, message) {
        // The text of a message is there already when it arrives.
        case (.delivered, _): return nil
        case (.completed(let operation), .reply(let reply, _)) where operation.action == .read:
            return differences.shorten(reply, of: operation.node).bytes
        case (_, .reply(let body, _)), (_, .request(let body, _)):
            return body.bytes
        default: return text
        }
    }

    private func note(_ mistake: Mistake) {
        record.record(mistake)
        store.append(mistake.json())
    }

    /// Ends all programs, and writes the results. Returns what was noticed at the end.
    public func end() -> [ProcessRun.News] {
        record.ends = run.end()
        record.skippedTime = run.machine.skippedTime
        lateness = run.machine.takeLateness()
        record.obstacleToJumps = run.machine.obstacleToJumps
        var news = takeNews()
        if run.state == .over {
            let verdict = record.verdictSoFar
            for mistake in run.causes(
                of: verdict.findings, isValid: verdict.validity == .valid, besides: record.mistakes)
            {
                note(mistake)
                news.append(.mistake(mistake))
            }
        }
        if case .abandoned(let reason) = run.state { record.failure = reason }
        record.conclude()
        store.append(record.endJSON)
        store.flush()
        store.write(record.json.prettyDescription, to: "results.json")
        store.write(record.resultsText, to: "results.edn")
        store.write(record.logText, to: "jepsen.log")
        return news
    }
}
