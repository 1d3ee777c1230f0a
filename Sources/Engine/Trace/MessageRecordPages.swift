/// The storage of a `MessageLog`: consecutively numbered records, of which the newest are kept.
///
/// The records lie in pages of `pageLength`, so that a copy shares every page that does not change
/// afterwards. All pages but the last are full, and the oldest records are discarded a page at a
/// time:
///
///      discarded    pages[0]    pages[1]    pages[2]
///     ┄┄┄┄┄┄┄┄┄┄┄┄├───────────┼───────────┼──────┤
///                 start                          end
struct MessageRecordPages: Sendable {
    private static let pageLength = 128
    /// Old pages are discarded when the records and their contents take more bytes than this.
    private static let maxBytes = 6_000_000

    /// Old pages are also discarded when there are more records than this.
    private let capacity: Int
    private var pages: [[MessageRecord]] = []
    /// Entry i is the approximate size of `pages[i]`.
    private var pageBytes: [Int] = []
    private var totalBytes = 0
    /// The number of the first record that is kept.
    private(set) var start = 0
    /// The number that the next record will get.
    private(set) var end = 0

    init(capacity: Int) { self.capacity = capacity }

    /// Returns the record with this number, which must be in `start..<end`.
    subscript(number: Int) -> MessageRecord {
        let offset = number - start
        return pages[offset / Self.pageLength][offset % Self.pageLength]
    }

    /// Discards all records, and continues the numbering at `number`.
    mutating func restart(at number: Int) {
        self = MessageRecordPages(capacity: capacity)

        // The number may come from a file. If it were near `Int.max`, `end` would soon overflow.
        let highestStart = Int.max / 2
        start = max(0, min(number, highestStart))
        end = start
    }

    /// Adds a record, which gets the number `end`.
    mutating func append(_ record: MessageRecord) {
        let needsNewPage = (end - start) % Self.pageLength == 0
        if needsNewPage { beginPage() }

        let bytes = MemoryLayout<MessageRecord>.stride + record.content.estimatedBytes
        pages[pages.count - 1].append(record)
        pageBytes[pages.count - 1] += bytes
        totalBytes += bytes
        end += 1
    }

    /// Discards the oldest pages while a limit is exceeded, but never the newest page. Then adds an
    /// empty page.
    private mutating func beginPage() {
        while pages.count > 1, exceedsLimit {
            pages.removeFirst()
            totalBytes -= pageBytes.removeFirst()
            start += Self.pageLength
        }

        pages.append([])
        pages[pages.count - 1].reserveCapacity(Self.pageLength)
        pageBytes.append(0)
    }

    private var exceedsLimit: Bool { end - start > capacity || totalBytes > Self.maxBytes }

    /// Changes a record in place; does nothing if it is not kept.
    @inline(__always)
    mutating func update(_ number: Int, _ change: (inout MessageRecord) -> Void) {
        guard number >= start, number < end else { return }
        let offset = number - start
        change(&pages[offset / Self.pageLength][offset % Self.pageLength])
    }

    /// Returns the number of the first record for which `isReached` is true, by binary search;
    /// `end` if there is none. `isReached` must also be true for all later records.
    func firstNumber(where isReached: (MessageRecord) -> Bool) -> Int {
        (start..<end).partitioningIndex { isReached(self[$0]) }
    }

    /// Returns the approximate size of the page with record `number` and of all later pages.
    func bytes(from number: Int) -> Int {
        let earlierPageCount = max(0, number - start) / Self.pageLength
        return pageBytes.dropFirst(earlierPageCount).reduce(0, +)
    }
}
