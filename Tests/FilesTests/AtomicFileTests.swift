import Foundation
import Testing

@testable import Files

@Suite struct AtomicFileTests {
    private let kinds = [FileKind(prefix: "old")]

    /// A temporary directory, removed together with the object.
    private final class Directory {
        let path: String

        init() throws {
            let url = FileManager.default.temporaryDirectory.appending(path: UUID().uuidString)
            try FileManager.default.createDirectory(at: url, withIntermediateDirectories: false)
            path = url.path()
        }

        deinit { try? FileManager.default.removeItem(atPath: path) }

        var names: [String] {
            get throws { try FileManager.default.contentsOfDirectory(atPath: path) }
        }
    }

    @Test func aFileIsThereOnlyWhenItIsWhole() throws {
        let directory = try Directory()
        let path = directory.path + "/a.svg"
        var file = try AtomicFile(path: path, mayReplaceKinds: kinds)
        try file.write("one ")
        try file.write("two\n")
        #expect(!FileManager.default.fileExists(atPath: path))
        try file.finish()
        #expect(try String(contentsOfFile: path, encoding: .utf8) == "one two\n")
        #expect(try directory.names == ["a.svg"])
    }

    @Test func whatWasThereStaysUntilThenAndForGoodIfThatNeverComes() throws {
        let directory = try Directory()
        let path = directory.path + "/a.svg"
        try "old".write(toFile: path, atomically: false, encoding: .utf8)
        try abandon(path)
        #expect(try String(contentsOfFile: path, encoding: .utf8) == "old")
        #expect(try directory.names == ["a.svg"])
        var file = try AtomicFile(path: path, mayReplaceKinds: kinds)
        try file.write("new")
        #expect(try String(contentsOfFile: path, encoding: .utf8) == "old")
        try file.finish()
        #expect(try String(contentsOfFile: path, encoding: .utf8) == "new")
    }

    private func abandon(_ path: String) throws {
        var file = try AtomicFile(path: path, mayReplaceKinds: kinds)
        try file.write("half")
    }

    @Test func whatCannotBeAFileSaysWhy() throws {
        let directory = try Directory()
        let cases = [
            (directory.path, "it is a directory: give the name of a file"),
            (
                directory.path + "/none/a.svg",
                "its directory does not exist: create it, or choose another path"
            ),
            ("/dev/null", "it is not a regular file: choose another name"),
        ]
        for (path, reason) in cases {
            let error = #expect(throws: SystemFailure.self) { try begin(path) }
            #expect(error?.description == reason)
        }
        #expect(try directory.names.isEmpty)
    }

    @Test(arguments: ["other words", "ol", "\u{FEFF}old"])
    func whatIsOfAnotherKindStays(text: String) throws {
        let directory = try Directory()
        let path = directory.path + "/a.svg"
        try text.write(toFile: path, atomically: false, encoding: .utf8)
        let error = #expect(throws: SystemFailure.self) { try begin(path) }
        #expect(
            error?.description == "a file of another kind exists: delete it, or choose another name"
        )
        #expect(FileManager.default.contents(atPath: path) == Data(text.utf8))
        #expect(try directory.names == ["a.svg"])
    }

    @Test func whatAKilledProgramLeftIsTakenOver() throws {
        let directory = try Directory()
        let path = directory.path + "/a.svg"
        for rest in ["old, and much longer than the new one", ""] {
            try rest.write(toFile: path + ".part", atomically: false, encoding: .utf8)
            var file = try AtomicFile(path: path, mayReplaceKinds: kinds)
            try file.write("old")
            try file.finish()
            #expect(try String(contentsOfFile: path, encoding: .utf8) == "old")
            #expect(try directory.names == ["a.svg"])
        }
    }

    @Test func aFileOfAnotherKindWithTheNameOfAnUnfinishedOneStays() throws {
        let directory = try Directory()
        let path = directory.path + "/a.svg"
        try "mine".write(toFile: path + ".part", atomically: false, encoding: .utf8)
        let error = #expect(throws: SystemFailure.self) { try begin(path) }
        #expect(error?.description.contains("a.svg.part' is in the way") == true)
        #expect(try String(contentsOfFile: path + ".part", encoding: .utf8) == "mine")
        #expect(try directory.names == ["a.svg.part"])
    }

    @Test func oneAtATimeMakesAFile() throws {
        let directory = try Directory()
        let path = directory.path + "/a.svg"
        var file = try AtomicFile(path: path, mayReplaceKinds: kinds)
        try file.write("old ")
        let error = #expect(throws: SystemFailure.self) { try begin(path) }
        #expect(error?.description.contains("a program is using it") == true)
        try file.write("and new")
        try file.finish()
        #expect(try String(contentsOfFile: path, encoding: .utf8) == "old and new")
    }

    @Test func aFileOfAnotherKindThatAppearsMeanwhileStaysAndSoDoesTheNewOne() throws {
        let directory = try Directory()
        let path = directory.path + "/a.svg"
        var file = try AtomicFile(path: path, mayReplaceKinds: kinds)
        try file.write("old")
        try "mine".write(toFile: path, atomically: false, encoding: .utf8)
        do {
            try file.finish()
            Issue.record("it took the place of another file")
        } catch {
            #expect("\(error)".contains("what was written is in '"))
        }
        #expect(try String(contentsOfFile: path, encoding: .utf8) == "mine")
        #expect(try String(contentsOfFile: path + ".part", encoding: .utf8) == "old")
    }

    @Test func anUnfinishedFileThatAnotherProgramTookAwayIsAnError() throws {
        let directory = try Directory()
        let path = directory.path + "/a.svg"
        var file = try AtomicFile(path: path, mayReplaceKinds: kinds)
        try file.write("old")
        try "other".write(toFile: path + ".part", atomically: true, encoding: .utf8)
        do {
            try file.write("more")
            Issue.record("it wrote to a file without a name")
        } catch {
            #expect(error.isExternalChange)
        }
        do {
            try file.finish()
            Issue.record("it gave its name to another file")
        } catch {
            #expect(error.isExternalChange)
        }
        #expect(try String(contentsOfFile: path + ".part", encoding: .utf8) == "other")
        #expect(try directory.names == ["a.svg.part"])
    }

    @Test func aSymbolicLinkStaysOne() throws {
        let directory = try Directory()
        let link = directory.path + "/a.svg"
        try FileManager.default.createSymbolicLink(atPath: link, withDestinationPath: "b.svg")
        for text in ["old", "old too"] {
            var file = try AtomicFile(path: link, mayReplaceKinds: kinds)
            try file.write(text)
            try file.finish()
            #expect(try FileManager.default.destinationOfSymbolicLink(atPath: link) == "b.svg")
            #expect(try String(contentsOfFile: directory.path + "/b.svg", encoding: .utf8) == text)
        }
    }

    @Test func aFileOfOurOwnIsReplacedUntilItChanges() throws {
        let directory = try Directory()
        let path = directory.path + "/a.svg"
        try "ours".write(toFile: path, atomically: false, encoding: .utf8)
        let own: Set = [try #require(FileVersion(path: path))]
        _ = try AtomicFile(path: path, mayReplaceKinds: [], orFiles: own)
        try "ours, edited".write(toFile: path, atomically: false, encoding: .utf8)
        #expect(throws: SystemFailure.self) {
            _ = try AtomicFile(path: path, mayReplaceKinds: [], orFiles: own)
        }
    }

    @Test func anInputStaysUnderAllItsNames() throws {
        let directory = try Directory()
        let input = directory.path + "/a.svg.part"
        try "old".write(toFile: input, atomically: false, encoding: .utf8)
        try FileManager.default.linkItem(atPath: input, toPath: directory.path + "/hard")
        try FileManager.default.createSymbolicLink(
            atPath: directory.path + "/soft", withDestinationPath: input)
        _ = try TextFile(path: input)

        for name in ["a.svg.part", "hard", "soft", "a.svg"] {
            let error = #expect(throws: SystemFailure.self) {
                try begin(directory.path + "/" + name)
            }
            #expect(error?.description.contains("are the same file") == true)
        }
        #expect(try String(contentsOfFile: input, encoding: .utf8) == "old")
    }

    @Test func anInputIsReplacedIfItIsADocumentOrOurOwn() throws {
        let directory = try Directory()
        let path = directory.path + "/a.json"
        try "old".write(toFile: path, atomically: false, encoding: .utf8)
        _ = try TextFile(path: path)

        let document = FileKind(prefix: "old", isUpdatedInPlace: true)
        _ = try AtomicFile(path: path, mayReplaceKinds: [document])
        let own: Set = [try #require(FileVersion(path: path))]
        _ = try AtomicFile(path: path, mayReplaceKinds: [], orFiles: own)
    }

    @Test func aReadOnlyFileStays() throws {
        let directory = try Directory()
        let path = directory.path + "/a.svg"
        try "old".write(toFile: path, atomically: false, encoding: .utf8)
        try FileManager.default.setAttributes([.posixPermissions: 0o444], ofItemAtPath: path)
        let error = #expect(throws: SystemFailure.self) { try begin(path) }
        #expect(error?.description.contains("read-only") == true)
    }

    @Test func aStartHasAnyNumberForAPercentSign() {
        let kind = FileKind(prefix: "v%,")
        let texts = ["v0.7.0, more", "v1,", "v,", "vx,", "v1", "v1;"].map { Array($0.utf8) }
        let whole = texts.map { kind.matchesPrefix($0) }
        let unfinished = texts.map { kind.matchesPrefix($0, isUnfinished: true) }
        #expect(whole == [true, true, false, false, false, false])
        #expect(unfinished == [true, true, false, false, true, false])
    }

    @Test func anEmptyFileIsOfNoKind() throws {
        let directory = try Directory()
        let path = directory.path + "/a.svg"
        try "".write(toFile: path, atomically: false, encoding: .utf8)
        try begin(path)
    }

    private func begin(_ path: String) throws {
        _ = try AtomicFile(path: path, mayReplaceKinds: kinds)
    }
}
