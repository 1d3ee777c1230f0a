/// The numbers of missing and late samples in the heading of a histogram.
struct HeadingCounts {
    let missing: Int
    let late: Int

    init(_ heading: String) {
        let text = heading.replacing(/(\d),(\d)/) { "\($0.1)\($0.2)" }
        func number(_ pattern: Regex<(Substring, Substring)>) -> Int? {
            text.firstMatch(of: pattern).flatMap { Int($0.1) }
        }
        missing = number(/(\d+) (?:[a-z]+ )?missing(?! at)/) ?? number(/missing at (\d+)/) ?? 0
        late = number(/(\d+) (?:[a-z]+ )?late/) ?? 0
    }
}
