import Platform
package import SystemPackage

/// Single system calls on arrays, which may read or write only some of the bytes.
extension FileDescriptor {
    /// Reads the available bytes into `bytes`, from its start. Returns their number, which is 0 at
    /// the end of the file.
    package func read(into bytes: inout [UInt8]) throws(Errno) -> Int {
        try Self.checked(unsafe systemRead(rawValue, &bytes, bytes.count))
    }

    /// Writes the bytes from index `start` on, as many as there is room for. Returns their number.
    package func write(_ bytes: [UInt8], from start: Int) throws(Errno) -> Int {
        try Self.checked(unsafe Self.write(bytes, start..<bytes.count, to: rawValue))
    }

    /// Calls `write(2)` on a part of a buffer. An array passed as `bytes` becomes a pointer.
    private static func write(
        _ bytes: UnsafeRawPointer, _ range: Range<Int>, to descriptor: Int32
    ) -> Int {
        unsafe systemWrite(descriptor, bytes + range.lowerBound, range.count)
    }

    private static func checked(_ count: Int) throws(Errno) -> Int {
        guard count >= 0 else { throw Errno(rawValue: errno) }
        return count
    }
}

// The methods above shadow the C functions of the same names.
private let systemRead = unsafe read
private let systemWrite = unsafe write
