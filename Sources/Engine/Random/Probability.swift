/// The probability of a random event, such as the loss of a message.
///
/// It is stored as a threshold: the event happens if a random 64-bit word is below it. For 0.25,
/// the threshold is 2^62, a quarter of all words. A draw thus needs only an integer comparison.
struct Probability: Hashable, Sendable {
    /// The probability times 2^64; nil for a probability of 1, since 2^64 does not fit.
    private let threshold: UInt64?

    /// Creates a probability in 0...1.
    init(_ share: Double) {
        precondition((0...1).contains(share), "a probability must be in 0...1, not \(share)")
        let twoToThe64 = 0x1p64
        threshold = share < 1 ? UInt64(share * twoToThe64) : nil
    }

    /// Returns true with this probability. Uses no random number if the probability is 0 or 1.
    func happens(using random: inout RandomStream) -> Bool {
        guard let threshold else { return true }
        return threshold > 0 && random.next() < threshold
    }
}
