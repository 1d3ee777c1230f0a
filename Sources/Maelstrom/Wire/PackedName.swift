/// A string of at most 15 bytes packed into an integer, for fast comparison. `FastPathReader` reads
/// keys such as `msg_id` and request types such as `broadcast` in this form.
struct PackedName: Equatable {
    /// The 16 bytes of `packed`, less one for the sentinel.
    static let maxLength = 15

    /// A sentinel 1, followed by the bytes with the last in the lowest bits: `id` is 0x01_69_64.
    /// Without the sentinel, zero bytes at the start of a string would make no difference.
    private var packed: UInt128 = 1

    init() {}

    init(_ text: String) {
        for byte in text.utf8 { append(byte) }
    }

    /// Appends a byte. Beyond `maxLength` bytes, the oldest bits are shifted out and lost.
    mutating func append(_ byte: UInt8) { packed = (packed << 8) | UInt128(byte) }
}
