import Engine
import Formats
import Text

/// The lines of a report on each group of nodes. They form two tables, of latencies and of traffic:
///
/// ```
/// groups       ms until all its nodes had a value; groups share the nodes evenly
///              nodes  median     p99     max  missing when a fault ended
/// eu               9     121     160     181  45 values, all there 120 ms later
/// asia             8     160     191     202  450 values, all there 180 ms later
/// traffic      bytes (messages) from each row's group to each column's group
///              eu              asia
/// eu           399 kB (5936)   42.0 kB (640)
/// asia         41.5 kB (633)   350 kB (5330)
/// ```
extension GroupReport {
    /// The messages from one group to a different group.
    private struct Flow {
        /// The two groups: `eu to asia`.
        let name: String
        let traffic: Traffic
    }

    /// The maximum number of groups listed. If there are more, only the slowest are shown.
    private static let maxListedGroups = 6
    /// The maximum number of groups for which the traffic matrix fits into 80 columns.
    private static let maxMatrixColumns = 4
    /// The number of flows that are listed if the matrix does not fit.
    private static let listedFlowCount = 3
    private static let trafficCellWidth = 16
    /// The width of the longest title that is shown in full.
    private static let maxTitleWidth = 15

    var lines: [String] {
        let fitsMatrix = groups.count <= Self.maxMatrixColumns
        return latencyLines + (fitsMatrix ? trafficMatrixLines : heaviestFlowLines)
    }

    /// The width of the first column, with its gap.
    private var titleWidth: Int {
        let widestTitle = titles.map(\.displayWidth).max() ?? 0
        return max(Fact.nameWidth, widestTitle) + 1
    }

    /// The group names, truncated to fit a column: `australia-sout…`. Long names with a common
    /// prefix keep their endings: `austr…outheast1`.
    private var titles: [String] {
        let names = groups.map(\.name)
        let beginnings = names.map { name -> String in
            guard name.displayWidth > Self.maxTitleWidth else { return name }
            return name.prefix(Self.maxTitleWidth - 1) + "…"
        }
        let useCounts = Dictionary(beginnings.map { ($0, 1) }, uniquingKeysWith: +)

        // With the ellipsis, the two parts fill `maxTitleWidth`.
        let headLength = 5
        let tailLength = 9
        return zip(names, beginnings).map { name, beginning in
            let isUnique = useCounts[beginning] == 1
            return isUnique ? beginning : name.prefix(headLength) + "…" + name.suffix(tailLength)
        }
    }

    // MARK: Latencies

    private var latencyLines: [String] {
        let titles = titles
        let hasLosses = groups.contains { $0.lossText != nil }
        func row(_ title: String, _ cells: [String], loss: String) -> String {
            // The first cell is only as wide as its heading.
            let cellWidth = 8
            let surplusOfFirstCell = cellWidth - "nodes".count
            let alignedCells = cells.map { $0.rightAligned(to: cellWidth) }
            let numbers = alignedCells.joined().dropFirst(surplusOfFirstCell)
            return title.padded(to: titleWidth) + numbers + (hasLosses ? "  \(loss)" : "")
        }

        let division = sharesNodesEvenly ? "; groups share the nodes evenly" : ""
        var lines = [
            Fact("groups", "ms until all its nodes had a value\(division)").line,
            row("", ["nodes", "median", "p99", "max"], loss: "missing when a fault ended"),
        ]

        let listed = indicesOfSlowestGroups
        for index in listed {
            let group = groups[index]
            lines.append(row(titles[index], group.cells, loss: group.lossText ?? "nothing"))
        }

        let omittedCount = groups.count - listed.count
        if omittedCount > 0 {
            lines.append(Fact("", "\(omittedCount) more groups were faster").line)
        }
        return lines
    }

    /// The indices of the groups to list, ascending. The sort is stable, so of two equally slow
    /// groups, the earlier is listed.
    private var indicesOfSlowestGroups: [Int] {
        let slowestFirst = groups.indices.sorted { groups[$0].slowness > groups[$1].slowness }
        return slowestFirst.prefix(Self.maxListedGroups).sorted()
    }

    // MARK: Traffic

    private var trafficMatrixLines: [String] {
        func row(_ title: String, _ cells: [String]) -> String {
            let paddedCells = cells.map { $0.padded(to: Self.trafficCellWidth) }
            return (title.padded(to: titleWidth) + paddedCells.joined()).trimmingTrailingBlanks
        }

        let titles = titles
        var lines = [
            Fact("traffic", "bytes (messages) from each row's group to each column's group").line,
            row("", titles),
        ]
        for source in groups.indices {
            let cells = groups.indices.map { traffic(from: source, to: $0).text }
            lines.append(row(titles[source], cells))
        }
        return lines
    }

    /// The heaviest flows between different groups, each as `42.0 kB (640)    eu to asia`.
    private var heaviestFlowLines: [String] {
        let titles = titles
        var flows: [Flow] = []
        for source in groups.indices {
            for destination in groups.indices where destination != source {
                let name = "\(titles[source]) to \(titles[destination])"
                flows.append(Flow(name: name, traffic: traffic(from: source, to: destination)))
            }
        }

        let heaviestFirst = flows.sorted { $0.traffic.byteCount > $1.traffic.byteCount }

        var lines = [Fact("traffic", "bytes (messages) between groups, the largest amounts").line]
        for flow in heaviestFirst.prefix(Self.listedFlowCount) {
            let amount = flow.traffic.text.padded(to: Self.trafficCellWidth)
            lines.append(Fact("", "\(amount) \(flow.name)").line)
        }
        return lines
    }
}

extension GroupReport.Group {
    /// The latency by which groups are ranked: p99, or a huge value if some values never arrived.
    fileprivate var slowness: TimeSpan {
        let lacksValuesInTheEnd = incompleteCount > 0
        if lacksValuesInTheEnd { return .seconds(1_000_000) }
        return latencies.quantile(0.99) ?? .zero
    }

    /// The number of nodes, and the median, p99 and maximum of the latencies in milliseconds.
    fileprivate var cells: [String] {
        let latencyCells = [0.5, 0.99, 1].map { (share: Double) in
            latencies.quantile(share)?.inMilliseconds.fixed(0) ?? "-"
        }
        return ["\(nodeCount)"] + latencyCells
    }

    /// The values that the group lacked when a fault ended, or lacks in the end; nil if there are
    /// none.
    ///
    ///     45 values, all there 120 ms later
    ///     45 values, 3 missing in the end
    fileprivate var lossText: String? {
        var parts: [String] = []
        if missedCount > 0 { parts.append(missedCount.withNoun("value")) }

        if incompleteCount > 0 {
            parts.append("\(incompleteCount) missing in the end")
        } else if missedCount > 0, let longestCatchUpTime {
            let wait = longestCatchUpTime.adaptiveUnitText.replacing(
                Fact.nonBreakingSpace, with: " ")
            parts.append("all there \(wait) later")
        }
        return parts.isEmpty ? nil : parts.joined(separator: ", ")
    }
}

extension GroupReport.Traffic {
    /// The bytes and the messages: `399 kB (5936)`.
    fileprivate var text: String {
        "\(Self.abbreviated(byteCount, unit: "B")) (\(Self.abbreviated(messageCount)))"
    }

    /// Returns a number in a few digits. A count is scaled from 10,000 on (`5936`, `59.4k`), and a
    /// number with a unit from 1,000 on (`640 B`, `1.2 MB`).
    private static func abbreviated(_ number: Int, unit: String = "") -> String {
        let gap = unit.isEmpty ? "" : " "
        let smallestScaled = unit.isEmpty ? 10_000 : 1_000
        guard number >= smallestScaled else { return "\(number)\(gap)\(unit)" }

        let scale: (factor: Double, prefix: String) =
            switch number {
            case 1_000_000_000...: (1e9, "G")
            case 1_000_000...: (1e6, "M")
            default: (1e3, "k")
            }
        let scaled = Double(number) / scale.factor
        let decimalCount = scaled < 100 ? 1 : 0
        return "\(scaled.fixed(decimalCount))\(gap)\(scale.prefix)\(unit)"
    }
}
