import ArgumentParser

extension UInt64 {
    /// Returns `count` consecutive seeds, starting with this seed: `--seed 7 --runs 3` gives the
    /// seeds 7, 8 and 9.
    ///
    /// Throws a `ValidationError` if the last seed would overflow.
    func consecutiveSeeds(_ count: Int) throws -> [UInt64] {
        let highestStart = UInt64.max - UInt64(count - 1)
        guard self <= highestStart else {
            throw ValidationError(
                "'--runs \(count)' goes beyond the highest seed: '--seed' is at most "
                    + "\(highestStart).")
        }
        return (0..<UInt64(count)).map { self + $0 }
    }
}
