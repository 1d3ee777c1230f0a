/// Takes apart a word of a graph file that has parentheses, such as the neighbour with a weight in
/// `a: (b, 3)` or `a: b(3)`.
extension String {
    /// The pieces of a tuple, without quotes; nil for other text. `(b, 3)` has two parts and an
    /// empty prefix, and `b(3)` has the prefix `b` and one part.
    var tupleComponents: (prefix: String, parts: [String])? {
        guard utf8.last?.ascii == ")", let open = utf8.firstIndex(of: UInt8(ascii: "(")) else {
            return nil
        }

        let contents = utf8[open...].dropFirst().dropLast()
        let parts = contents.split(separator: UInt8(ascii: ",")).map { part in
            let unquoted = part.filter { !"'\"".utf8.contains($0) }
            return String(decoding: unquoted, as: UTF8.self).withSingleSpaces
        }
        let prefix = String(decoding: utf8[..<open], as: UTF8.self).withSingleSpaces
        return (prefix, parts)
    }
}
