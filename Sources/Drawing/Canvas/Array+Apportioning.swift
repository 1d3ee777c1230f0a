extension Array<Int> {
    /// Divides `cellCount` cells in proportion to the elements, which must not be negative.
    ///
    /// This is the largest remainder method, with which a smaller element never gets more cells
    /// than a larger element. For example, `[5, 3, 1]` has the exact shares 2.22, 1.33 and 0.44 of
    /// 4 cells. Rounding down uses 3 cells, and the fourth goes to the 0.44: `[2, 1, 1]`.
    package func apportioning(_ cellCount: Int) -> [Int] {
        let total = Swift.max(1, reduce(0, +))
        let quotas = map { ($0 * cellCount).quotientAndRemainder(dividingBy: total) }

        // The cells that are left go to the elements that lost the most by rounding.
        let spareCount = cellCount - quotas.reduce(0) { $0 + $1.quotient }
        let favored = indices.sorted { quotas[$0].remainder > quotas[$1].remainder }
            .prefix(spareCount)
        return indices.map { quotas[$0].quotient + (favored.contains($0) ? 1 : 0) }
    }
}
