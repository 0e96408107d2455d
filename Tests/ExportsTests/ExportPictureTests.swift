import RaftSim
import Testing

@testable import Controls
@testable import Exports
@testable import Panes
@testable import UIState
@testable import Visualizer

@Suite("The picture of an export")
struct ExportPictureTests {
    private static let captioned = """
        showing ring nodes say "One"
        run 10ms
        say "Two"
        run 10ms
        showing ring nodes say "Three"
        run 10ms
        """

    /// The picture on the way to each page, and then on that page.
    private func pictures(of lines: String, option: PictureKind? = nil) throws -> [PictureKind] {
        let script: ExportSource = try ExportSourceTests.script("cluster nodes=3\n" + lines)
        var settings = ScreenAnimation.Settings()
        (settings.picture, settings.uncaptionedPicture) = (option, .ring)
        var camera = PageCamera(script, script.whole, settings: settings)
        var pictures: [PictureKind] = []
        for leg in script.whole.legs {
            if let item = leg.item { camera.note(item) }
            guard let page = leg.page else { continue }
            pictures.append(camera.picture.selection.picture)
            camera.show(page)
            pictures.append(camera.picture.selection.picture)
            camera.leavePage()
        }
        return pictures
    }

    @Test("each caption has its own picture, also on the way to it and after the last one")
    func captions() throws {
        #expect(
            try pictures(of: Self.captioned)
                == [.ring, .ring, .rows, .rows, .ring, .ring, .ring, .ring])
    }

    @Test("a lesson has the rows until it chooses the ring")
    func lesson() throws {
        let lesson = "say One\nwait\nlook ring\nsay Two\nwait\nfocus disk\nsay Three\nwait"
        #expect(try pictures(of: lesson) == [.rows, .rows, .ring, .ring, .ring, .ring])
    }

    @Test("the option overrides captions and lessons", arguments: PictureKind.allCases)
    func option(picture: PictureKind) throws {
        let script: String = Self.captioned + "\nlook rows\nsay Four\nlook ring\nsay Five"
        #expect(Set(try pictures(of: script, option: picture)) == [picture])
    }

    @Test("a session without captions uses the setting")
    func setting() throws {
        #expect(try pictures(of: "run 10ms") == [.ring, .ring])
    }
}
