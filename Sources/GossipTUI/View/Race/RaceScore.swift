import Drawing
import Text

/// The score of a race in one line: `wins so far   grid 1   heap 16   3 ties`.
struct RaceScore {
    let names: [String]
    let outcomes: [RaceCourse.Outcome]
    /// A remark on the heats that the slower cluster won; nil for none.
    let remark: String?

    /// Returns the score in at most `columns`.
    func line(within columns: Int) -> StyledText {
        let wins = names.indices.map { side in outcomes.count { $0 == .first(side) } }
        let clusters = zip(names, wins).map { name, count in
            let isLeader = wins.count { $0 >= count } == 1
            return StyledText("\(name) \(count)", isLeader ? .tree : .title)
        }
        let tieCount = outcomes.count { $0 == .tie }
        let notes = [tieCount > 0 ? tieCount.grouped("tie") : "", remark.map { "(\($0))" } ?? ""]
        return .joining(
            [.label("wins so far")] + clusters + notes.map(StyledText.label), by: "   ",
            within: columns)
    }
}
