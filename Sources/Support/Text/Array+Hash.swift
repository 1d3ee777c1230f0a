extension Array where Element == UInt8 {
    /// Returns the FNV-1a hash of the bytes, which continues the hash `start`. It is the same in
    /// every process, and not cryptographic.
    package func stableHash(after start: UInt64 = 0xCBF2_9CE4_8422_2325) -> UInt64 {
        reduce(start) { ($0 ^ UInt64($1)) &* 0x100_0000_01B3 }
    }
}
