import Engine
import Formats
import TestSupport
import Testing

/// GML and GraphML, in the dialects of the programs that write them.
@Suite struct MarkupGraphTests {
    private static let zooGML = """
        graph [
          Network "Rail [1]"
          node [ id 0 label "Z&#252;rich" Longitude 8.5 Latitude 47.25 ]
          node [ id 1 label "Bern" Internal 1 ]
          node [ id 2 label "Genf" Longitude 6 Latitude 46 ]
          edge [ source 0 target 1 id "e0" delay 1.5 ]
          edge [ source 1 target 0 delay 3 ]
          edge [ source 1 target 2 delay "2 ms" LinkLabel "OC-3" ]
        ]
        """

    private static let zooGraphML = """
        <?xml version="1.0" encoding="utf-8"?><graphml xmlns="urn:graphml">
          <key attr.name="label" for="node" id="d0"/><key attr.name="Latitude" for="node" id="d1"/>
          <key attr.name="Longitude" for="node" id="d2"/>
          <key attr.name="delay" for="edge" id="d0"><default>2 ms</default></key>
          <graph edgedefault="undirected">
            <node id="0"><data key="d0">Z&#xFC;rich</data>
              <data key="d1">47.25</data><data key="d2">8.5</data></node>
            <node id="1"><data key="d0"><![CDATA[Bern]]></data></node> <!-- <node id="9"/> -->
            <node id="2"><data key="d0">Genf</data>
              <data key="d1">46</data><data key="d2">6</data></node>
            <edge source="0" target="1"><data key="d0">1.5</data></edge>
            <edge source="1" target="0"><data key="d0">3</data></edge>
            <edge source='1' target='2'/>
          </graph>
        </graphml>
        """

    private static let yEdGML = """
        Creator\t"yFiles"
        graph
        [
          directed 1
          node [ id 0 label "Rack" isGroup 1 ]
          node [ id 1 label "a" gid 0 graphics [ x 15.0 y 30.0 w 30.0 ] LabelGraphics [ x 1 ] ]
          node [ id 2 label "b" graphics [ x 65.0 y 10.0 ] ]
          edge [ source 1 target 2 graphics [ fill "#000000" ] ]
        ]
        """

    private static let yEdGraphML = """
        <graphml xmlns:y="urn:y"><key for="node" id="d6" yfiles.type="nodegraphics"/>
        <graph edgedefault="directed"><node id="0" yfiles.foldertype="group"><graph>
          <node id="1"><data key="d6"><y:ShapeNode><y:Geometry height="20" width="30" x="0" y="20"/>
            <y:NodeLabel>a<y:LabelModel/></y:NodeLabel></y:ShapeNode></data></node></graph></node>
          <node id="2"><data key="d6"><y:ShapeNode><y:Geometry height="20" width="30" x="50" y="0"/>
            <y:NodeLabel>b</y:NodeLabel></y:ShapeNode></data></node>
          <edge source="1" target="2"><data key="d9"><y:PolyLineEdge>
            <y:Arrows source="none" target="none"/></y:PolyLineEdge></data></edge>
        </graph></graphml>
        """

    static let samples = [zooGML, zooGraphML, yEdGML, yEdGraphML]

    private static func graphML(_ content: String) -> String {
        "<graphml><graph edgedefault='undirected'>\(content)</graph></graphml>"
    }

    @Test(arguments: [(zooGML, "gml"), (zooGraphML, "graphml")])
    func aBackboneHasLabelsLocationsAndLatencies(text: String, format: String) throws {
        let (graph, metadata) = try TopologyGraph.read(text, called: "f")
        #expect(try GraphFileTests.links(in: text) == "0-1 1-2")
        #expect(metadata.format == format && metadata.warnings.isEmpty)
        #expect(graph.labels == ["Zürich", "Bern", "Genf"])
        #expect(graph.positions.map { [$0?.x, $0?.y] } == [[8.5, 47.25], [nil, nil], [6, 46]])
        #expect(metadata.locations == graph.positions)
        #expect(metadata.linkAttributes.map(\.name) == ["delay"])
        #expect(metadata.linkAttributes.first?.values.map(\.text) == ["1.5", "3", "2 ms"])
    }

    @Test(arguments: [yEdGML, yEdGraphML])
    func aDrawingIsReadAsItLooks(text: String) throws {
        let (graph, metadata) = try TopologyGraph.read(text, called: "f")
        #expect(try GraphFileTests.links(in: text) == "1-2")
        #expect(graph.labels == ["a", "b"])
        #expect(graph.positions.map { [$0?.x, $0?.y] } == [[15, -30], [65, -10]])
        #expect(metadata.locations.isEmpty)
        try #require(metadata.warnings.count == 2)
        #expect(metadata.warnings[0].contains("1 group has no links"))
        #expect(metadata.warnings[1].contains("1 directed edge is read as drawn"))
    }

    @Test(arguments: [
        ("graph[directed 1 edge[source 2 target 1]node[id 1]node[id 2]]", "2>1"),
        ("# c\nGraph [ node [ id A ] node [ id \"B\" ] edge [ source A target B ] ]", "A-B"),
        (
            "Creator \"igraph\"\nVersion 1\ngraph\n[\nnode [ id 0 name \"2\" ] "
                + "node [ id 1 name \"1\" ] node [ id 2 name \"0\" ] edge [ source 0 target 1 ] ]",
            "1-2"
        ),
        (graphML("<edge source='a' target='b' directed='true'/>"), "a>b"),
        ("<!DOCTYPE graphml SYSTEM 'g.dtd'>" + graphML("<edge source='a' target='&lt;'/>"), "<-a"),
        ("<g:graphml><g:graph><g:edge source='a' target='b'/></g:graph></g:graphml>", "a-b"),
        ("graph {\ngraph [rankdir = LR]\na -- b }", "a-b"), ("<a> <b>", "<a>-<b>"),
    ])
    func directionsAndNamesAreRead(text: String, links: String) throws {
        #expect(try GraphFileTests.links(in: text) == links)
    }

    private static let badFiles: [(String, String)] = [
        ("graph [\nnode [ id 1 ]\nnode [ id 1 ] ]", "f:3: two nodes have the id '1'"),
        ("graph [ node [ id 1 ]\nedge [ source 1 ] ]", "f:2: an edge needs"),
        ("graph [\nnode [ id 1 ]", "f:1: 'graph [' is not closed"),
        ("graph [ node [ id 1 ] ]\nnode [ id 2 ]", "f:2: this node is outside"),
        ("graph [ " + String(repeating: "a [ ", count: 10_000), "nested at most 128 deep"),
        ("<graphml>" + String(repeating: "<a>", count: 10_000), "nested at most 128 deep"),
        (graphML("\n<node id='a'>"), "f:2: expected </node>"),
        (graphML("<hyperedge/>"), "a link has two ends"), (graphML(""), "no nodes"),
        (
            "<!DOCTYPE graphml [<!ENTITY a 'x'><!ENTITY b '&a;&a;'>]>\n"
                + graphML("<node id='&b;'/>"), "f:2: the entity '&b;' is not expanded"
        ),
        (
            "<!DOCTYPE graphml [<!ENTITY e SYSTEM 'other.xml'>]>" + graphML("&e;"),
            "the entity '&e;' is not expanded"
        ),
        ("<?xml version='1.0'?><gexf/>", "it is GEXF"), ("<!DOCTYPE html><html>", "a web page"),
    ]

    @Test(arguments: badFiles)
    func aBadFileGetsLineAndCause(text: String, message: String) {
        let error = #expect(throws: GraphFileError.self) {
            try TopologyGraph.read(text, called: "f")
        }
        #expect(error?.description.contains(message) == true, "\(error?.description ?? "")")
    }

    @Test func anUnknownEntityIsReportedInItsOwnLine() {
        let text = Self.graphML("<desc>&amp;\n\n&foo;\n</desc>")
        let error = #expect(throws: GraphFileError.self) { try TopologyGraph(parsing: text) }
        #expect(error?.line == 3)
    }

    @Test(arguments: samples)
    func aFileThatIsCutOffIsRefused(text: String) throws {
        let format: GraphFormat = text.hasPrefix("<") ? .graphML : .gml
        for length in LongTests.sample(0..<text.count, oneIn: 5) {
            #expect(throws: GraphFileError.self, "\(length) characters") {
                try TopologyGraph.read(String(text.prefix(length)), called: "f", format: format)
            }
        }
    }
}
