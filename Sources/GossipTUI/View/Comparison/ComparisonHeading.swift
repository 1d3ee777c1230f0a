import Drawing
import Engine
import Text

/// The line above one of the two histograms of `HistogramPairPane`:
///
///     heap, 3 values              max 400 ms
///     └─── name ───┘              └ figures ┘
///
/// The two histograms are the *sides* of a comparison: without the user's latest change, and with
/// it. The name and the figures each come in several *forms*, longest first. The figures choose
/// their form first, and the name takes what is left. `ComparisonHeading+Figures.swift` words the
/// figures.
struct ComparisonHeading {
    /// The `baseline`, without the user's change, or the `changed` side.
    let side: ComparisonSide
    /// The values of that side.
    let compared: ComparedValues
    let comparison: Comparison
    @Indirect var snapshot: ClusterSnapshot
    let measure: LatencyMeasure
    /// The percentiles beside the maximum, as far as there is room.
    let percents: [Int]

    /// Returns the heading: the name on the left, and the figures on the right.
    func line(within columns: Int) -> StyledText {
        let names = names
        let shortestName = names.last ?? ""
        let figures = longestFigures(beside: shortestName, within: columns)
        let columnsBeforeFigures = columns - figures.columns

        // Take the longest name that leaves two blanks. A bare `after` is worse than one blank.
        func longestName(leaving gap: Int, among names: some Sequence<String>) -> String? {
            names.first { $0.displayWidth + gap <= columnsBeforeFigures }
        }
        let fullNames = names.dropLast(comparison.change.faults == nil ? 0 : 1)
        let name =
            longestName(leaving: 2, among: fullNames) ?? longestName(
                leaving: 1, among: names.suffix(2))
            ?? lastResortName.shortened(to: max(0, columnsBeforeFigures - 1))

        let style: Style = side == .changed ? .bar : .comparison
        return StyledText(name, style).padded(to: max(1, columnsBeforeFigures)) + figures
    }

    /// The name to cut if none fits.
    private var lastResortName: String {
        comparison.change.faults == nil ? names.last ?? "" : shortestFaultName
    }

    private var sideWord: String { side == .changed ? "since" : "before" }

    /// A bare `since` would run into the figures, as in `since 5 deliveries late`. Without a side
    /// before the faults, the other has all values.
    private var shortestFaultName: String {
        guard side == .changed else { return sideWord }
        return comparison.change.faults?.hasBaseline == false ? "overall" : "after"
    }

    /// Returns the longest form of the figures that fits beside `name`, or else the shortest. That
    /// keeps its unit unless even the `lastResortName` would have to be cut.
    private func longestFigures(beside name: String, within columns: Int) -> StyledText {
        // The changed side's name stands out by its colour, so one blank is enough.
        let gap = side == .changed ? 1 : 2
        let freeColumns = columns - name.displayWidth - gap
        let forms = figureForms
        if let form = forms.first(where: { $0.columns <= freeColumns }) { return form }

        let shortest = forms.last ?? .empty
        let cutsName = lastResortName.displayWidth + shortest.columns >= columns
        return cutsName ? lastResortFigures ?? shortest : shortest
    }

    // MARK: Names

    /// The names of the side, longest first.
    var names: [String] {
        if let faults = comparison.change.faults { return names(around: faults) }

        let hasControlRun = comparison.controlRunResult != nil
        return side == .baseline && hasControlRun ? controlRunNames : settingNames
    }

    /// Returns the names of the values before or since `faults`, such as `since the cut, 3 values`.
    private func names(around faults: FaultProgress) -> [String] {
        let plain = beforeOrSince(faults.noun)

        // A fault can also delay values that were broadcast before it. If the histogram has
        // their samples too, `valueCount` is too low, so the name gives no count.
        guard compared.valueCount > 0, !compared.includesEarlierValues else { return plain }
        let longest = plain[0]
        let values = countedValues
        guard let fromOrigin else { return ["\(longest), \(values)"] + plain }
        return ["\(longest), \(values)\(fromOrigin)", "\(longest),\(fromOrigin)"] + plain
    }

    /// The names of the *control run*, which repeats the same values with the old setting, such as
    /// `the same values on the grid`.
    private var controlRunNames: [String] {
        let name = comparison.change.difference.sideLabels[side]
        let same = compared.valueCount == 1 ? "same value" : "same values"
        return [
            "the \(same) \(name.phrase)", "\(same) \(name.phrase)", "\(same), \(name.long)",
            "\(same), \(name.short)", name.long, name.short,
        ]
    }

    /// The names of a side by its setting, such as `heap, 1 value from n0`.
    private var settingNames: [String] {
        let name = comparison.change.difference.sideLabels[side]
        let plain = [name.long, name.short]
        guard compared.valueCount > 0 else { return plain }
        let values = countedValues
        guard let fromOrigin else { return plain.map { "\($0), \(values)" } + plain }
        return [
            "\(name.long), \(values)\(fromOrigin)", "\(name.long),\(fromOrigin)",
            "\(name.short),\(fromOrigin)", "\(name.short)\(fromOrigin)",
        ]
    }

    /// The count, such as `3 values`. It is `first 3 values` if later values will not be compared,
    /// for example because the control run has reached its limit of values.
    private var countedValues: String {
        let omitsLaterValues = comparison.controlRunResult?.takesNoMoreValues ?? false
        return (omitsLaterValues ? "first " : "") + compared.valueCount.groupedWithNoun("value")
    }

    /// ` from n0`, with its leading blank; nil unless all values began at the same node.
    private var fromOrigin: String? { compared.origin.map { " from \(snapshot.names[$0])" } }

    /// Returns the names of the time before or since a fault, with any setting that has changed.
    private func beforeOrSince(_ fault: String) -> [String] {
        let word = sideWord
        let difference = comparison.change.difference
        guard !difference.isEmpty else {
            return ["\(word) the \(fault)", "\(word) \(fault)", shortestFaultName]
        }

        // The name says "now heap" and not just "heap", because the first values since the fault
        // may still have had the old setting.
        let setting = (side == .changed ? "now " : "") + difference.sideLabels[side].short
        return ["\(word) the \(fault), \(setting)", "\(word), \(setting)"]
    }
}
