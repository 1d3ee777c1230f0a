/// Turning a finished layout, which may lie at any angle, into a standard orientation.
///
/// This needs the average of many directions, in which opposite vectors count as the same. A plain
/// sum would cancel them, so the angles are doubled first, and the angle of the sum is halved:
///
///     10° and 190°   ──double──▶   20° and 20°   ──add──▶   20°   ──halve──▶   10°
///
/// Doubling twice does the same for vectors at right angles, such as those at 10° and 100°.
///
/// An angle is doubled by squaring the vector as a complex number (`squared`), which also squares
/// its length. `halfAngle` halves the angle again, and returns a unit vector.
extension LayoutGraph {
    /// Returns the layout centred, turned so that its main axis is horizontal, and mirrored so that
    /// the first node is in the upper left. y grows upwards.
    func inStandardOrientation(_ points: [LayoutPoint]) -> [LayoutPoint] {
        let center = points.centroid
        let axis = mainAxis(of: points, around: center)
        // `axis` with its angle negated. Turning by this unit vector brings `axis` onto the x axis.
        let reverseRotation = LayoutPoint(x: axis.x, y: -axis.y)
        let turned = points.map { ($0 - center).rotated(by: reverseRotation) }

        let isFirstOnRight = turned[0].x > 0
        let isFirstBelow = turned[0].y < 0
        let flip = LayoutPoint(x: isFirstOnRight ? -1 : 1, y: isFirstBelow ? -1 : 1)
        return turned.map { LayoutPoint(x: $0.x * flip.x, y: $0.y * flip.y) }
    }

    /// Returns the unit vector that should become horizontal: the direction in which the points
    /// spread most. If there is no such direction, or if the links form a grid, it is instead the
    /// direction that makes the links level and upright.
    private func mainAxis(of points: [LayoutPoint], around center: LayoutPoint) -> LayoutPoint {
        let (doubledSpread, spreadsEvenly) = spreadDirection(of: points, around: center)
        let (quadrupledLinks, isGrid) = linkDirection(at: points)
        guard spreadsEvenly || isGrid else { return doubledSpread.halfAngle }

        return linkAxis(from: quadrupledLinks, nearestTo: doubledSpread)
    }

    /// Returns that one of the links' two axes which is nearer to the direction of the spread. For
    /// links at 10° and 100°, and points that spread at 80°, the vectors have these angles:
    ///
    ///                   plain   doubled   quadrupled
    ///     first axis     10°      20°        40°
    ///     second axis   100°     200°        40°
    ///     spread         80°     160°
    ///
    /// Doubled, the two axes are opposite vectors, so the sign of one dot product decides between
    /// them. Here 20° points away from 160°, so the result lies along the second axis.
    private func linkAxis(from quadrupledLinks: LayoutPoint, nearestTo doubledSpread: LayoutPoint)
        -> LayoutPoint
    {
        let doubledFirst = quadrupledLinks.halfAngle
        let doubledSecond = doubledFirst * -1
        let isSecondNearer = doubledFirst.dot(doubledSpread) < 0
        return isSecondNearer ? doubledSecond.halfAngle : doubledFirst.halfAngle
    }

    /// Returns a vector at twice the angle at which the points spread most. `isEven` is true if
    /// they spread about equally in all directions.
    private func spreadDirection(
        of points: [LayoutPoint], around center: LayoutPoint
    ) -> (doubled: LayoutPoint, isEven: Bool) {
        var sum = LayoutPoint.zero
        // The length that `sum` would have if all points lay on a line. The squared offsets would
        // then all point the same way, and their lengths would add up.
        var greatestLength = 0.0
        for point in points {
            let offset = point - center
            sum = sum + offset.squared
            greatestLength += offset.length * offset.length
        }
        return (sum, sum.length < 0.05 * greatestLength)
    }

    /// Returns a vector at four times the average angle of the links. `isGrid` is true if most
    /// links are parallel or at right angles.
    private func linkDirection(at points: [LayoutPoint]) -> (quadrupled: LayoutPoint, isGrid: Bool)
    {
        var sum = LayoutPoint.zero
        let links = links
        for (first, second) in links {
            let link = points[first] - points[second]
            // Long and short links count alike, so the square is divided by its own length.
            let squaredLength = max(.leastDivisor, link.length * link.length)
            let doubledUnitVector = link.squared * (1 / squaredLength)
            sum = sum + doubledUnitVector.squared
        }

        // Each link adds a unit vector. In a perfect grid, these all point the same way.
        let greatestLength = Double(links.count)
        return (sum, sum.length > 0.8 * greatestLength)
    }
}

extension LayoutPoint {
    /// The vector with twice the angle and the square of the length: the square as a complex
    /// number.
    fileprivate var squared: LayoutPoint { rotated(by: self) }
}
