import Engine
import Text

/// The values that a node got from its clients, kept in a file so that they survive a crash.
/// `ValueFileFormat` shows the file.
///
/// Call `open` first, then `insert` for each value, and `synchronize` before the node sends or
/// acknowledges the value.
///
/// In some protocols (those with version vectors), a node gives each of its values a sequence
/// number, and peers ask for the numbers that they lack. The file does not hold these numbers. So
/// after a restart the store computes new numbers, which must come out the same after each restart:
///
/// - The values that were added between two restarts form a segment of the file.
/// - The hash of a segment gives the number of its first value, and the others count up from there.
///
/// If someone deletes a line, the hash changes, and the whole segment gets numbers that are new to
/// the peers. With line numbers instead, a number that the peers already have would stand for
/// another value, and they would never ask for that value.
struct ValueStore: Sendable {
    /// The lowest sequence number that the store computes. The protocol numbers a newly broadcast
    /// value by the clock in microseconds, which stays far below this.
    private static let lowestSequenceNumber = 1 << 52
    /// The number of bits of a segment's hash that are added to `lowestSequenceNumber`. The sum
    /// stays below 2^53, so that even a JSON reader that uses `Double` reads it exactly.
    private static let hashBitCount = 51

    private var storage: any ServiceStorage
    private let needsSequenceNumbers: Bool
    /// `sequenceNumbers[i]` is the sequence number of the value with ID i. Only the values that
    /// `open` has read are listed, and only if `needsSequenceNumbers` is true.
    private var sequenceNumbers: [Int] = []
    /// The path of the file, for error messages; empty before `open`.
    private var path = ""
    private(set) var values = ValueSet()
    /// The bytes that the file needs before the next value: its first line, or line breaks.
    private var missingBytes: [UInt8] = []
    private var needsSync = false

    /// An error whose description names the file.
    struct Failure: Error, CustomStringConvertible {
        let description: String
    }

    init(_ storage: any ServiceStorage, needsSequenceNumbers: Bool) {
        self.storage = storage
        self.needsSequenceNumbers = needsSequenceNumbers
    }

    /// Returns the sequence number of a value from before the restart; nil for any other value.
    func sequenceNumber(of value: ValueID) -> Int? {
        value.index < sequenceNumbers.count ? sequenceNumbers[value.index] : nil
    }

    /// Reads the values that `node` stored before a restart. Returns a warning if the last line was
    /// incomplete, and has been removed.
    ///
    /// `interner` assigns the IDs of values. It must be empty, so that the stored values get the
    /// IDs 0, 1, 2 …, by which `sequenceNumbers` is indexed.
    mutating func open(
        for node: String, _ interner: inout MessageInterner
    ) throws(Failure) -> String? {
        path = storage.path(of: node)
        do {
            return try recover(from: storage.open(node), &interner)
        } catch ValueFileFormat.Corruption.otherFormat {
            throw Failure(
                description:
                    "'\(path)' does not begin with '\(ValueFileFormat.header)': if that "
                    + "line was damaged, write it again; otherwise move the file away, or let the "
                    + "node use another folder")
        } catch ValueFileFormat.Corruption.damaged(let line) {
            throw Failure(
                description: "'\(path)' is damaged in line \(line): restore a backup, or "
                    + "delete the line to start without that value")
        } catch {
            throw Failure(description: "'\(path)' cannot be used: \(error)")
        }
    }

    /// Loads the values in `file`, and prepares for appending to it. Returns the warning of `open`.
    private mutating func recover(
        from file: [UInt8], _ interner: inout MessageInterner
    ) throws -> String? {
        let contents = try ValueFileFormat.read(file)
        let tornWrite = file[contents.validLength...]
        if !tornWrite.isEmpty { try storage.truncate(to: contents.validLength) }

        for segment in contents.segments { load(segment, &interner) }

        missingBytes = contents.missingBytes
        // If new values joined the last segment, its hash and so its sequence numbers would be
        // different after the next restart. A blank line makes them begin a new segment.
        let lastSegment = contents.segments.last ?? []
        if needsSequenceNumbers, !lastSegment.isEmpty {
            missingBytes.append(ValueFileFormat.lineBreak)
        }

        // The previous process may have been killed between writing and syncing, so a file that is
        // not empty is synced again.
        needsSync = contents.validLength > 0
        return tornWrite.isEmpty ? nil : warning(on: tornWrite)
    }

    private mutating func load(_ segment: [JSONValue], _ interner: inout MessageInterner) {
        // A value that is in the file twice counts only the first time.
        var added: [ValueID] = []
        for json in segment {
            let value: ValueID = interner.number(of: json)
            let isNew = values.insert(value)
            if isNew { added.append(value) }
        }
        guard needsSequenceNumbers else { return }

        var text: [UInt8] = []
        interner.write(added, into: &text)
        let shortHash = text.stableHash() >> (UInt64.bitWidth - Self.hashBitCount)
        let first = Self.lowestSequenceNumber + Int(shortHash)
        sequenceNumbers += first..<(first + added.count)
    }

    private func warning(on tornWrite: ArraySlice<UInt8>) -> String {
        let text = JSONValue.string(String(decoding: tornWrite, as: UTF8.self)).summary
        return
            "'\(path)' ended within a line, and \(text) was removed: no client was told that this "
            + "value is stored, unless the file is an incomplete copy"
    }

    /// Appends a value to the file, unless the file has it already.
    ///
    /// If it throws, nothing has changed. The value must not be sent or acknowledged before
    /// `synchronize`.
    mutating func insert(
        _ value: ValueID, _ interner: MessageInterner
    ) throws(Failure) {
        if values.contains(value) { return }

        var text: [UInt8] = []
        interner.write(value, into: &text)
        var lines = missingBytes
        ValueFileFormat.append(text, to: &lines)
        do {
            try storage.append(lines)
        } catch {
            throw Failure(description: "'\(path)' cannot be written: \(error)")
        }

        _ = values.insert(value)
        missingBytes = []
        needsSync = true
    }

    /// Syncs the values to disk, so that they survive a power failure.
    mutating func synchronize() throws(Failure) {
        guard needsSync else { return }
        do {
            try storage.synchronize()
        } catch {
            throw Failure(description: "'\(path)' may not be on the disk: \(error)")
        }
        needsSync = false
    }
}
