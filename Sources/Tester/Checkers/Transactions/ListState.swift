/// A transaction's knowledge of a key's list, after some of the steps that `ListAnalysis` replays.
///
///     steps so far            the next read must
///     append 3                end with 3
///     read [1], append 3      be [1, 3]
///     read null, append 3     be [3]
struct ListState {
    /// The whole list as the transaction must see it next; nil while the list is unknown.
    private var expectedList: [Int32]?
    /// The elements that the transaction appended to an unknown list.
    private var expectedSuffix: [Int32] = []
    /// True if the latest step was a read that returned null.
    private(set) var isAfterNullRead = false
    /// The list of the first read; nil before it.
    private var firstRead: ArraySlice<Int32>?
    /// True if an append has followed the first read.
    private var hasUpdated = false

    func agrees(with list: ArraySlice<Int32>) -> Bool {
        if let expectedList { return list.elementsEqual(expectedList) }
        return list.suffix(expectedSuffix.count).elementsEqual(expectedSuffix)
    }

    mutating func recordRead(of list: ArraySlice<Int32>, isNull: Bool) {
        // Maelstrom lets any list follow a read of null, unless an append comes between them.
        expectedList = isNull ? nil : Array(list)
        expectedSuffix = []
        isAfterNullRead = isNull
        if firstRead == nil { firstRead = list }
    }

    /// Marks the first append after a read, and returns the list of the first read. Returns nil
    /// for any other append.
    mutating func beginUpdate() -> ArraySlice<Int32>? {
        guard let firstRead, !hasUpdated else { return nil }
        hasUpdated = true
        return firstRead
    }

    mutating func recordAppend(of element: Int32) {
        // An append after a read of null extends the empty list.
        if isAfterNullRead {
            expectedList = []
            isAfterNullRead = false
        }

        if expectedList == nil {
            expectedSuffix.append(element)
        } else {
            expectedList?.append(element)
        }
    }
}
