extension Array where Element: Equatable {
    /// Returns the element `step` places after `element`, wrapping around; the first element if
    /// `element` is not in the array. The array must not be empty.
    ///
    /// A negative `step` goes backwards, by at most `count` places.
    func element(_ step: Int, after element: Element) -> Element {
        guard let index = firstIndex(of: element) else { return self[0] }
        return self[(index + step + count) % count]
    }

    func next(after current: Element) -> Element { element(1, after: current) }
}
