import ArgumentParser
import Engine
import Text

/// Reads a cell of a graph's file as a latency. The unit is the cell's own, or else the column's
/// (see `GraphFileUnits`), or else milliseconds. A length stands for the time that light takes
/// through that much fibre.
///
///     heading     cell    latency
///     weight      80us    80 microseconds
///     delay_us    80      80 microseconds
///     weight      80      80 milliseconds
///     lengthKm    2000    10 milliseconds
extension LinkLatencyReader {
    /// Parses a cell such as `12,5`, `80us` or `2000 km` in a column with `scale`; nil if the
    /// cell is no latency.
    static func number(in cell: Substring, scale: Double) -> LatencyNumber? {
        guard let number = CellNumber(cell) else { return nil }
        // `1,200` can mean 1.2 or 1200. `LatencyNumber` keeps both readings, and calls the closure
        // with the text of each.
        return try? LatencyNumber(number) { try latency(in: $0, scale: scale) }
    }

    /// Parses a number that has a decimal point and no separators, such as `12.5` or `80us`.
    private static func latency(in text: String, scale: Double) throws -> TimeSpan {
        let unit = text[...].trailingLetters
        guard let count = Double(String(text.dropLast(unit.count)).trimmed),
            let microsecondsPerUnit = unit.isEmpty ? scale : LatencyUnit.microseconds(per: unit)
        else { throw ValidationError("it is no latency") }

        let total = count * microsecondsPerUnit
        guard (0...Double(maximumLatency.microseconds)).contains(total) else {
            throw ValidationError("it is out of range")
        }
        return .microseconds(Int64(total.rounded()))
    }

    /// Returns the scale of `column`; nil if the file names no unit for it.
    static func scale(of column: GraphMetadata.LinkAttribute) -> Double? {
        LatencyUnit.microseconds(perUnitInHeading: column.name)
            ?? column.unit.flatMap { LatencyUnit.microseconds(per: $0[...]) }
    }
}
