/// The unit of a metric, which decides how its values are written and read.
package enum MetricUnit: Hashable, Sendable {
    /// A number of things. A mean over several runs may have decimals.
    case count
    /// A ratio or a mean.
    case number
    /// A number that is shown with two decimals.
    case decimal
    /// A number of any size and sign, such as one that a protocol file records.
    case real
    case bytes
    /// A time; infinity means never.
    case milliseconds
    /// A share from 0 to 1, which is shown as a percentage.
    case share
}
