import Text

/// The attributes of a node that give its label and position, under their usual names.
struct NodeAttributes {
    /// The attribute `label`; nil if it is missing or blank.
    private(set) var label: String?
    /// The attribute `name`, or else `hostname`; nil if both are missing or blank.
    private(set) var name: String?
    var x: Double?
    var y: Double?
    var longitude: Double?
    var latitude: Double?
    /// The centre of the node's shape in an editor, with y growing upwards.
    var center: (x: Double?, y: Double?)
    /// The numbers of the attribute `pos`.
    var coordinates: [Double] = []

    /// Returns the property for an attribute that holds one coordinate.
    private static func coordinate(_ name: String) -> WritableKeyPath<Self, Double?>? {
        switch name.utf8.count < 16 ? name.lowercased() : "" {
        case "x": \.x
        case "y": \.y
        case "longitude", "lon", "lng", "long": \.longitude
        case "latitude", "lat": \.latitude
        default: nil
        }
    }

    /// Returns true if the attribute called `name` holds one coordinate.
    static func isCoordinate(_ name: String) -> Bool { coordinate(name) != nil }

    /// Takes note of an attribute, in any letter case, if it has a meaning here.
    mutating func set(_ attribute: String, to text: String) {
        guard attribute.utf8.count < 16 else { return }
        switch attribute.lowercased() {
        case "label": label = Self.title(text)
        case "name": name = Self.title(text)
        case "hostname": name = name ?? Self.title(text)
        case "pos", "position":
            // Python's libraries write a tuple or an array as they print it.
            let text = String(decoding: text.utf8.prefix(200), as: UTF8.self)
                .replacingBytes(of: "np.float64", with: "")
            let words = text.utf8.split { ", !()[]\"".utf8.contains($0) }
            let numbers = words.prefix(2).compactMap { Double(String(decoding: $0, as: UTF8.self)) }
            // In GML, a list is one key for each element.
            coordinates = numbers.count == 1 ? coordinates.prefix(2) + numbers : numbers
        default:
            if let path = Self.coordinate(attribute) {
                self[keyPath: path] = CellNumber.value(text[...])
            }
        }
    }

    /// Sets the best position that the attributes give, and returns true if there is one.
    @discardableResult
    func applyPosition(_ node: Int, in builder: inout GraphBuilder) -> Bool {
        if let longitude, let latitude {
            builder.setLocation(longitude: longitude, latitude: latitude, of: node)
            return true
        }
        return coordinates.count > 1
            && builder.setPosition(x: coordinates[0], y: coordinates[1], of: node)
            || builder.setPosition(x: x, y: y, of: node)
            || builder.setPosition(x: center.x, y: center.y, of: node)
    }

    private static func title(_ text: String) -> String? {
        let title = text.withSingleSpaces.unicodeScalars.prefix(GraphBuilder.maximumNameLength)
        return title.isEmpty ? nil : String(title)
    }
}
