/// A slab of elements in numbered slots. Freed slots are reused.
struct Slots<Element: Sendable>: Sendable {
    private var elements: [Element?] = []
    private var freeSlots: [Int] = []

    /// Stores an element, and returns its slot.
    mutating func insert(_ element: Element) -> Int {
        if let slot = freeSlots.popLast() {
            elements[slot] = element
            return slot
        }
        elements.append(element)
        return elements.count - 1
    }

    /// The element in `slot`, which must not be free.
    subscript(slot: Int) -> Element {
        guard let element = elements[slot] else {
            preconditionFailure("there is nothing in slot \(slot)")
        }
        return element
    }

    /// Returns the size of the slots in bytes, plus the `extraBytes` of each element.
    func bytes(beside extraBytes: (Element) -> Int) -> Int {
        elements.reduce(elements.bufferBytes) { $0 + ($1.map(extraBytes) ?? 0) }
    }

    /// Removes and returns the element in `slot`.
    mutating func remove(_ slot: Int) -> Element {
        guard let element = elements[slot].take() else {
            preconditionFailure("there is nothing in slot \(slot)")
        }
        freeSlots.append(slot)
        return element
    }
}
