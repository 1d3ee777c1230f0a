import Foundation
import SystemPackage

/// A two-way connection between a test and the standard streams of a program.
struct Channel {
    let testEnd: FileDescriptor
    let programEnd: FileDescriptor

    /// True if the system has pseudo-terminals. A chroot without `/dev/pts` has none.
    static var hasTerminals: Bool {
        (try? FileDescriptor.open(FilePath("/dev/ptmx"), .readWrite).close()) != nil
    }

    /// Opens a pseudo-terminal of 80 columns and 24 rows.
    static func terminal() throws(Errno) -> Channel {
        var controller: Int32 = -1
        var terminal: Int32 = -1
        var size = winsize(ws_row: 24, ws_col: 80, ws_xpixel: 0, ws_ypixel: 0)
        guard unsafe openpty(&controller, &terminal, nil, nil, &size) == 0 else {
            throw Errno(rawValue: errno)
        }
        return Channel(testEnd: controller, programEnd: terminal)
    }

    /// Opens a pair of sockets.
    static func sockets() throws(Errno) -> Channel {
        #if canImport(Glibc)
            let type = Int32(SOCK_STREAM.rawValue)
        #else
            let type = SOCK_STREAM
        #endif
        var ends: [Int32] = [-1, -1]
        guard unsafe socketpair(AF_UNIX, type, 0, &ends) == 0 else { throw Errno(rawValue: errno) }
        return Channel(testEnd: ends[0], programEnd: ends[1])
    }

    private init(testEnd: Int32, programEnd: Int32) {
        // A child of another test must not hold the channel open.
        for end in [testEnd, programEnd] { _ = fcntl(end, F_SETFD, FD_CLOEXEC) }
        self.testEnd = FileDescriptor(rawValue: testEnd)
        self.programEnd = FileDescriptor(rawValue: programEnd)
    }

    /// Ends the input of a program on sockets.
    func endInput() {
        shutdown(testEnd.rawValue, Int32(SHUT_WR))
    }
}
