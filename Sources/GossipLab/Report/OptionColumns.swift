import Engine
import Formats

/// The values of the options in many scenarios. Only the options that differ take memory.
///
/// It is a table with a row for each scenario and a column for each option. Here, three scenarios
/// have the same node count:
///
///     optionNames   node-count   topology   latency
///     columns       (empty)      grid       50
///                                grid       100
///                                heap       50
struct OptionColumns {
    private(set) var optionNames: [String] = []
    /// `columns[i]` has the value of option i in each scenario; it is empty if they are all equal.
    private(set) var columns: [[SettingValue]] = []

    /// All `rows` must have the same options in the same order.
    init(_ rows: some Sequence<[Scenario.NamedValue]>) {
        var firstValues: [SettingValue] = []
        for (rowIndex, row) in rows.enumerated() {
            if rowIndex == 0 {
                optionNames = row.map(\.name)
                firstValues = row.map(\.value)
                columns = row.map { _ in [] }
            }

            for (index, option) in row.enumerated() {
                if columns[index].isEmpty {
                    if option.value == firstValues[index] { continue }
                    // This is the column's first difference, so fill in the rows above it.
                    columns[index] = Array(repeating: firstValues[index], count: rowIndex)
                }
                columns[index].append(option.value)
            }
        }
    }

    var differingIndices: [Int] { columns.indices.filter { !columns[$0].isEmpty } }

    /// Returns the number of different rows, looking only at the options at `indices`. In the table
    /// above, that is 1 for `node-count`, 2 for `topology`, and 3 for `topology` with `latency`.
    func distinctRowCount(of indices: [Int]) -> Int {
        let differingColumns = indices.map { columns[$0] }.filter { !$0.isEmpty }
        guard let rowIndices = differingColumns.first?.indices else { return 1 }

        let rows = rowIndices.lazy.map { rowIndex in differingColumns.map { $0[rowIndex] } }
        return Set(rows).count
    }
}
