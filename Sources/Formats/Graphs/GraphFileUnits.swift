import Engine

/// The units that a graph file names apart from its numbers, for `--link-latency`.
///
/// A column of numbers takes its unit from its heading, or else from a row of units, or else from
/// a title. A title cannot say which column it means, so it applies only to a file's sole column.
struct GraphFileUnits {
    /// The most mentions that are kept for the file, and for each column.
    private static var maximumMentionCount: Int { 40 }

    /// False for an adjacency matrix, whose entries are bare numbers.
    var mayNumbersEndInUnits = true

    private var fileMentions: [UnitMention] = []
    private var mentionsByColumn: [String: [UnitMention]] = [:]

    mutating func add(_ mention: UnitMention?) {
        guard let mention, fileMentions.count < Self.maximumMentionCount else { return }
        fileMentions.append(mention)
    }

    mutating func add(_ mention: UnitMention?, toColumn name: String) {
        guard let mention, mentionsByColumn[name, default: []].count < Self.maximumMentionCount
        else { return }
        mentionsByColumn[name, default: []].append(mention)
    }

    /// Sets the `unit` and the `unitProblem` of the `columns` of the file called `file`.
    func apply(to columns: inout [GraphMetadata.LinkAttribute], file: String) {
        for index in columns.indices {
            let name = columns[index].name
            let endsInUnit = LatencyUnit.microseconds(perUnitInHeading: name) != nil

            var mentions = mentionsByColumn[name] ?? []
            let inHeading =
                UnitMention(text: name, line: 0) ?? UnitMention(unusableHeading: name, line: 0)
            if !endsInUnit, let inHeading { mentions.insert(inHeading, at: 0) }
            let hasOwnUnit = endsInUnit || mentions.unitName != nil
            if columns.count == 1 {
                mentions += fileMentions
            } else if !hasOwnUnit {
                mentions += fileMentions.map(\.doubtful)
            }

            columns[index].unit = mentions.unitName.map(String.init)
            columns[index].unitProblem = mentions.problem(
                with: columns[index].values.lazy.map { $0.text[...] },
                namedScale: LinkLatencyReader.scale(of: columns[index]), file: file,
                mayEndNumber: { mayNumbersEndInUnits && LatencyUnit.microseconds(per: $0) != nil })
        }
    }
}
