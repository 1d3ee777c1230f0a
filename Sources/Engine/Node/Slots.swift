/// A slab of elements in numbered slots. Freed slots are reused.
struct Slots<Element: Sendable>: Sendable {
    /// Entry i is the element in slot i; nil if that slot is free.
    private var elements: [Element?] = []
    private var freeSlots: [Int] = []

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

    /// Returns the size in memory: the array of slots, plus the `heapBytes` that each stored
    /// element has outside that array.
    func bytes(addingForEach heapBytes: (Element) -> Int) -> Int {
        elements.reduce(elements.bufferBytes) { total, element in
            total + (element.map(heapBytes) ?? 0)
        }
    }

    mutating func remove(_ slot: Int) -> Element {
        guard let element = elements[slot].take() else {
            preconditionFailure("there is nothing in slot \(slot)")
        }
        freeSlots.append(slot)
        return element
    }
}
