import Drawing
import Engine
import Text

/// The estimates of push-sum or their error over time, in place of the panes about values.
struct AveragingPane: Pane {
    let averaging: Averaging
    let measure: AveragingChart.Measure

    /// Creates the pane that replaces `kind`; nil if it stays, or if the nodes do not run push-sum.
    init?(replacing kind: PaneKind, in snapshot: ClusterSnapshot) {
        guard let averaging = snapshot.averaging, kind == .values || kind == .latency else {
            return nil
        }
        (self.averaging, measure) = (averaging, kind == .values ? .estimates : .error)
    }

    var name: String { measure == .estimates ? "estimates" : "error" }

    var title: String {
        name + (measure == .estimates ? " ── lowest to highest" : " ── of the worst estimate")
    }

    func title(within columns: Int) -> String { title.columns <= columns ? title : name }

    func summary(within columns: Int) -> StyledText {
        guard let latest = averaging.latest else { return .faint("no node is running") }
        if measure == .error {
            let error: StyledText = .metric("\((latest.error * 100).fixed(2)) %")
            let lost = averaging.lost.weight
            let mass: StyledText =
                averaging.isMassChanged
                ? StyledText(
                    "weight \(abs(lost).fixed(2)) \(lost >= 0 ? "lost" : "added")", .warning)
                : .label("no mass lost")
            return .joining([.label("max ") + error, mass], within: columns)
        }
        let range = [latest.estimates.lowerBound, latest.estimates.upperBound].map { $0.fixed(2) }
        let mean: StyledText = .label("true mean ") + .metric(averaging.mean.fixed(2))
        return .joining([mean, .metric(range.joined(separator: " to "))], within: columns)
    }

    func draw(on canvas: inout Canvas, in area: Rect) {
        canvas.writeLine(summary(within: area.columns), in: area.lowest(1))
        AveragingChart(averaging.history, of: measure)
            .draw(on: &canvas, in: area.highest(area.rows - 1))
    }
}
