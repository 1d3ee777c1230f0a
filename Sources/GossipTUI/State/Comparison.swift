import Engine

/// A change, and what was measured without it and with it. The panes only show this, and measure
/// nothing themselves.
///
/// Each frame builds it anew, in one direction:
///
///     history ──ChangeDetector──▶ LatestChange ──ComparisonRunner──▶ Comparison
///
/// `ChangeSummary` turns it into a title, two bars and two sentences, which `ChangeSummaryPane`
/// draws. `HistogramPairPane` draws its two histograms.
struct Comparison: Hashable {
    let change: LatestChange
    /// The grey and the coloured histogram; nil while there is no fair comparison.
    @Indirect private(set) var sides: Pair<ComparedValues>?
    /// The result from which the sides were taken; nil if the change has no control run.
    @Indirect private(set) var result: ControlledResult?

    /// True if the two histograms of a setting are shown in place of the `EarlierRun`, the run that
    /// a change in the past has replaced. That run had other values, so it is not a fair baseline.
    var coversEarlierRun: Bool { sides != nil && !change.isAboutPartition }

    /// True if the control run, which repeats the values with the old setting, has yet to catch up
    /// with the moment shown.
    var awaitsControl: Bool { result?.isBehind == true }
}

extension Pair<ComparedValues> {
    /// Returns the maxima as the screen shows them; nil until both are known.
    func maxima(_ measure: LatencyMeasure, in snapshot: ClusterSnapshot) -> Pair<TimeSpan>? {
        mapBoth { side in side.maximum(measure).map { snapshot.shownTime($0, measure, of: side) } }
    }

    /// True if a delivery on either side will be late, or will never happen.
    var isDisturbed: Bool { baseline.backlog.isDisturbed || changed.backlog.isDisturbed }
}
