import Foundation
import Testing

@testable import GossipTUI

/// The guide's section on the configuration file.
enum ConfigurationExample {
    /// Returns the example file.
    static func text() throws -> String {
        String(try #require(page().firstMatch(of: /```toml\n(.*?)```/.dotMatchesNewlines())).1)
    }

    /// Returns the names of all actions listed there.
    static func actions() throws -> [String] {
        let list = try #require(
            page().firstMatch(of: /<!-- actions -->(.*?)<!-- \/actions -->/.dotMatchesNewlines()))
        return list.1.matches(of: /`([a-z-]+)`/).map { String($0.1) }
    }

    /// Returns the rows of its table of keys: the keys as a person reads them, and their effect.
    static func keys() throws -> [String] {
        let table = try #require(
            page().firstMatch(of: /<!-- keys -->(.*?)<!-- \/keys -->/.dotMatchesNewlines()))
        return table.1.matches(of: /\| `([^`]*)` \| ([^|]*) \|/).map { "\($0.1): \($0.2)" }
    }

    private static func page() throws -> String {
        let guide = URL(filePath: #filePath).appending(path: "../../../../docs/guides/watch.md")
        return try String(contentsOf: guide.standardized, encoding: .utf8)
    }
}

/// Returns the configuration in a file with this text.
func configuration(_ text: String) throws -> Configuration {
    try Configuration(ConfigurationLine.lines(of: text, file: "config.toml"))
}

/// Returns the error for a file with this text; nil if there is none.
func complaint(about text: String) -> String? {
    do {
        _ = try configuration(text)
        return nil
    } catch {
        return "\(error)"
    }
}
