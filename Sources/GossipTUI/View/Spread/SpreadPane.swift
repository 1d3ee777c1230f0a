import Drawing
import Engine
import Text

/// The tree along which the shown value has spread in one cluster, with each node below the node
/// that told it. The pane replaces the cluster's map, and keeps the map's caption.
///
/// If the screen shows several clusters, each has a pane. All panes use the same `HopScale`, which
/// assigns the hops to the rows of the screen, so that their hops line up.
struct SpreadPane: Pane {
    /// The picture; nil if there is no tree to show.
    private let picture: SpreadPicture?
    /// For each picture on the screen, the tree as it will be once the value has spread, if a copy
    /// of the run can forecast that; otherwise the tree so far.
    private let finalTrees: [SpreadTree]
    private let value: ValueID?
    /// The reason why there is no picture; empty if there is a picture.
    private let placeholder: String
    var caption = StyledText.empty
    /// The most rows for the hops; unlimited by default. In a race, `MapView` sets it to the height
    /// of the shortest picture, so that all pictures get the same scale.
    var maxTreeRows = Int.max

    /// The most hops that the summary considers. It shows those of them that fit into its line.
    private static let maxHopsInSummary = 200
    private static let minColumnsForLongHeading = 32

    var title: String { title(within: .max) }

    func title(within columns: Int) -> String {
        let valueName = value.map { "\($0)" } ?? ""
        let name = picture == nil ? "spread" : "spread of value \(valueName)"
        let isTreeLarge = picture?.treeSoFar.isLarge ?? false
        let notes =
            isTreeLarge
            ? ["the new nodes of each hop", "hop by hop"]
            : ["each node below the node that told it", "who told whom"]
        return notes.map { "\(name) ── \($0)" }.first { $0.displayWidth <= columns } ?? name
    }

    /// Returns the number of new nodes at each hop: `new nodes by hop: 1 2 4 8 10`.
    func summary(within columns: Int) -> StyledText {
        guard let picture else { return .label(placeholder.shortened(to: columns)) }
        let counts = picture.treeSoFar.hops.prefix(Self.maxHopsInSummary).map {
            StyledText.metric($0.nodes.count.grouped)
        }
        let heading = columns >= Self.minColumnsForLongHeading ? "new nodes by hop:" : "by hop:"
        return .joining([.label(heading)] + counts, by: " ", within: columns)
    }

    func draw(on canvas: inout Canvas, in area: Rect) {
        let top = ClusterPane.pictureArea(in: area)
        drawPicture(on: &canvas, in: top)
        let below = area.droppingRows(top.rows).inset(columns: 1)
        let lines = [legend(ofPictureIn: top, within: below.columns), caption]
        // If there is only one row, it goes to the caption.
        canvas.write(Array(lines.suffix(below.rows)), in: below)
    }

    /// Draws the tree, without any text below it, over all of `area`.
    func drawPicture(on canvas: inout Canvas, in area: Rect) {
        if let picture { return picture.draw(on: &canvas, in: area, scale: scale(in: area)) }
        canvas.fill(area, with: .blank)
        canvas.write(placeholder, wrappedIn: area.inset(columns: 1), style: .label)
    }

    /// Returns the meaning of the marks and colours of the picture in `area`.
    func legend(ofPictureIn area: Rect, within columns: Int) -> StyledText {
        picture?.legend(ofPictureIn: area, scale: scale(in: area), within: columns) ?? .empty
    }

    func node(at point: Point, in area: Rect) -> NodeID? {
        picture?.node(at: point, in: area, scale: scale(in: area))
    }

    /// Returns the next node in a direction; nil if there is no picture.
    func neighbor(of node: NodeID, toward direction: Direction, in area: Rect) -> NodeID? {
        picture?.neighbor(of: node, toward: direction, in: area, scale: scale(in: area))
    }

    private func scale(in area: Rect) -> HopScale {
        // Leave room for the mark at the depth that a flood had in the previous topology.
        let previousDepth = picture?.comparedTopology?.depth ?? 0
        return HopScale(finalTrees, lines: min(area.rows, maxTreeRows), otherDepth: previousDepth)
    }
}

// MARK: Creating the panes

extension SpreadPane {
    /// Returns a pane for each cluster.
    ///
    /// - Parameters:
    ///   - shown: The value whose trees are drawn, with its arrivals so far in each cluster.
    ///   - spread: The forecasts of the value's arrivals, which give the final trees.
    ///   - context: The keys and the mode, for the hints in a placeholder.
    ///   - map: Returns the map of a cluster, from which the tree takes the appearance of nodes.
    static func panes(
        _ shown: ShownValue, _ spread: SpreadState, in context: ActionContext,
        map: (_ side: Int) -> ClusterPane
    ) -> [SpreadPane] {
        let sides = shown.arrivalsByCluster.enumerated()
        var pictures: [SpreadPicture?] = sides.map { side, arrivals in
            // While a requested value has yet to start, the placeholder announces that value.
            guard let arrivals, shown.cluster.awaitedValue == nil else { return nil }
            let forecast = side < spread.forecasts.count ? spread.forecasts[side] : nil
            return makePicture(of: shown, arrivals: arrivals, forecast: forecast, on: map(side))
        }

        // A picture lays its tree out according to its size. Each gets all final trees, so that
        // clusters of equal size choose the same layout.
        let finalTrees = pictures.compactMap { $0?.finalTree }
        if finalTrees.count > 1 {
            for side in pictures.indices { pictures[side]?.comparedFinalTrees = finalTrees }
        }

        let value = shown.selection.value
        return pictures.map { picture in
            SpreadPane(
                picture: picture, finalTrees: finalTrees, value: value,
                placeholder: picture == nil ? placeholder(for: value, in: context) : "")
        }
    }

    private static func makePicture(
        of shown: ShownValue, arrivals: ValueArrivals, forecast: SpreadState.Forecast?,
        on map: ClusterPane
    ) -> SpreadPicture {
        var markedMap = map
        markedMap.selectedNode = shown.selection.highlightedNode

        // A forecast includes the arrivals still to come, so that nodes usually keep their places
        // as the tree grows. It is used only if it agrees with the arrivals so far.
        var expected: ValueArrivals?
        if let forecast, forecast.agrees(with: arrivals) { expected = forecast.arrivals }

        var picture = SpreadPicture(arrivals, expected: expected, on: markedMap)
        picture.comparedTopology = previousTopology(floodedFrom: arrivals.origin, in: shown.cluster)
        // If another pane explains the path of this value to a node, highlight that node.
        if let path = shown.cluster.details.path, path.value == arrivals.value {
            picture.highlightedNode = path.destination
        }
        return picture
    }

    /// Returns the name of the topology that the user has switched from, and the hops that a flood
    /// from `origin` needs there. The picture marks that depth. Nil if no change of topology is
    /// being compared, or if that flood is unknown.
    private static func previousTopology(floodedFrom origin: NodeID, in cluster: ClusterState)
        -> (name: String, depth: Int)?
    {
        guard let topologies = cluster.comparison?.change.topologies else { return nil }
        let previous = topologies.graphs.baseline
        guard let flood = previous.profile.floods.first(where: { $0.origin == origin })
        else { return nil }
        return (previous.topology.title, flood.hopCount)
    }

    /// Returns the reason why there is no tree, and the key that helps, if any.
    private static func placeholder(for value: ValueID?, in context: ActionContext) -> String {
        let cluster = context.cluster
        /// Returns " <key> <words>." if the key of `action` works at present; otherwise empty.
        func hint(_ action: Action, _ words: String) -> String {
            let key = context.keys.label(for: action)
            let modeHasDashboardKeys = context.mode.traits.hasMainKeys
            let works = modeHasDashboardKeys && context.refusal(of: action) == nil
            return works && !key.isEmpty ? " \(key) \(words)." : ""
        }

        if !cluster.snapshot.hasSpreadingWorkload {
            return "The nodes of this workload spread no values, so there is no tree."
                + hint(.view(.toggleSpread), "shows the map")
        }
        if let awaited = cluster.awaitedValue {
            return "The next value starts at \(cluster.snapshot.label(of: awaited.origin))."
        }
        // Values are numbered in the order of their broadcasts, so this value has started.
        if let value, value.index < cluster.snapshot.valueCount {
            return "The path of value \(value) is unknown: it is too old, or no node accepted it."
        }
        let hasAnyValueStarted = !cluster.snapshot.recentValues.isEmpty
        if value == nil, hasAnyValueStarted {
            return "At this speed, no value is followed."
                + hint(.selection(.toggleFollowing), "shows the tree of the newest value")
        }
        return "No value has started yet. Its tree will grow here, a row for each hop."
            + hint(.cluster(.broadcast(at: nil)), "broadcasts a value")
    }

    /// Returns the pane as it is drawn in place of `map`, with the caption of `map`.
    func replacing(_ map: ClusterPane) -> SpreadPane {
        var pane = self
        pane.caption = map.caption ?? .empty
        return pane
    }
}
