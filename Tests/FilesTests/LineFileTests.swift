import Foundation
import Testing

@testable import Files

@Suite struct LineFileTests {
    /// Returns the path of a file that does not exist yet, in a new folder.
    private static func newPath() throws -> String {
        let folder = URL.temporaryDirectory.appending(path: UUID().uuidString)
        try FileManager.default.createDirectory(at: folder, withIntermediateDirectories: true)
        return folder.appending(path: "lines").path(percentEncoded: false)
    }

    private static func remove(_ path: String) {
        let folder = URL(filePath: path).deletingLastPathComponent()
        try? FileManager.default.removeItem(at: folder)
    }

    /// Returns the rest of the lines of `file`.
    @discardableResult
    private static func rest(of file: inout LineFile) throws -> [LineReader.Line] {
        var lines: [LineReader.Line] = []
        while let line = try file.next() { lines.append(line) }
        return lines
    }

    /// Returns all complete lines of the file at `path`, and true if an incomplete one follows.
    private static func lines(_ path: String) throws -> (lines: [String], isCutOff: Bool) {
        var file = try LineFile(path: path, for: .reading)
        let lines = try rest(of: &file)
        return (lines.filter { $0.end == .lineBreak }.map(\.text), lines.last?.end == .endOfFile)
    }

    @Test func linesAreAddedBehindThoseThatAreThere() throws {
        let path = try Self.newPath()
        defer { Self.remove(path) }
        #expect(!LineFile.exists(at: path))
        do {
            var file = try LineFile(path: path, for: .appending)
            try file.append("first")
        }
        do {
            var file = try LineFile(path: path, for: .appending)
            #expect(
                try Self.rest(of: &file) == [.init(bytes: Array("first".utf8), end: .lineBreak)])
            try file.append("")
            try file.append("third: ü")
            try file.synchronize()
        }
        #expect(try String(contentsOfFile: path, encoding: .utf8) == "first\n\nthird: ü\n")
        #expect(try Self.lines(path) == (["first", "third: ü"], false))
    }

    @Test(
        arguments: [
            ("", [], false), ("\n", [], false), ("a", [], true), ("a\nb", ["a"], true),
            ("a\n\nb\n", ["a", "b"], false),
        ] as [(String, [String], Bool)])
    func whatEndsInALineBreakIsALine(text: String, lines: [String], isCutOff: Bool) throws {
        let path = try Self.newPath()
        defer { Self.remove(path) }
        try text.write(toFile: path, atomically: true, encoding: .utf8)
        #expect(try Self.lines(path) == (lines, isCutOff))
    }

    @Test func aLineThatTheFileEndsWithinCanBeTakenAway() throws {
        let path = try Self.newPath()
        defer { Self.remove(path) }
        try "a\nbcd".write(toFile: path, atomically: true, encoding: .utf8)
        do {
            var file = try LineFile(path: path, for: .appending)
            let last = try #require(Self.rest(of: &file).last)
            #expect(last.text == "bcd" && last.end == .endOfFile)
            try file.remove(unfinished: last)
            try file.append("e")
        }
        #expect(try String(contentsOfFile: path, encoding: .utf8) == "a\ne\n")
    }

    @Test(arguments: ["a\nbcd", "a\n "])
    func aLastLineThatCountsGetsItsLineBreakWithTheNext(text: String) throws {
        let path = try Self.newPath()
        defer { Self.remove(path) }
        try text.write(toFile: path, atomically: true, encoding: .utf8)
        var file = try LineFile(path: path, for: .appending)
        try Self.rest(of: &file)
        #expect(try String(contentsOfFile: path, encoding: .utf8) == text)
        try file.append("e")
        try file.append("f")
        #expect(try String(contentsOfFile: path, encoding: .utf8) == text + "\ne\nf\n")
    }

    @Test func linesInUTF16AreRefused() throws {
        let path = try Self.newPath()
        defer { Self.remove(path) }
        try "a\nb\n".write(toFile: path, atomically: true, encoding: .utf16)
        #expect(throws: SystemFailure.self) { try Self.lines(path) }
        var file = try LineFile(path: path, for: .appending)
        let failure = #expect(throws: SystemFailure.self) { try file.next() }
        #expect(failure?.description.hasPrefix("line 1 is not UTF-8: save") == true)
    }

    /// A crash may cut a character in two.
    @Test func whatIsRemovedFromAFileAreItsOwnBytes() throws {
        let path = try Self.newPath()
        defer { Self.remove(path) }
        try Data("a\n".utf8 + [0xE3]).write(to: URL(filePath: path))
        do {
            var file = try LineFile(path: path, for: .appending)
            let last = try #require(Self.rest(of: &file).last)
            try file.remove(unfinished: last)
        }
        #expect(try Data(contentsOf: URL(filePath: path)) == Data("a\n".utf8))
    }

    @Test func aLineWithoutEndIsRefused() throws {
        let path = try Self.newPath()
        defer { Self.remove(path) }
        let long = [UInt8](repeating: UInt8(ascii: "x"), count: LineReader.maxLineLength + 1)
        try Data(long).write(to: URL(filePath: path))
        let failure = #expect(throws: SystemFailure.self) { try Self.lines(path) }
        #expect(failure?.description == "it has a line of more than 64 MiB")
    }

    /// A change that another program makes to a file.
    enum Change: CaseIterable {
        case deletion, move, replacement, truncation, addition

        var words: String {
            switch self {
            case .deletion, .move: "was deleted or moved"
            case .replacement: "another file replaced"
            case .truncation, .addition: "another program changed"
            }
        }

        func make(at path: String) throws {
            switch self {
            case .deletion: try FileManager.default.removeItem(atPath: path)
            case .move: try FileManager.default.moveItem(atPath: path, toPath: path + "2")
            // The new file is written beside the old one, and then renamed.
            case .replacement: try "a\n".write(toFile: path, atomically: true, encoding: .utf8)
            case .truncation: try "".write(toFile: path, atomically: false, encoding: .utf8)
            case .addition: try "a\nnotes\n".write(toFile: path, atomically: false, encoding: .utf8)
            }
        }
    }

    @Test(arguments: Change.allCases)
    func nothingIsAddedToAFileThatAnotherProgramChanged(change: Change) throws {
        let path = try Self.newPath()
        defer { Self.remove(path) }
        var file = try LineFile(path: path, for: .appending)
        try file.append("a")
        try file.synchronize()
        try change.make(at: path)
        let contents = { try? String(contentsOfFile: path, encoding: .utf8) }
        let changed = contents()
        let failures = [
            #expect(throws: SystemFailure.self) { try file.checkUnmodified() },
            #expect(throws: SystemFailure.self) { try file.append("b") },
            #expect(throws: SystemFailure.self) { try file.synchronize() },
        ]
        for failure in failures {
            #expect(failure?.isExternalChange == true)
            #expect(failure?.description.contains(change.words) == true)
        }
        #expect(contents() == changed)
    }

    @Test func aLongFileIsReadWhole() throws {
        let path = try Self.newPath()
        defer { Self.remove(path) }
        // Lines of many lengths. Two are longer than the block that is read at a time.
        let lengths = (0..<3_000).map { $0 * 7 % 4_999 } + [5 << 20] + [3, 0, 9 << 20, 1]
        let lines = lengths.enumerated().map { number, length in
            "\(number) " + String(repeating: "x", count: length)
        }
        try (lines.joined(separator: "\n") + "\nrest")
            .write(toFile: path, atomically: true, encoding: .utf8)
        let read = try Self.lines(path)
        #expect(read.lines == lines)
        #expect(read.isCutOff)
    }

    @Test func oneWritesOrManyReadButNotBoth() throws {
        let path = try Self.newPath()
        defer { Self.remove(path) }
        do {
            let writer = try LineFile(path: path, for: .appending)
            for use in [LineFile.Use.reading, .appending] {
                #expect(throws: SystemFailure.self) { _ = try LineFile(path: path, for: use) }
            }
            try writer.synchronize()
        }
        do {
            var reader = try LineFile(path: path, for: .reading)
            #expect(throws: SystemFailure.self) { _ = try LineFile(path: path, for: .appending) }
            #expect(try Self.lines(path).lines == [])
            #expect(try reader.next() == nil)
        }
        _ = try LineFile(path: path, for: .appending)
    }

    @Test func aPathThatCannotBeAFileIsRefused() throws {
        let path = try Self.newPath()
        defer { Self.remove(path) }
        let folder = URL(filePath: path).deletingLastPathComponent().path(percentEncoded: false)
        for (path, use, words) in [
            (folder, LineFile.Use.appending, "it is a directory"),
            ("/dev/null", .appending, "it is not a regular file"),
            (path + "/no/file", .appending, "its directory does not exist"),
            (path, .reading, "No such file"),
        ] {
            let failure = try #require(throws: SystemFailure.self) {
                _ = try LineFile(path: path, for: use)
            }
            #expect(failure.description.contains(words))
        }
        #expect(!LineFile.exists(at: path))
    }
}
