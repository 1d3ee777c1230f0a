/// Reading the value of an option that takes a list, such as `--nodes 'a, b c'`. Commas, spaces and
/// line breaks all separate its items.
extension String {
    /// The items of the list: `a, b a` has `a`, `b` and `a`. None is empty.
    var listItems: [String] {
        split { $0 == "," || $0.isWhitespace }.map { String($0) }
    }

    /// The items in order, without repetitions: `a, b a` has `a` and `b`.
    var distinctListItems: [String] {
        var seen: Set<String> = []
        return listItems.filter { seen.insert($0).inserted }
    }
}
