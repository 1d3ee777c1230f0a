/// The unit of a metric. It decides how reports print the metric's values, and how typed values are
/// parsed.
package enum MetricUnit: Hashable, Sendable {
    /// A number of things. A mean over several runs may have decimals.
    case count
    /// A ratio or a mean, which is shown with up to one decimal, or up to three if it is below 1.
    case number
    /// A number that is rounded to two decimals, or to two significant digits if it is small.
    case decimal
    /// A number of any size and sign, such as a number that a protocol file records. It is rounded
    /// to significant digits.
    case real
    /// A size in bytes.
    case bytes
    /// A time in milliseconds. Infinity means that the measured event never happened.
    case milliseconds
    /// A share from 0 to 1, which is shown as a percentage.
    case share
}
