import ArgumentParser
import Formats

/// A size in character cells, for `--print`.
struct FrameSize: Hashable {
    let columns: Int
    let rows: Int

    /// Reads a size such as `120x40`; both numbers are in 1...1000.
    init(text: String) throws {
        let parts = text.split(separator: "x", omittingEmptySubsequences: false)
        let numbers = parts.map(Int.init(digits:))
        let validRange = 1...1_000
        guard numbers.count == 2, let columns = numbers[0], let rows = numbers[1],
            validRange.contains(columns), validRange.contains(rows)
        else {
            throw ValidationError("it must be columns x rows, each from 1 to 1000, such as 120x40")
        }
        self.columns = columns
        self.rows = rows
    }
}
