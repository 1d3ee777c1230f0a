import Foundation
import Testing
import Workloads

@testable import Harness

/// The words for lines and script files that are not as they must be, each with a near miss.
@Suite struct MalformedLineTests {
    private static let message = #"{"src":"n0","dest":"n0","body":{"type":"hello"}}"#

    private static let lines: [(output: String, words: String, isSaid: Bool)] = [
        (message + message + "\n\n", "two messages on one line, and later an empty line", true),
        (message + "}\n\n", "two messages", false),
        (message.dropLast(9) + message + "\n", "parts of two messages", true),
        (message.dropLast(9) + "\n", "two messages", false),
        (message + message + "\n", "more than one message", true),
        (message + "\\n\n", "more than one message", false),
        (#"{"src":null,"dest":"n1","body":{"type":"hi"}}"# + "\n", "Handle init before", true),
        (
            #"{"src":null,"dest":"c0","body":{"type":"init_ok"}}"# + "\n", "Handle init before",
            false
        ),
        (#"{"Src":"n0","Dest":"c0","Body":{"Type":"hi"}}"# + "\n", "Handle init before", false),
    ]

    @Test(arguments: lines.indices)
    func onlyWhatALineProvesIsSaid(index: Int) throws {
        let (output, words, isSaid) = Self.lines[index]
        let run = try ScriptedRun(.short(EchoWorkload())) { node in
            EchoNodes.plain(node)
            node.print(output)
        }
        #expect(run.record.mistakes.contains { [.notAMessage, .mixedLines].contains($0.kind) })
        #expect(run.explanations.contains(words) == isSaid, "\(run.explanations)")
    }

    @Test(arguments: [
        ("#!/usr/bin/env python3\r\npass\r\n", true), ("#!/bin/sh\r\n", true),
        ("#!/usr/bin/perl -w\r\n", false), ("#!/usr/bin/env python3\npass\r\n", false),
    ])
    func windowsLineEndingsAreNamedIfTheyHideTheInterpreter(script: String, isNamed: Bool) throws {
        let path = NSTemporaryDirectory() + "script-\(UUID())"
        try script.write(toFile: path, atomically: false, encoding: .utf8)
        defer { try? FileManager.default.removeItem(atPath: path) }
        #expect((ProgramFileCheck(path: path).flaw ?? "").contains("CRLF") == isNamed)
        #expect("\(ProgramFailure(code: ENOENT, program: path))".contains("CRLF") == isNamed)
    }
}
