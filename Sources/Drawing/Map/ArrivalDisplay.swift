/// The way in which a picture shows arrival times.
package enum ArrivalDisplay: Hashable, Sendable {
    /// A colour for each range of times.
    case colors
    /// Digits on one of two colours, for on time and late. This is for terminals with few colours,
    /// which can show a darker shade only as a pattern of dots.
    case digitsOnColors
    /// Digits, for terminals without colours.
    case digits
}
