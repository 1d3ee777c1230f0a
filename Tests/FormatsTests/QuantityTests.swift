import ArgumentParser
import Engine
import Testing

@testable import Formats

/// Values as people type them.
@Suite struct QuantityTests {
    private static let durations: [(String, Int64)] = [
        ("2m", 120_000_000), (".5", 500_000), ("5.", 5_000_000), ("1m30s", 90_000_000),
        ("1m0s", 60_000_000), ("1h2m3.5s", 3_723_500_000), ("1.5h", 5_400_000_000),
        ("250µs", 250), ("250μs", 250), ("3000ns", 3), ("+1s", 1_000_000), ("0", 0),
        ("2 min", 120_000_000), ("1 minute 30 seconds", 90_000_000), ("1d", 86_400_000_000),
    ]

    @Test(arguments: durations)
    func aDurationIsWrittenAsInGo(text: String, microseconds: Int64) {
        #expect(OptionText.timeSpan(text[...], in: .seconds) == .microseconds(microseconds))
    }

    @Test(arguments: [
        "", ".", "s", "1m30", "2 5s", "2s 4s", "-1s", "1.2.3s", "1ns", "2M", "12d", "1,5s", "5x",
        "½s",
        "99999999999999999999999999h",
    ])
    func otherTextIsNoDuration(text: String) {
        #expect(OptionText.timeSpan(text[...], in: .seconds) == nil)
    }

    @Test(arguments: [
        ("time-limit", "2m", "120"), ("latency", ".5s", "500"), ("latency", "50 ms", "50"),
        ("loss", "3%", "0.03"), ("loss", "0.7 %", "0.007"), ("loss", "1/4", "0.25"),
        ("bandwidth", "38Mbps", "38Mbit"), ("bandwidth", "38 Mb/s", "38Mbit"),
        ("bandwidth", "5MB/s", "40Mbit"), ("bandwidth", "5MBps", "40Mbit"),
        ("link-bandwidth", "1KiB/s", "8192bit"), ("value-size", "10kB", "10000"),
        ("value-size", "1.5KiB", "1536"), ("value-size", "8kbit", "1000"),
        ("value-size", "200 bytes", "200"), ("rate", "1k", "1000"), ("rate", "5 ops/s", "5"),
        ("rate", "30/min", "0.5"), ("node-count", "1_000", "1000"), ("topology", "full", "total"),
        ("fault", "cut n3|* at .5 for 0m5s", "cut n3|* at 500ms for 5s"),
        ("fault", "loss 3 % n0>n1 at 2 s until 0 min 9 s", "loss 0.03 n0>n1 at 2s until 9s"),
        ("fault", "clog 1 s n0|n1 at 2", "clog 1s n0|n1 at 2s"),
    ])
    func anOptionHasManySpellings(name: String, typed: String, plain: String) throws {
        let scenarios = try [typed, plain].map {
            try ScenarioOptions.parse(reading: ["--\(name)", $0]).scenario()
        }
        #expect(scenarios[0] == scenarios[1])
    }

    @Test(arguments: ["10M", "10MB", "10MBPS"])
    func aBandwidthMustSayIfItIsBitsOrBytes(text: String) {
        #expect(OptionText.bitsPerSecond(text[...]) == nil)
    }

    @Test func commandsHaveTheSameSpellings() throws {
        let sessions = try [
            "full@.5 loss 3 %@1m bandwidth 38 Mbps@1m1s end@2m",
            "total@0.5 loss 0.03@60 bandwidth 38Mbit@61 end@120",
        ].map { try Session(commandText: $0, in: .dashboardBase) }
        #expect(sessions[0] == sessions[1])
    }

    @Test func goalsHaveTheSameSpellings() throws {
        #expect(try GoalText.parse("p99 ≤ 1m30s").first?.upperLimit == 90_000)
        #expect(try GoalText.parse("bytes/op <= 10 kB").first?.upperLimit == 10_000)
    }

    @Test func theNameOfAGroupIsNoUnit() throws {
        var options = try ScenarioOptions.parse(reading: ["--fault", "clog 500 us|eu at 1"])
        try options.useLatencyMap("us eu 80", called: "t")
        #expect(try "\(options.scenario().faults[0])".hasPrefix("clog 500ms "))
    }
}
