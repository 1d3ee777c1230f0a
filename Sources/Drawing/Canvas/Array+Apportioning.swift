extension Array<Int> {
    /// Divides `cellCount` cells in proportion to the elements, which must not be negative.
    ///
    /// With the largest remainder method, a short part never takes the cell of a longer part.
    package func apportioning(_ cellCount: Int) -> [Int] {
        let total = Swift.max(1, reduce(0, +))
        let quotas = map { ($0 * cellCount).quotientAndRemainder(dividingBy: total) }
        let spareCount = cellCount - quotas.reduce(0) { $0 + $1.quotient }
        let favored = indices.sorted { quotas[$0].remainder > quotas[$1].remainder }
            .prefix(spareCount)
        return indices.map { quotas[$0].quotient + (favored.contains($0) ? 1 : 0) }
    }
}
