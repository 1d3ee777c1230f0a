import Drawing
import Engine
import Text

/// All messages as one bar that is divided by their `MessageOutcome`, with a legend.
///
/// ```
///  █████████▒▒▒▒░░░░░░░▁▁▁▁▁│▁▁▁▁▁▁▁▁▁▁▁│▁▁
///  █ 7.1 useful  ▒ 2.8 redundant
///  ░ 5.9 empty  │ 20 and 30 allowed
/// ```
///
/// The marks `│` are the limits of the challenges. The full width stands for all messages or for
/// the highest limit, whichever is more, and `▁` fills the part that the messages leave.
struct TrafficBar {
    let counts: OutcomeCounts
    /// The number by which the counts are divided, such as the number of operations; nil to show
    /// numbers of messages.
    var divisor: Int?
    /// The messages per operation to mark on the bar, ascending.
    var limits: [Double] = []

    private static let maxColumns = 60

    /// Returns the bar and its legend; empty before the first message.
    func lines(columns: Int) -> [StyledText] {
        guard counts.total > 0, columns > 0 else { return [] }
        return [bar(columns: min(Self.maxColumns, columns))]
            + StyledText.packing(legend, within: columns)
    }

    /// Returns a count in the unit of the bar.
    private func amount(_ count: Int) -> Double { Double(count) / Double(divisor ?? 1) }

    private func bar(columns: Int) -> StyledText {
        // Each mark has a column of its own, so that it cannot hide a small part.
        let cellCount = max(0, columns - limits.count)
        let fullAmount = limits.reduce(amount(counts.total), max)
        func length(of amount: Double) -> Int {
            Int((amount / fullAmount * Double(cellCount)).rounded())
        }

        let outcomes = counts.occurring
        let filledCount = length(of: amount(counts.total))
        let lengths = outcomes.map { counts[$0] }.apportioning(filledCount)
        var cells = zip(outcomes, lengths).flatMap { repeatElement($0.symbol, count: $1) }
        cells += repeatElement(.faint("▁"), count: cellCount - cells.count)

        // Marks are inserted from the right, so that none shifts the position of the next.
        for limit in limits.reversed() { cells.insert(Self.mark, at: length(of: limit)) }
        return cells.reduce(.empty, +)
    }

    private static let mark = StyledText.metric("│")

    /// The entries of the limits, and of the outcomes whose amounts do not round to zero.
    private var legend: [StyledText] {
        let zero = number(0)
        let shownOutcomes = counts.occurring.filter { number(counts[$0]) != zero }
        var entries = shownOutcomes.map {
            $0.symbol + .metric(" \(number(counts[$0]))") + .label(" \($0.rawValue)")
        }
        if !limits.isEmpty {
            let numbers = limits.map(\.withNoDecimals).joined(separator: " and ")
            entries.append(Self.mark + .label(" \(numbers) allowed"))
        }
        return entries
    }

    /// Returns a count as the legend shows it: `1,204` messages, or `7.1` after the division.
    private func number(_ count: Int) -> String {
        divisor == nil ? count.grouped : amount(count).withOneDecimal
    }
}

extension MessageOutcome {
    /// One cell of the bar. The outcomes differ in their glyphs, and so need no colour.
    fileprivate var symbol: StyledText {
        switch self {
        case .useful: .sign("█", .bar)
        case .redundant: .sign("▒", .lagging)
        case .empty: .sign("░", .label)
        case .control: .sign("▓", .label)
        // Undelivered messages include those still in flight, so they get no alarming style.
        case .undelivered: .sign("·", .label)
        }
    }
}
