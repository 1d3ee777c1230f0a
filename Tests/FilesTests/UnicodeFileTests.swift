import Foundation
import TestSupport
import Testing

@testable import Files

@Suite struct UnicodeFileTests {
    /// A text with characters of one to four bytes.
    private static let text = "n0 é 東京 😀\r\nend"

    private static func read(_ bytes: Data, needsOnlyFirstObject: Bool = false) throws -> String {
        let url = URL.temporaryDirectory.appending(path: UUID().uuidString)
        try bytes.write(to: url)
        defer { try? FileManager.default.removeItem(at: url) }
        let path = url.path(percentEncoded: false)
        return try TextFile(path: path, needsOnlyFirstObject: needsOnlyFirstObject).text
    }

    private static func encoded(
        _ encoding: String.Encoding, mark: [UInt8] = []
    ) throws -> Data {
        Data(mark) + (try #require(text.data(using: encoding)))
    }

    @Test func aTextIsTheSameInUTF8AndInUTF16WithAMark() throws {
        let files = [
            try Self.encoded(.utf8), try Self.encoded(.utf8, mark: [0xEF, 0xBB, 0xBF]),
            try Self.encoded(.utf16LittleEndian, mark: [0xFF, 0xFE]),
            try Self.encoded(.utf16BigEndian, mark: [0xFE, 0xFF]),
        ]
        for file in files { #expect(try Self.read(file) == Self.text) }
    }

    @Test func shortFilesAreReadWhole() throws {
        for (bytes, text) in [
            ([], ""), ([0x61], "a"), ([0xEF, 0xBB, 0xBF], ""), ([0xFF, 0xFE], ""),
            ([0xFF, 0xFE, 0x61, 0], "a"),
        ] as [([UInt8], String)] {
            #expect(try Self.read(Data(bytes)) == text, "\(bytes)")
        }
    }

    @Test func charactersMayLieBetweenBlocks() throws {
        let long = String(repeating: "x😀", count: 50_000)
        let bytes = try #require(long.data(using: .utf16LittleEndian))
        // With the mark, a surrogate pair lies on each side of the end of a block.
        #expect(try Self.read(Data([0xFF, 0xFE]) + bytes) == long)
    }

    @Test func whatBeginsWithZerosIsNotText() throws {
        for bytes in [Data(count: 9), Data([0, 1, 2])] {
            let failure = #expect(throws: SystemFailure.self) { try Self.read(bytes) }
            #expect(failure?.description == "it is not text")
        }
    }

    @Test func anyOtherEncodingIsRefusedWithAdvice() throws {
        let files = [
            try #require("São Paulo".data(using: .windowsCP1252)), Data("Zürich ".utf8) + [0xE3],
            try #require("a b".data(using: .utf16LittleEndian)), try Self.encoded(.utf16BigEndian),
            Data([0xFF, 0xFE, 0x61, 0, 0x62]),
        ]
        for file in files {
            let failure = #expect(throws: SystemFailure.self) { try Self.read(file) }
            #expect(failure?.description.hasPrefix("it is not UTF-8: save the file as") == true)
        }
    }

    @Test func aTraceMayBeCutOffWithinACharacter() throws {
        let trace = Data("{}\n{\"é".utf8).dropLast()
        #expect(try Self.read(trace, needsOnlyFirstObject: true) == "{}\n{\"")
    }

    @Test func charactersOfUTF8MayLieBetweenBlocks() throws {
        for shift in 0..<4 {
            let text = String(repeating: "x", count: shift) + String(repeating: "😀é", count: 50_000)
            #expect(try Self.read(Data(text.utf8)) == text)
        }
    }

    // MARK: Compressed files

    /// The lines "São Paulo" and "Zürich", made with `gzip -9n`.
    private static let compressed = Data(
        base64Encoded: "H4sIAAAAAAACAws+vDhfISCxNCefK+rwnqLM5AwuABSFYxATAAAA")

    @Test func aCompressedFileIsReadLikeTheOriginal() throws {
        let file = try #require(Self.compressed)
        #expect(try Self.read(file) == "São Paulo\nZürich\n")
        #expect(try Self.read(file + file) == "São Paulo\nZürich\nSão Paulo\nZürich\n")
    }

    @Test func aCompressedFileThatIsCutOffOrDamagedIsAnError() throws {
        let file = try #require(Self.compressed)
        var damaged = file
        damaged[15] ^= 1
        for file in [file.dropLast(), file.prefix(12), damaged] {
            let failure = #expect(throws: SystemFailure.self) { try Self.read(file) }
            #expect(failure?.description == "it is compressed, and damaged or incomplete")
        }
    }

    @Test func aWorkbookIsAnErrorThatSaysWhatToDo() throws {
        let failure = #expect(throws: SystemFailure.self) {
            try Self.read(Data("PK\u{3}\u{4}".utf8))
        }
        #expect(failure?.description.contains("save the sheet as CSV") == true)
    }
}
