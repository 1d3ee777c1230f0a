import Text

/// The attributes of a node in a graph file that give its label and position, under their usual
/// names.
///
/// A parser passes the attributes of a node to `set`, such as `lon` = `8.7` and `lat` = `50.1`.
/// Then `applyPosition` chooses among the kinds of position that the file gives.
struct NodeAttributes {
    /// The length in bytes from which an attribute's name is ignored. All known names are shorter.
    private static var nameLengthLimit: Int { 16 }
    /// The number of bytes of the attribute `pos` that are read.
    private static var maximumPositionLength: Int { 200 }

    /// The attribute `label`; nil if it is missing or blank.
    private(set) var label: String?
    /// The attribute `name`, or else `hostname`; nil if both are missing or blank.
    private(set) var name: String?
    var x: Double?
    var y: Double?
    var longitude: Double?
    var latitude: Double?
    /// The centre of the node's shape in a graph editor, with y growing upwards. The parsers of GML
    /// and GraphML set it directly.
    var center: (x: Double?, y: Double?)
    /// The numbers of the attribute `pos` or `position`. The first two are x and y.
    var coordinates: [Double] = []

    static func isCoordinate(_ name: String) -> Bool { coordinateProperty(for: name) != nil }

    private static func coordinateProperty(for name: String) -> WritableKeyPath<Self, Double?>? {
        guard name.utf8.count < nameLengthLimit else { return nil }
        return switch name.lowercased() {
        case "x": \.x
        case "y": \.y
        case "longitude", "lon", "lng", "long": \.longitude
        case "latitude", "lat": \.latitude
        default: nil
        }
    }

    /// Takes note of an attribute, in any letter case, if it has a meaning here.
    mutating func set(_ attribute: String, to text: String) {
        guard attribute.utf8.count < Self.nameLengthLimit else { return }
        switch attribute.lowercased() {
        case "label": label = GraphBuilder.label(from: text)
        case "name": name = GraphBuilder.label(from: text)
        case "hostname": name = name ?? GraphBuilder.label(from: text)
        case "pos", "position":
            let numbers = Self.numbers(inPosition: text)
            // GML writes a list by repeating its key for each element: `pos 3 pos 4.5`.
            // Only x and y are used, so a longer list need not be kept whole.
            let isListElement = numbers.count == 1
            coordinates = isListElement ? coordinates.prefix(2) + numbers : numbers
        default:
            if let property = Self.coordinateProperty(for: attribute) {
                self[keyPath: property] = CellNumber.value(text[...])
            }
        }
    }

    /// Returns up to two numbers from a position such as `3,4.5!`. Python's libraries write a tuple
    /// or an array as they print it: `[3. 4.5]`, or `(np.float64(3.0), np.float64(4.5))`.
    private static func numbers(inPosition text: String) -> [Double] {
        let start = String(decoding: text.utf8.prefix(maximumPositionLength), as: UTF8.self)
        let withoutTypeNames = start.replacingBytes(of: "np.float64", with: "")

        let punctuation = ", !()[]\"".utf8
        let words = withoutTypeNames.utf8.split { punctuation.contains($0) }
        return words.prefix(2).compactMap { Double(String(decoding: $0, as: UTF8.self)) }
    }

    /// Gives `node` the best position that the attributes have, and returns true if there is one.
    ///
    /// The best is `longitude` and `latitude`, then `pos`, then `x` and `y`, and last `center`.
    @discardableResult
    func applyPosition(_ node: Int, in builder: inout GraphBuilder) -> Bool {
        if builder.setLocation(longitude: longitude, latitude: latitude, of: node) { return true }
        if coordinates.count >= 2,
            builder.setPosition(x: coordinates[0], y: coordinates[1], of: node)
        {
            return true
        }
        if builder.setPosition(x: x, y: y, of: node) { return true }
        return builder.setPosition(x: center.x, y: center.y, of: node)
    }
}
