import Files
import Foundation
import Testing

@testable import GossipTUI

struct ConfigurationFileTests {
    @Test(arguments: [
        (["XDG_CONFIG_HOME": "/x", "HOME": "/home/a"], "/x/gossip-tui/config.toml"),
        (["HOME": "/home/a"], "/home/a/.config/gossip-tui/config.toml"),
        (["XDG_CONFIG_HOME": "", "HOME": "/home/a"], "/home/a/.config/gossip-tui/config.toml"),
        // The XDG specification says to ignore relative paths.
        (["XDG_CONFIG_HOME": "x", "HOME": "/home/a"], "/home/a/.config/gossip-tui/config.toml"),
        (["HOME": ""], nil),
        ([:], nil),
    ])
    func `The usual file is where the environment says`(
        environment: [String: String], path: String?
    ) {
        #expect(Configuration.defaultPath { environment[$0] } == path)
    }

    @Test(arguments: [
        (["XDG_STATE_HOME": "/x", "HOME": "/home/a"], "/x/gossip-tui"),
        (["XDG_STATE_HOME": "x", "HOME": "/home/a"], "/home/a/.local/state/gossip-tui"),
        (["XDG_STATE_HOME": "x"], nil),
    ])
    func `Sessions are kept where the environment says`(
        environment: [String: String], path: String?
    ) {
        #expect(UserFolder.state.path { environment[$0] } == path)
    }

    /// Calls `body` with a temporary folder.
    private func withFolder(_ body: (URL) throws -> Void) throws {
        let folder = FileManager.default.temporaryDirectory
            .appending(path: "gossip-tui-\(UUID().uuidString)")
        try FileManager.default.createDirectory(
            at: folder.appending(path: "gossip-tui"), withIntermediateDirectories: true)
        defer { try? FileManager.default.removeItem(at: folder) }
        try body(folder)
    }

    private func usual(in folder: URL) throws -> Configuration {
        let path = Configuration.defaultPath { name in
            name == "XDG_CONFIG_HOME" ? folder.path(percentEncoded: false) : nil
        }
        return try Configuration(path: #require(path), mayBeMissing: true)
    }

    @Test func `The usual file is read if it is there`() throws {
        try withFolder { folder in
            #expect(try usual(in: folder) == Configuration())
            let file = folder.appending(path: "gossip-tui/config.toml")
            try "fps = 7".write(to: file, atomically: false, encoding: .utf8)
            #expect(try usual(in: folder).framesPerSecond == 7)
            #expect(try Configuration(path: file.path(percentEncoded: false)).framesPerSecond == 7)
            #expect(try usual(in: file) == Configuration())
        }
    }

    @Test func `A file that is asked for must be there, and be one`() throws {
        try withFolder { folder in
            let missing = folder.appending(path: "none.toml").path(percentEncoded: false)
            for (path, shown, reason) in [
                (missing, missing, "No such file or directory"),
                ("/", "/", "Is a directory"), ("", "''", "No such file or directory"),
            ] {
                let error = #expect(throws: ConfigurationError.self) {
                    try Configuration(path: path)
                }
                #expect(error?.description == "\(shown): it cannot be read: \(reason)")
            }
            let file = folder.appending(path: "gossip-tui/config.toml")
            try FileManager.default.createDirectory(at: file, withIntermediateDirectories: false)
            #expect(throws: ConfigurationError.self) { try usual(in: folder) }
        }
    }
}
