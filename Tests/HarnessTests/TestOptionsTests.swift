import ArgumentParser
import Engine
import Foundation
import TestSupport
import Testing
import Workloads

@testable import Harness

@Suite struct TestOptionsTests {
    @Test func `the help names every topology`() {
        let words = TestOptions.helpMessage().split { !$0.isLetter && !$0.isNumber }
        for topology in ClusterTopology.all { #expect(words.contains(topology.name[...])) }
    }

    @Test(
        arguments: LongTests.sample(
            [
                ("--bin /bin/sh", "choose a challenge with '--challenge', or a workload with '-w'"),
                ("-w log --bin /bin/sh", "there are echo, unique-ids"),
                (
                    "-w txn-list-append --bin /bin/sh --consistency-models foo",
                    "not a model that Maelstrom"
                ),
                ("-w echo --bin nowhere", "'--bin nowhere' does not exist"),
                ("-w echo --bin sh", "the one that 'which sh' prints"),
                ("-w echo --bin /tmp", "is a folder"),
                ("-w echo --bin /etc/passwd", "chmod +x"),
                ("-w echo --bin \(#filePath)", "--build 'swiftc -o "),
                ("-w echo --bin /bin/sh --concurrency x", "4n for 4 per node"),
                ("-w echo --bin /bin/sh --availability 2", "a share from 0 to 1"),
                ("-w echo --bin /bin/sh --availability 1/0", "such as 0.9 or 9/10"),
                ("-w echo --bin /bin/sh --nodes ,", "the list of nodes has no names"),
                ("-w echo --bin /bin/sh --nodes a,b -n a", "two nodes are called 'a'"),
                ("-w echo --bin /bin/sh --topology-format dot", "add '--topology FILE'"),
                ("--challenge 9 --bin /bin/sh", "is not one of 1, 2, 3a"),
            ], oneIn: 2))
    func aWrongOptionSaysWhatWouldBeRight(words: String, answer: String) throws {
        let options = try TestOptions.parse(words.split(separator: " ").map(String.init))
        let error = #expect(throws: ValidationError.self) { try options.plan() }
        #expect(error?.message.contains(answer) == true, "\(error?.message ?? "")")
    }

    /// Returns the plan of a run of `echo` with these options.
    private func plan(_ words: String...) throws -> TestPlan {
        try TestOptions.parse(["-wecho", "--bin", "/bin/sh"] + words).plan()
    }

    @Test(arguments: ["a b c", "a,b,c", "a, b,\tc", "a\nb\r\n\nc\n"])
    func namesMayHaveAnySeparator(list: String) throws {
        #expect(try plan("--nodes", list).nodeNames == ["a", "b", "c"])
    }

    @Test func namesComeInMaelstromsOrder() throws {
        let path = NSTemporaryDirectory() + "names-" + UUID().uuidString
        try "# all\n\nx y # two\nz".write(toFile: path, atomically: false, encoding: .utf8)
        defer { try? FileManager.default.removeItem(atPath: path) }
        let plan = try plan("-n", "d", "--nodes", "a b", "--nodes-file", path, "-n", "e")
        #expect(plan.nodeNames == ["x", "y", "z", "a", "b", "d", "e"])
    }

    @Test func aGraphFileIsReadInTheGivenFormat() throws {
        let path = NSTemporaryDirectory() + "graph-" + UUID().uuidString
        try "a b 20\nb c 30\n".write(toFile: path, atomically: false, encoding: .utf8)
        defer { try? FileManager.default.removeItem(atPath: path) }
        let options = ["--topology-format", "edge-list", "--link-latency", "3"]
        let given = try plan("--topology", path, options[0], options[1], options[2], options[3])
        #expect(given.nodeNames.count == 3)
        #expect(Set(try TestPlan(given.json).commandLine).isSuperset(of: options))
        let error = #expect(throws: ValidationError.self) {
            try plan("--topology", path, "--topology-format", "json")
        }
        #expect(error?.message.contains("graph-") == true)
    }

    @Test func optionsMayBeWrittenAsForMaelstrom() throws {
        let plan = try plan(
            "--nemesis", "kill, partition,kill", "--availability", "1/2", "--value-keys", "x, data")
        #expect(plan.scenario.nemesis.families == [.partition, .kill])
        #expect(plan.availability == 0.5)
        #expect(plan.valueKeys == ["x", "data"])
    }

    /// The options of each challenge are those of its command.
    @Test(arguments: [
        ("5a", "-w kafka --node-count 1 --concurrency 2n"),
        ("5b", "-w kafka --node-count 2 --concurrency 2n"),
        (
            "6a",
            "-w txn-rw-register --node-count 1 --concurrency 2n "
                + "--consistency-models read-uncommitted --availability total"
        ),
        (
            "6b",
            "-w txn-rw-register --node-count 2 --concurrency 2n --consistency-models "
                + "read-uncommitted --availability total --nemesis partition"
        ),
        (
            "6c",
            "-w txn-rw-register --node-count 2 --concurrency 2n --consistency-models "
                + "read-committed --availability total --nemesis partition"
        ),
    ])
    func aChallengeIsTheSameAsItsCommand(name: String, command: String) throws {
        let rest = "--bin /bin/sh --seed 1"
        let plans = try [
            "--challenge \(name) \(rest)", "\(command) --time-limit 20 --rate 1000 \(rest)",
        ].map { try TestOptions.parse($0.split(separator: " ").map(String.init)).plan() }
        #expect(plans[0].scenario == plans[1].scenario)
        #expect(plans[0].workload.name == plans[1].workload.name)
        #expect(plans[0].options.consistencyModels == plans[1].options.consistencyModels)
        #expect(plans[0].availability == plans[1].availability)
    }

    @Test(arguments: [
        ("–-nemesis partition", "type '--nemesis'"), ("—rate 5", "type '--rate'"),
        ("–n a", "type '-n'"), ("--nodes 5", "give '--node-count 5'"),
        ("-n 3", "give '--node-count 3'"), ("--node-count 3 --nodes a,b", "which has 2 names"),
    ])
    func anOptionThatWouldBeLostIsRefused(words: String, answer: String) throws {
        let options = try TestOptions.parse(
            ["-wecho", "--bin", "/bin/sh"] + words.split(separator: " ").map(String.init))
        let error = #expect(throws: ValidationError.self) { try options.plan() }
        #expect(error?.message.contains(answer) == true, "\(error?.message ?? "")")
    }

    @Test func repeatedFaultsAddUp() throws {
        let plan = try plan("--nemesis", "partition", "--nemesis", "duplicate, partition")
        #expect(plan.scenario.nemesis.families == [.partition, .duplicate])
    }

    @Test func aCountThatAgreesWithTheNamesChangesNothing() throws {
        #expect(try plan("--nodes", "a,b", "--node-count", "2").nodeNames == ["a", "b"])
    }

    @Test func aTestOfOneNodeThatIsCalledByANumberCanBeRepeated() throws {
        let repeated = try TestOptions.parse(plan("--nodes", "5,").commandLine).plan()
        #expect(repeated.nodeNames == ["5"])
    }

    @Test func anOptionWithoutMeaningIsNamed() throws {
        let words = ["-wkafka", "--bin", "/bin/sh", "--max-txn-length", "3", "--key-count", "4"]
        #expect(
            try TestOptions.parse(words).warnings
                == ["'--max-txn-length' has no meaning for this workload."])
    }

    /// Maelstrom accepts it, although nothing can be cut.
    @Test func oneNodeMayHavePartitions() throws {
        let plan = try plan("--node-count", "1", "--nemesis", "partition,kill")
        #expect(plan.scenario.nemesis.families == [.kill])
    }

    /// Python finds the packages of a virtual environment only if the link itself is started.
    @Test func aLinkThatMaelstromWouldFollowIsNamed() throws {
        let folder = NSTemporaryDirectory() + "links-" + UUID().uuidString
        defer { try? FileManager.default.removeItem(atPath: folder) }
        try FileManager.default.createDirectory(
            atPath: folder + "/venv/bin", withIntermediateDirectories: true)
        func note(_ name: String) throws -> String? {
            let link = "\(folder)/\(name)"
            try FileManager.default.createSymbolicLink(
                atPath: link, withDestinationPath: "/bin/echo")
            let options = try TestOptions.parse(["-wecho", "--bin", link])
            #expect(try options.plan().program.hasSuffix(name))
            return options.warnings.first
        }
        #expect(try note("echo") == nil)
        _ = FileManager.default.createFile(atPath: folder + "/venv/pyvenv.cfg", contents: nil)
        #expect(try note("venv/bin/echo")?.contains("put '#!") == true)
    }
}
