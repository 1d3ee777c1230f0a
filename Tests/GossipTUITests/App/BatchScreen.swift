import Drawing
import Testing

@testable import GossipTUI

/// The answer to `i`, as a student reads it.
struct BatchScreen {
    struct Bar {
        let label: String
        let number: Double
        /// The time to reach all nodes; 0 while the row has none.
        let seconds: Double
    }

    let title: String
    /// The rows that have a number of messages.
    let bars: [Bar]
    /// The maxima of the histograms, in milliseconds; empty until both are there.
    let maxima: [Int]
    let note: Comment

    init(_ player: Player) throws { try self.init(player.renderedScreen()) }

    init(_ screen: RenderedScreen) throws {
        let lines = try screen.lines(of: .changeSummary).map {
            $0.replacing(",", with: "").split { " ▪".contains($0) }.joined(separator: " ")
        }
        note = "\(screen.canvas.text)"
        title = lines[0]

        let row = /(unbatched|none|\d+ ms) ([\d.]+) (?:–|([\d.]+) (m?s))/
        bars = lines.compactMap { line in
            guard let match = line.wholeMatch(of: row), let number = Double(match.2) else {
                return nil
            }
            let time = match.3.flatMap { Double($0) } ?? 0
            return Bar(
                label: match.1 == "none" ? "unbatched" : String(match.1), number: number,
                seconds: match.4 == "ms" ? time / 1_000 : time)
        }

        let found = try screen.histogramHeadings().compactMap { heading in
            heading.firstMatch(of: /max (\d+)/).flatMap { Int($0.1) }
        }
        maxima = found.count == 2 ? found : []
    }

    /// True if both histograms have a maximum, and a row has each, to a tenth of a second.
    var hasMaxima: Bool {
        !maxima.isEmpty
            && maxima.allSatisfy { maximum in
                bars.contains { abs($0.seconds * 1_000 - Double(maximum)) <= 50.5 }
            }
    }
}
