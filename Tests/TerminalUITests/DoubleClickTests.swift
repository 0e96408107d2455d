import Testing

@testable import TerminalUI

@Suite("Double clicks")
struct DoubleClickTests {
    private func kinds(_ clicks: [(x: Int, milliseconds: Int)]) -> [MouseEvent.Kind] {
        var finder = DoubleClickFinder()
        return clicks.compactMap { x, milliseconds in
            let click: Key = .mouse(MouseEvent(.click, at: Point(x: x, y: 0)))
            guard case .mouse(let event) = finder.key(for: click, at: milliseconds) else {
                return nil
            }
            return event.kind
        }
    }

    @Test("only the second of two quick clicks at one place is one")
    func second() {
        #expect(kinds([(1, 0), (1, 200), (1, 400)]) == [.click, .doubleClick, .click])
        #expect(kinds([(1, 0), (1, 900)]) == [.click, .click])
        #expect(kinds([(1, 0), (2, 200)]) == [.click, .click])
    }
}
