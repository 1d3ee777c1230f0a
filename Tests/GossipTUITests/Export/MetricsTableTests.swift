import Drawing
import Engine
import Files
import Formats
import TestSupport
import Testing
import Text

@testable import GossipTUI

struct MetricsTableTests {
    /// Returns a run with these commands after 3, 6, 9 … s, and the statistics on the screen at the
    /// end of each stretch.
    private static func run(
        _ commands: [ClusterCommand], over scenario: Scenario = NamedScenario.maelstromGrid.scenario
    ) -> (run: ClusterRun, statistics: [RunFigures]) {
        var run = ClusterRun(scenario)
        var statistics: [RunFigures] = []
        for command in commands {
            run.advance(to: run.now + .seconds(3))
            let shown = run.snapshot(recentValueCount: 80).statistics
            run.apply(command)
            if run.snapshot(recentValueCount: 80).statistics.since == run.now {
                statistics.append(shown)
            }
        }
        run.advance(to: run.now + .seconds(3))
        return (run, statistics + [run.snapshot(recentValueCount: 80).statistics])
    }

    private static func rows(_ text: String) -> [[String: String]] {
        let lines = text.split(separator: "\n").map {
            $0.split(separator: ",", omittingEmptySubsequences: false).map(String.init)
        }
        return lines.dropFirst().map { Dictionary(uniqueKeysWithValues: zip(lines[0], $0)) }
    }

    @Test(.needsOptimizedEngine)
    func eachStretchHasTheStatisticsOfItsOwnValues() {
        let (run, statistics) = Self.run([
            .change(.topology(.heap)), .heal, .change(.rate(20)), .change(.nemesis(Nemesis())),
        ])
        let rows = Self.rows(MetricsTable(run.stretches).text)
        #expect(rows.map { $0["start-seconds"] } == ["0", "3", "9"])
        #expect(rows.map { $0["end-seconds"] } == ["3", "9", "15"])
        #expect(rows.map { $0["topology"] } == ["grid", "heap", "heap"])
        #expect(rows.map { $0["rate"] } == ["100", "100", "20"])
        #expect(rows.count == statistics.count)
        var messageCount = 0.0
        for (row, shown) in zip(rows, statistics) {
            let cost = row["servers.msgs-per-op"].flatMap { Double($0) } ?? 0
            messageCount += cost * Double(shown.traffic.operationCount)

            let end = row["end-seconds"].flatMap { Int64($0) } ?? 0
            let values = run.history.run.spreads(of: 0..<Int.max).filter {
                $0.holderCount == 25
                    && (shown.since..<Instant.zero + .seconds(end)).contains($0.acceptedAt)
            }
            let times = values.compactMap { run.arrivals(of: $0.value)?.duration }.sorted()
            #expect(
                row["propagation.latencies.0.5"]
                    == times[times.count / 2].inMilliseconds.compactText)
        }
        #expect(Int(messageCount.rounded()) == run.report.traffic.serverSendCount)
    }

    /// Programs may find a column by its place, so new ones come last.
    @Test func theFirstColumnsAreThoseOfVersion040() {
        let header = MetricsTable(Self.run([]).run.stretches).text.prefix { $0 != "\n" }
        let expected = """
            start-seconds,end-seconds,node-count,topology,rate,time-limit,latency,latency-map,\
            latency-dist,loss,network,nemesis,nemesis-interval,fault,dissemination,\
            dissemination-fanout,batch-interval,send-empty-batches,gossip-mode,gossip-interval,\
            gossip-fanout,gossip-clock,gossip-relay,recovery,seed,servers.msgs-per-op,\
            servers.msgs-per-broadcast,servers.bytes-per-op,propagation.latencies.0,\
            propagation.latencies.0.5,propagation.latencies.0.95,propagation.latencies.0.99,\
            propagation.latencies.1,workload.stable-latencies.0,workload.stable-latencies.0.5,\
            workload.stable-latencies.0.95,workload.stable-latencies.0.99,\
            workload.stable-latencies.1,propagation.incomplete-count,value-size,round-trip,\
            bandwidth,link-bandwidth,retransmit-mult,graft-after,durable,tcp,rest,\
            probe-interval,probe-timeout,suspicion-mult,indirect-checks,lifeguard,stall,probes,\
            rejoin-interval,dead-gossip-time,until-converged,round-interval,\
            rumor-counter,gossip-peers,strict-rounds,topology-format,link-latency,\
            protocol,set,\
            propagation.delivery-latencies.mean,propagation.delivery-latencies.0,\
            propagation.delivery-latencies.0.5,propagation.delivery-latencies.0.95,\
            propagation.delivery-latencies.0.99,propagation.delivery-latencies.1,\
            propagation.duplicates-per-node,value-interval,warm-up,d,d-low,d-high,d-out,\
            heartbeat-interval,prune-backoff,d-lazy,gossip-factor,mcache-len,mcache-gossip,\
            idontwant,idontwant-threshold,validation,flood-publish,flood-publish-limit,\
            silent-nodes,retry-interval,batch-clock,hand-off
            """
        #expect(header == expected)
        let options = Scenario().settingValues.map(\.name)
        #expect(Set(options).isSubset(of: header.split(separator: ",").map(String.init)))
    }

    @Test(.needsOptimizedEngine)
    func changesAtTheSameTimeEndOneStretch() {
        var (run, _) = Self.run([.change(.topology(.heap))])
        run.apply(.change(.topology(.star)))
        run.apply(.change(.rate(20)))
        run.advance(to: run.now + .seconds(1))
        let rows = Self.rows(MetricsTable(run.stretches).text)
        #expect(rows.map { $0["topology"] } == ["grid", "heap", "star"])
    }

    @Test(.needsOptimizedEngine)
    func aChangeInThePastReplacesTheLaterStretches() {
        var (run, _) = Self.run([.change(.topology(.heap)), .change(.topology(.star))])
        run.seek(to: .zero + .seconds(4))
        #expect(run.stretches.count == 3)
        run.apply(.change(.topology(.ring)))
        #expect(run.stretches.map(\.scenario.topology) == [.grid, .heap, .ring])
    }

    @Test(.needsOptimizedEngine)
    func aRaceHasTheRowsOfBothClusters() {
        let (run, _) = Self.run([.change(.rate(20))])
        let (other, _) = Self.run([.change(.rate(20))], over: NamedScenario.blogHeap.scenario)
        let table = MetricsTable([run.stretches, other.stretches], names: ["grid", "heap"])
        let rows = Self.rows(table.text)
        #expect(rows.map { $0["contender"] } == ["grid", "grid", "heap", "heap"])
        #expect(rows.map { $0["topology"] } == ["grid", "grid", "heap", "heap"])
    }

    @Test func bothKindsOfTablesMayBeOverwritten() {
        let stretches = Self.run([]).run.stretches
        let race = MetricsTable([stretches, stretches], names: ["one", "other"])
        for text in [MetricsTable(stretches).text, race.text] {
            #expect(MetricsTable.fileKinds.filter { $0.matchesPrefix(Array(text.utf8)) }.count == 1)
        }
    }
}
