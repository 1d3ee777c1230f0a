/// A hash that, unlike `hashValue`, is the same in every process.
extension Array where Element == UInt8 {
    /// Returns the 64-bit FNV-1a hash of the bytes, which is not cryptographic.
    ///
    /// To continue a hash, pass it as `start`. The default is FNV's offset basis.
    package func stableHash(after start: UInt64 = 0xCBF2_9CE4_8422_2325) -> UInt64 {
        let fnvPrime: UInt64 = 0x100_0000_01B3
        return reduce(start) { hash, byte in (hash ^ UInt64(byte)) &* fnvPrime }
    }
}
