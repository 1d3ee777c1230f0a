import Engine
import Text

/// Draws the services that real nodes can call. They are boxes below the cluster, with lines from
/// the nodes that have called them.
struct ServicePainter {
    let scene: ClusterScene

    func drawLines(on canvas: inout Canvas) {
        for service in scene.snapshot.services {
            for node in service.users {
                guard let start = scene.middle(of: node),
                    let end = scene.middle(of: service.service)
                else {
                    continue
                }
                let line = LinkRoute(
                    from: Rect(column: start.column, row: start.row, columns: 1, rows: 1),
                    to: Rect(column: end.column, row: end.row, columns: 1, rows: 1),
                    bulge: 0, hasDots: scene.plan.router.usesBraille)
                for step in line?.steps ?? [] where canvas[step.cell] == .blank {
                    canvas[step.cell] = Cell(glyph: step.stroke.glyph, style: .link)
                }
            }
        }
    }

    func drawBoxes(on canvas: inout Canvas) {
        for (service, area) in zip(scene.snapshot.services, scene.layout.serviceAreas) {
            let columnsInsideBorder = area.columns - 2
            let name = scene.snapshot.names[service.service].shortened(to: columnsInsideBorder)
            canvas.drawBox(area, style: .title)
            canvas.write(StyledText(name, .title), centeredIn: area)
        }
    }
}
