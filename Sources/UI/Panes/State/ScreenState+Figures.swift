import Localization
import Narrators
import RaftSim
import UIState

/// What a figure shows, and what a caption records of the view.
extension ScreenState {
    /// A question's figure must not give the answer away.
    package var gistOfFigure: String {
        if let own = focusedPage?.focus.headline { return own }
        guard !hasOpenQuestion else { return l10n.say("export.questionFigure") }
        return headline(l10n, tellsNext: false).text
    }

    /// A `look` at History or at the log lasts for many pages, so only a page's own view counts.
    package var paneInFigure: PaneName? {
        switch selection.focus {
        case .nodes: nil
        case .messages, .why, .snapshots, .invariants, .time: selection.focus
        case .history: selection.isPageView ? .history : nil
        // The card about the selected entry or ballot takes the place of History.
        case .log: selection.isPageView && CardView(in: self) != nil ? .history : nil
        }
    }

    package var shownPane: ShownView.Pane {
        if selectedCampaign != nil { return .ballots }
        // The list is the author's tool, and no part of the story.
        if isActionListOpen { return .nodes }
        let isBesideNodes: Bool =
            selection.focus == .nodes && selection.side != .messages
            && layout?.rect(of: .messages) != nil
        let showsSide: Bool = selection.focus == .messages || isBesideNodes
        let name: String = showsSide ? selection.side.rawValue : selection.focus.rawValue
        return ShownView.Pane(rawValue: name) ?? .nodes
    }

    /// The last row at the script's level of detail, as it is away from a stop.
    package var lastListedRow: EventRow? {
        story.lastRow(at: world.options.detail).map { number in
            latest.rows.indices.contains(number) ? latest.rows[number] : story.rows[number]
        }
    }

    package var latestEventNumber: Int { history.events.last?.number ?? 0 }

    /// How many events have followed a row's main one.
    package func age(ofRow row: Int) -> Int? {
        guard story.rows.indices.contains(row) else { return nil }
        return max(0, latestEventNumber - story.events[story.rows[row].headline].number)
    }
}
