/// The newest elements of a long sequence, up to a fixed number.
///
/// Once the buffer is full, each new element overwrites the oldest. With a capacity of 4, after
/// appending a to f:
///
///     elements   e  f  c  d
///     age        1  0  3  2      `oldest` is 2, the index of c
struct RingBuffer<Element: Sendable>: Sendable {
    private let capacity: Int
    private var elements: [Element] = []
    /// The index of the oldest element, which the next element replaces when the buffer is full.
    private var oldest = 0

    init(capacity: Int) { self.capacity = capacity }

    var count: Int { elements.count }

    /// Returns the element that came `age` elements before the newest one.
    subscript(age age: Int) -> Element {
        // The newest element lies just before the oldest. A negative index counts from the end.
        // Until the buffer is full, `oldest` is 0, so the newest is at -1: the last element.
        let newest = oldest - 1
        let index = newest - age
        return elements[index < 0 ? index + elements.count : index]
    }

    /// Adds an element, and returns the element that it evicts, if any.
    @inline(__always)
    mutating func append(_ element: Element) -> Element? {
        guard elements.count == capacity else {
            elements.append(element)
            return nil
        }

        let replaced = elements[oldest]
        elements[oldest] = element
        let nextIndex = oldest + 1
        oldest = nextIndex == capacity ? 0 : nextIndex
        return replaced
    }
}
