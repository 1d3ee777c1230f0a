import Engine
import Formats

/// The values of the options in many scenarios. Only the options that differ take memory.
struct OptionColumns {
    /// The names of all options.
    private(set) var optionNames: [String] = []
    /// `columns[i]` has the value of option i in each scenario; it is empty if they are all equal.
    private(set) var columns: [[SettingValue]] = []

    /// Creates the columns from `rows`, which all have the same options in the same order.
    init(_ rows: some Sequence<[Scenario.NamedValue]>) {
        var first: [SettingValue] = []
        for (count, row) in rows.enumerated() {
            if count == 0 {
                optionNames = row.map(\.name)
                first = row.map(\.value)
                columns = row.map { _ in [] }
            }
            for (index, option) in row.enumerated() {
                if columns[index].isEmpty {
                    if option.value == first[index] { continue }
                    columns[index] = Array(repeating: first[index], count: count)
                }
                columns[index].append(option.value)
            }
        }
    }

    /// The indices of the options that differ.
    var differingIndices: [Int] { columns.indices.filter { !columns[$0].isEmpty } }

    /// Returns the number of different rows if they have only the options at `indices`.
    func distinctCount(of indices: [Int]) -> Int {
        let chosen = indices.map { columns[$0] }.filter { !$0.isEmpty }
        guard let rows = chosen.first?.indices else { return 1 }
        return Set(rows.lazy.map { row in chosen.map { $0[row] } }).count
    }
}
