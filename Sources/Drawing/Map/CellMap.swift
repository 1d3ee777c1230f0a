/// A value for each cell of a picture. Cells outside the picture always have the initial value.
struct CellMap<Value> {
    private let columns: Int
    private let rows: Int
    private let initial: Value
    private var values: [Value]

    init(_ initial: Value, columns: Int, rows: Int) {
        (self.initial, self.columns, self.rows) = (initial, columns, rows)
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
