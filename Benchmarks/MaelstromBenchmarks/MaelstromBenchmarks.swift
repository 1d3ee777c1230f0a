import Benchmark
import Engine
import Maelstrom
import Rates

private let lineCount = 100_000

let benchmarks: @Sendable () -> Void = {
    let broadcasts = (0..<lineCount).map { value in
        line(#""type":"broadcast","msg_id":\#(value + 1),"message":\#(value)"#)
    }
    benchmark("parse a broadcast", of: "lines") { benchmark in
        measureRate(of: "lines", in: benchmark) {
            for line in broadcasts { blackHole(RequestParsing.isRequest(line[...])) }
            return lineCount
        }
    }
    benchmark("serve a broadcast: parse, reply, pass on", of: "lines") { benchmark in
        var service = startedService()
        measureRate(of: "lines", in: benchmark) {
            for line in broadcasts {
                service.receive(line[...], at: .zero)
            }
            return lineCount
        }
    }
    benchmark("serve a read of 1000 values", of: "lines") { benchmark in
        var service = startedService()
        for line in broadcasts.prefix(1_000) {
            service.receive(line[...], at: .zero)
        }
        let read = line(#""type":"read","msg_id":1"#)
        measureRate(of: "lines", in: benchmark) {
            for _ in 0..<1_000 {
                service.receive(read[...], at: .zero)
            }
            return 1_000
        }
    }
}

/// Lets go of what a service writes.
private struct NoOutput: ServiceOutput {
    func write(_ lines: [UInt8]) { blackHole(lines) }
    func report(_ diagnostic: String) {}
}

/// The first of two nodes, linked to the other.
private func startedService() -> BroadcastService {
    var service = BroadcastService(
        settings: NodeSettings(topology: .line, seed: 1), output: NoOutput())
    let start = line(#""type":"init","msg_id":1,"node_id":"n0","node_ids":["n0","n1"]"#)
    service.receive(start[...], at: .zero)
    return service
}

private func line(_ body: String) -> [UInt8] {
    Array(#"{"id":7,"src":"c1","dest":"n0","body":{\#(body)}}"#.utf8)
}
