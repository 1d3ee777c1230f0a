extension Array {
    /// An estimate of the bytes in the array's heap buffer: its capacity, and a fixed overhead of
    /// 48 bytes. Storage that the elements refer to does not count.
    var bufferBytes: Int { capacity == 0 ? 0 : 48 + capacity * MemoryLayout<Element>.stride }
}
