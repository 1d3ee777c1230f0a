import Engine
import Text

/// The values that a durable node got from its clients, in memory and in a file, so that they
/// survive a crash. `ValueFileFormat` shows the file.
///
/// Call `open` first, then `insert` for each value, and `synchronize` before any line that mentions
/// the value is written.
///
/// Protocols with version vectors need sequence numbers for these values that stay the same across
/// restarts. The file has none, so they are computed. The values between two restarts form a
/// segment of the file, and their numbers count up from the segment's hash. Line numbers would not
/// do: after an edit, a number that the peers know would stand for another value, and they would
/// never ask for that value.
struct ValueStore: Sendable {
    private var storage: any ServiceStorage
    /// True if the node's protocol needs sequence numbers.
    private let numbersValues: Bool
    /// The sequence numbers of the values from before the restart, indexed by value.
    private var sequenceNumbers: [Int] = []
    /// The path of the file, for error messages; empty before `open`.
    private var path = ""
    /// The values that are in the file.
    private(set) var values = ValueSet()
    /// The bytes that the file needs before the next value: its first line, or line breaks.
    private var missingBytes: [UInt8] = []
    /// True if a value has not been synced to disk yet.
    private var needsSync = false

    /// An error whose description names the file.
    struct Failure: Error, CustomStringConvertible {
        let description: String
    }

    init(_ storage: any ServiceStorage, numbersValues: Bool) {
        self.storage = storage
        self.numbersValues = numbersValues
    }

    /// Returns the sequence number of a value from before the restart; nil for any other value.
    func sequenceNumber(of value: ValueID) -> Int? {
        value.index < sequenceNumbers.count ? sequenceNumbers[value.index] : nil
    }

    /// Reads the values that `node` stored before a restart. Returns a warning if the last line was
    /// incomplete, and has been removed.
    ///
    /// `interner` must be empty, so that the stored values get the IDs 0, 1, 2 …, by which
    /// `sequenceNumbers` is indexed.
    mutating func open(
        for node: String, _ interner: inout MessageInterner
    ) throws(Failure) -> String? {
        path = storage.path(of: node)
        do {
            let file = try storage.open(node)
            let contents = try ValueFileFormat.read(file)
            let tornWrite = file[contents.validLength...]
            if !tornWrite.isEmpty { try storage.truncate(to: contents.validLength) }

            for segment in contents.segments { load(segment, &interner) }

            missingBytes = contents.missingBytes
            // A blank line ends the last segment, because new values must not change its hash.
            if numbersValues, contents.segments.last?.isEmpty == false {
                missingBytes.append(ValueFileFormat.lineBreak)
            }

            // A killed process may have written the values without syncing them.
            needsSync = contents.validLength > 0
            return tornWrite.isEmpty ? nil : warning(on: tornWrite)
        } catch ValueFileFormat.Corruption.otherFormat {
            throw Failure(
                description:
                    "'\(path)' does not begin with '\(ValueFileFormat.firstLine)': if that "
                    + "line was damaged, write it again; otherwise move the file away, or let the "
                    + "node use another folder")
        } catch ValueFileFormat.Corruption.wrong(let line) {
            throw Failure(
                description: "'\(path)' is damaged in line \(line): restore a backup, or "
                    + "delete the line to start without that value")
        } catch {
            throw Failure(description: "'\(path)' cannot be used: \(error)")
        }
    }

    /// Adds the values of a segment, and numbers them.
    private mutating func load(_ segment: [JSONValue], _ interner: inout MessageInterner) {
        // A value that is in the file twice keeps its first number.
        let added = segment.map { interner.number(of: $0) }.filter { values.insert($0) }
        guard numbersValues else { return }

        var text: [UInt8] = []
        interner.write(added, into: &text)
        // The numbers are above those that the clock gives to new values, and below 2^53, up to
        // which any JSON reader is exact. The shift leaves 51 bits of the hash.
        let first = (1 << 52) + Int(text.stableHash() >> 13)
        sequenceNumbers += first..<(first + added.count)
    }

    /// Returns the warning that an incomplete last line has been removed.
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
