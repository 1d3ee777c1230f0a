import ArgumentParser
import Engine
import Formats
import Foundation
import TestSupport
import Testing

/// A file that a released version has written, or a copy of it.
///
/// Names begin with the version.
enum StoredFile {
    /// An engine that no version has.
    static let otherEngine = EngineVersion(1_000)

    /// Returns the path of the file called `name`.
    static func path(_ name: String) throws -> String {
        let folder = try #require(Bundle.module.resourceURL)
        return folder.appending(path: "Stored/\(name)").path(percentEncoded: false)
    }

    /// Returns the text of the file called `name`.
    static func text(_ name: String) throws -> String {
        try String(contentsOfFile: path(name), encoding: .utf8)
    }

    /// Calls `body` with the path of a copy whose runs are said to be from another engine.
    static func withOtherEngine<Result>(
        _ name: String, _ body: (_ path: String) throws -> Result
    ) throws -> Result {
        try withFile(namingOtherEngine(in: text(name)), body)
    }

    /// Returns the text of a file with the number of another engine.
    static func namingOtherEngine(in text: String) -> String {
        text.replacing(/("engine": ?)2,/) { "\($0.output.1)1000," }
            .replacing("\"version\":\"0.4.0\",", with: "\"version\":\"0.4.0\",\"engine\":1000,")
            .replacing(
                "\"version\": \"0.4.0\",", with: "\"version\": \"0.4.0\",\n  \"engine\": 1000,")
    }

    /// Calls `body` with the path of a file that contains `text`.
    static func withFile<Result>(
        _ text: String, _ body: (_ path: String) throws -> Result
    ) throws -> Result {
        let file = try TemporaryFile(text, ending: ".ndjson")
        defer { file.remove() }
        return try body(file.path)
    }

    /// Returns the session that the file at `path` describes.
    static func session(at path: String) throws -> Session {
        let options = try SessionOptions.parse(["--scenario", path])
        return try #require(try options.session(with: .parse([])))
    }
}
