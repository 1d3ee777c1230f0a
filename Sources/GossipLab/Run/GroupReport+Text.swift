import Engine
import Formats
import Text

extension GroupReport {
    /// The maximum number of groups listed. If there are more, only the slowest are shown.
    private static let maxLines = 6
    /// The maximum number of groups for which the traffic matrix fits into 80 columns.
    private static let maxColumns = 4

    /// The results in lines of at most 80 columns:
    ///
    /// ```
    /// groups       ms until all its nodes had a value; groups share the nodes evenly
    ///              nodes  median     p99     max  missing when a fault ended
    /// eu               9     121     160     181  45 values, all there 120 ms later
    /// asia             8     160     191     202  450 values, all there 180 ms later
    /// traffic      bytes (messages) from each row's group to each column's group
    ///              eu              asia
    /// eu           399 kB (5936)   42 kB (640)
    /// asia         41 kB (633)     350 kB (5330)
    /// ```
    var lines: [String] {
        latencyLines + (groups.count > Self.maxColumns ? heaviestLines : trafficLines)
    }

    /// The width of the first column, with its gap.
    private var titleWidth: Int { 1 + max(12, titles.map(\.displayWidth).max() ?? 0) }

    /// The group names, truncated to fit a column. Long names with a common prefix keep their
    /// endings.
    private var titles: [String] {
        let names = groups.map(\.name)
        let starts = names.map { $0.displayWidth > 15 ? $0.prefix(14) + "…" : $0 }
        let counts = Dictionary(starts.map { ($0, 1) }, uniquingKeysWith: +)
        return zip(names, starts).map { name, start in
            counts[start] == 1 ? start : name.prefix(5) + "…" + name.suffix(9)
        }
    }

    // MARK: Latencies

    private var latencyLines: [String] {
        let slowest = groups.indices.sorted { left, right in
            (groups[left].slowness, right) > (groups[right].slowness, left)
        }
        let (titles, shown) = (titles, slowest.prefix(Self.maxLines).sorted())
        let rest = groups.count - shown.count
        let hasLosses = groups.contains { $0.lossText != nil }
        let division = sharesNodesEvenly ? "; groups share the nodes evenly" : ""
        let row = { (title: String, cells: [String], loss: String) in
            let numbers = cells.map { $0.rightAligned(to: 8) }.joined().dropFirst(3)
            return title.padded(to: titleWidth) + numbers + (hasLosses ? "  \(loss)" : "")
        }
        return [Fact("groups", "ms until all its nodes had a value\(division)").line]
            + [row("", ["nodes", "median", "p99", "max"], "missing when a fault ended")]
            + shown.map { row(titles[$0], groups[$0].metrics, groups[$0].lossText ?? "nothing") }
            + (rest > 0 ? [Fact("", "\(rest) more groups were faster").line] : [])
    }

    // MARK: Traffic

    private var trafficLines: [String] {
        let row = { (title: String, cells: [String]) in
            (title.padded(to: titleWidth) + cells.map { $0.padded(to: 16) }.joined())
                .trimmingTrailingBlanks
        }
        let head = "bytes (messages) from each row's group to each column's group"
        let titles = titles
        return [Fact("traffic", head).line, row("", titles)]
            + groups.indices.map { source in
                row(titles[source], groups.indices.map { traffic(from: source, to: $0).text })
            }
    }

    /// The three heaviest flows between different groups.
    private var heaviestLines: [String] {
        let titles = titles
        let pairs = groups.indices.flatMap { source in
            groups.indices.filter { $0 != source }.map {
                (name: "\(titles[source]) to \(titles[$0])", amount: traffic(from: source, to: $0))
            }
        }
        // The sort is stable.
        let heaviest = pairs.sorted { $0.amount.byteCount > $1.amount.byteCount }.prefix(3)
        return [Fact("traffic", "bytes (messages) between groups, the largest amounts").line]
            + heaviest.map { Fact("", "\($1.text.padded(to: 16)) \($0)").line }
    }
}

extension GroupReport.Group {
    /// The latency by which groups are ranked: p99, or a huge value if some values never arrived.
    fileprivate var slowness: TimeSpan {
        incompleteCount > 0 ? .seconds(1_000_000) : latencies.quantile(0.99) ?? .zero
    }

    /// The number of nodes, and the latencies in milliseconds.
    fileprivate var metrics: [String] {
        ["\(nodeCount)"]
            + [0.5, 0.99, 1].map { share in
                latencies.quantile(share).map { $0.inMilliseconds.fixed(0) } ?? "-"
            }
    }

    /// The values that the group lacked after a fault or in the end; nil if there are none.
    fileprivate var lossText: String? {
        let missed = missedCount.withNoun("value")
        if incompleteCount > 0 {
            return (missedCount > 0 ? "\(missed), " : "") + "\(incompleteCount) missing in the end"
        }
        guard missedCount > 0 else { return nil }
        let wait = longestCatchUpTime.map {
            $0.adaptiveUnitText.replacing(Fact.nonBreakingSpace, with: " ")
        }
        return missed + (wait.map { ", all there \($0) later" } ?? "")
    }
}

extension GroupReport.Traffic {
    /// The bytes and the messages: `399 kB (5936)`.
    fileprivate var text: String { "\(Self.short(byteCount, "B")) (\(Self.short(messageCount)))" }

    /// Returns a number with three or four digits: `5936`, `59.4k`, `1.2 MB`.
    private static func short(_ number: Int, _ unit: String = "") -> String {
        let gap = unit.isEmpty ? "" : " "
        let scales = [(1_000_000_000, "G"), (1_000_000, "M"), (1_000, "k")]
        guard number >= 10_000 || !unit.isEmpty && number >= 1_000,
            let (scale, prefix) = scales.first(where: { number >= $0.0 })
        else { return "\(number)\(gap)\(unit)" }
        let scaled = Double(number) / Double(scale)
        return "\(scaled.fixed(scaled < 100 ? 1 : 0))\(gap)\(prefix)\(unit)"
    }
}
