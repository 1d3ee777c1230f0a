import Testing

@Suite struct ConventionTests {
    @Test func filesAreShort() throws {
        for file in try SourceFile.all(in: "Sources") {
            #expect(file.lineCount <= 400, "\(file.path)")
        }
        for file in try SourceFile.all(in: "Tests") {
            #expect(file.lineCount <= 600, "\(file.path)")
        }
    }

    /// The formatter does not check the width of comments.
    @Test(arguments: ["Sources", "Tests"])
    func commentsAreNoWiderThanCode(folder: String) throws {
        for file in try SourceFile.all(in: folder) {
            let lines = file.text.split(separator: "\n")
            #expect(
                !lines.contains { $0.count > 100 && $0.drop { $0 == " " }.hasPrefix("//") },
                "\(file.path)")
        }
    }

    /// Comments name a thing ("The number of …") and do not ask about it ("How many …").
    @Test(arguments: ["Sources", "Tests"])
    func commentsOpenPlainly(folder: String) throws {
        let questions = ["What ", "Whether ", "Who ", "How many ", "How much ", "How long "]
        for file in try SourceFile.all(in: folder) {
            var isOpening = true
            for line in file.lines {
                let text = line.drop { $0 == " " }
                if isOpening, text.hasPrefix("///") {
                    let isRiddle = questions.contains { text.hasPrefix("/// " + $0) }
                    #expect(!isRiddle, "\(file.path): \(text)")
                }
                isOpening = !text.hasPrefix("///")
            }
        }
    }

    /// Swift Testing waits for the program of an exit test by asking for any ended child, again and
    /// again. One that another test has started keeps it from ever seeing its own.
    @Test func programsAreNotStartedByExitTests() throws {
        for file in try SourceFile.all(in: "Tests") where file.parts.last != "ConventionTests.swift"
        {
            #expect(!file.text.contains("processExitsWith"), "\(file.path)")
        }
    }

    @Test func aFileIsNamedAfterItsMainType() throws {
        for file in try SourceFile.all(in: "Sources") {
            let name = String(file.parts.last?.dropLast(".swift".count) ?? "")
            let type = name.prefix { $0 != "+" }
            let types = name.contains("+") ? file.extendedTypes : file.declaredTypes
            // Some have none.
            if types.isEmpty && !name.contains("+") { continue }
            #expect(types.contains(String(type)), "\(file.path)")
        }
    }

    /// No result may depend on the order of a set or a dictionary, which differs in every process.
    /// A search for words cannot prove that, and does not find a dictionary written as `[K: V]`.
    /// The pinned digests are the evidence, since each run of the tests has another order.
    @Test func theEngineNamesNoClockAndNoUnseededRandomness() throws {
        let banned: Set<String> = [
            "hashValue", "SystemRandomNumberGenerator", "Set", "Dictionary", "Date",
            "ContinuousClock", "SuspendingClock", "clock_gettime",
        ]
        for file in try SourceFile.all(in: "Sources/Engine") {
            let used = file.words.intersection(banned)
            #expect(used.isEmpty, "\(file.path)")
            let calls = [".random(", ".shuffled("].filter(file.code.contains)
            #expect(calls.isEmpty, "\(file.path)")
        }
    }

    @Test func nothingIsForced() throws {
        let banned = ["try!", "as!", "fatalError", "@unchecked Sendable", "nonisolated(unsafe)"]
        for file in try SourceFile.all(in: "Sources") {
            let used = banned.filter(file.code.contains)
            #expect(used.isEmpty, "\(file.path)")
        }
    }

    @Test func nothingIsLeftToDo() throws {
        let marks = ["TO" + "DO", "FIX" + "ME", "XX" + "X"]
        for suffix in [".swift", ".py", ".md"] {
            let files = try ["Sources", "Tests", "docs"]
                .flatMap { try SourceFile.all(in: $0, suffix: suffix) }
            for file in files {
                let found = marks.filter(file.text.contains)
                #expect(found.isEmpty, "\(file.path)")
            }
        }
    }
}
