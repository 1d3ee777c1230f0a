import Foundation
import Testing

extension Trait where Self == ConditionTrait {
    /// Skips a test of protocol files on a machine that cannot run them.
    static var needsPython: Self {
        .enabled(if: hasPython, "protocol files need Python 3.9 or newer")
    }
}

/// True if `PATH` has a Python that is recent enough. This does not ask the code under test, so
/// that a fault in it cannot switch its tests off.
private let hasPython: Bool = {
    let process = Process()
    process.executableURL = URL(filePath: "/usr/bin/env")
    process.arguments = ["python3", "-c", "import sys; sys.exit(sys.version_info < (3, 9))"]
    process.standardError = FileHandle.nullDevice
    guard (try? process.run()) != nil else { return false }
    process.waitUntilExit()
    return process.terminationStatus == 0
}()
