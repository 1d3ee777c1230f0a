import Foundation

/// The Python that tests of protocol files need.
public enum Python {
    /// True if `PATH` has a Python that is recent enough. This does not ask the code under test, so
    /// that a fault in it cannot switch its tests off.
    public static let isInstalled: Bool = {
        let process = Process()
        process.executableURL = URL(filePath: "/usr/bin/env")
        process.arguments = ["python3", "-c", "import sys; sys.exit(sys.version_info < (3, 9))"]
        process.standardError = FileHandle.nullDevice
        guard (try? process.run()) != nil else { return false }
        process.waitUntilExit()
        return process.terminationStatus == 0
    }()

    /// The folder of the manual's protocol files, with a slash at its end.
    public static let examples =
        URL(filePath: #filePath).deletingLastPathComponent().deletingLastPathComponent()
        .deletingLastPathComponent().path(percentEncoded: false) + "docs/examples/protocols/"
}
