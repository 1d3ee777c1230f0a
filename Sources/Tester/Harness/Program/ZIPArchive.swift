/// Writes a ZIP archive with one uncompressed file, from which Python can import a module.
///
/// The archive has three parts: the file below its header, the central directory that lists the
/// file, and an end record that locates the directory. All numbers are little-endian.
enum ZIPArchive {
    /// Version 1.0 of the format.
    private static var version: Int { 10 }

    static func bytes(of content: [UInt8], named name: [UInt8]) -> [UInt8] {
        let sharedFields = sharedFields(of: content, named: name)

        let file = [
            fourBytes(0x0403_4B50),  // The signature of a file's header.
            sharedFields, name, content,
        ].flatMap(\.self)

        let directory = [
            fourBytes(0x0201_4B50),  // The signature of an entry in the directory.
            twoBytes(version),  // The version that wrote the file.
            sharedFields,
            zeros(10),  // No comment, disk 0, and no attributes.
            fourBytes(0),  // The offset of the file.
            name,
        ].flatMap(\.self)

        let end = [
            fourBytes(0x0605_4B50),  // The signature of the end record.
            zeros(4),  // The record and the directory are on disk 0.
            twoBytes(1),  // The number of files on this disk.
            twoBytes(1),  // The number of all files.
            fourBytes(directory.count),
            fourBytes(file.count),  // The offset of the directory.
            twoBytes(0),  // No comment.
        ].flatMap(\.self)

        return file + directory + end
    }

    private static func sharedFields(of content: [UInt8], named name: [UInt8]) -> [UInt8] {
        [
            twoBytes(version),  // The version that is needed to read the file.
            zeros(6),  // No flags, no compression, and midnight.
            twoBytes(0x21),  // 1 January 1980, as an MS-DOS date.
            fourBytes(Int(crc32(of: content))),
            fourBytes(content.count),  // The compressed size.
            fourBytes(content.count),  // The original size.
            twoBytes(name.count),
            twoBytes(0),  // No extra field.
        ].flatMap(\.self)
    }

    /// Returns the standard CRC-32 checksum, computed bit by bit.
    private static func crc32(of bytes: [UInt8]) -> UInt32 {
        let polynomial: UInt32 = 0xEDB8_8320
        var checksum = UInt32.max
        for byte in bytes {
            checksum ^= UInt32(byte)
            for _ in 0..<8 { checksum = (checksum >> 1) ^ ((checksum & 1) * polynomial) }
        }
        return ~checksum
    }

    private static func twoBytes(_ value: Int) -> [UInt8] {
        [UInt8(truncatingIfNeeded: value), UInt8(truncatingIfNeeded: value >> 8)]
    }

    private static func fourBytes(_ value: Int) -> [UInt8] {
        twoBytes(value) + twoBytes(value >> 16)
    }

    private static func zeros(_ count: Int) -> [UInt8] { Array(repeating: 0, count: count) }
}
