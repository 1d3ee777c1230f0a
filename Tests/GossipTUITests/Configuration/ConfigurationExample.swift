import Foundation
import Testing

@testable import GossipTUI

/// The manual's page on the configuration file.
enum ConfigurationExample {
    /// Returns the example file.
    static func text() throws -> String {
        let text = try page("configuration")
        // Swift 6.2 crashes on backticks between bare slashes.
        let block = #/```toml\n(.*?)```/#.dotMatchesNewlines()
        return String(try #require(text.firstMatch(of: block)).1)
    }

    private static func page(_ name: String) throws -> String {
        let file = URL(filePath: #filePath).appending(path: "../../../../docs/reference/\(name).md")
        return try String(contentsOf: file.standardized, encoding: .utf8)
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
