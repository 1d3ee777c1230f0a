/// A value for each cell of a picture. Cells outside the picture always have the initial value,
/// and writing to them does nothing, so callers need not check their bounds.
struct CellMap<Value> {
    private let columns: Int
    private let rows: Int
    private let initial: Value
    /// The values, row by row.
    private var values: [Value]

    init(_ initial: Value, columns: Int, rows: Int) {
        self.initial = initial
        self.columns = columns
        self.rows = rows
        values = Array(repeating: initial, count: columns * rows)
    }

    subscript(column: Int, row: Int) -> Value {
        get { isInBounds(column, row) ? values[row * columns + column] : initial }
        set { if isInBounds(column, row) { values[row * columns + column] = newValue } }
    }

    subscript(point: Point) -> Value {
        get { self[point.column, point.row] }
        set { self[point.column, point.row] = newValue }
    }

    mutating func fill(_ area: Rect, with value: Value) {
        for row in area.rowRange {
            for column in area.columnRange { self[column, row] = value }
        }
    }

    private func isInBounds(_ column: Int, _ row: Int) -> Bool {
        column >= 0 && column < columns && row >= 0 && row < rows
    }
}

extension CellMap: Sendable where Value: Sendable {}
