import Drawing
import Files

/// Records the whole session: as an animated SVG if the file's name ends in `.svg`, and for
/// asciinema otherwise. The file is renamed into place when it is complete.
struct Recorder: ~Copyable {
    /// The size at which an animated SVG ends, in bytes. It is in memory until then.
    private static let maxBytes = 30_000_000

    private var file: AtomicFile
    private let isPicture: Bool
    private var encoder = Asciicast()
    /// The animated SVG; nil before the first screen, and in other recordings.
    private var picture: ScreenSVG?
    /// The first error; nothing is written after it, and the part before it is kept.
    private(set) var failure: SystemFailure?

    init(path: String) throws(SystemFailure) {
        let isPicture: Bool = path.hasSuffix(".svg")
        guard isPicture || path.hasSuffix(".cast") else {
            throw SystemFailure("its name must end in .svg or .cast")
        }
        let file: AtomicFile = try AtomicFile(
            path: path, inPlaceOf: [isPicture ? ScreenSVG.kind : Asciicast.kind])
        self.init(file, isPicture: isPicture)
    }

    private init(_ file: consuming AtomicFile, isPicture: Bool) {
        self.file = file
        self.isPicture = isPicture
    }

    /// Records a screen. `time` is in seconds since the start.
    mutating func record(_ canvas: Canvas, in theme: Theme, at time: Double) {
        guard failure == nil else { return }
        if isPicture { return addToPicture(canvas, in: theme, at: time) }
        let lines = encoder.lines(showing: canvas, in: theme, at: time)
        guard !lines.isEmpty else { return }
        do {
            try file.write(lines.map { $0 + "\n" }.joined())
        } catch {
            failure = error
        }
    }

    private mutating func addToPicture(_ canvas: Canvas, in theme: Theme, at time: Double) {
        picture?.add(canvas, in: theme, at: time)
        if picture == nil { picture = ScreenSVG(canvas, in: theme, at: time) }
        if picture?.byteCount ?? 0 > Self.maxBytes {
            failure = SystemFailure("an animated SVG is limited to \(Self.maxBytes / 1_000_000) MB")
        }
    }

    /// Completes the file. Returns the end of a sentence about it if it is missing or incomplete;
    /// nil otherwise.
    consuming func finish() -> String? {
        do throws(SystemFailure) {
            if let picture { try file.write(picture.text + "\n") }
            try file.finish()
        } catch {
            return "was not written: \(error)"
        }
        guard let failure else { return nil }
        return "has only the start of the session: \(failure)"
    }
}
