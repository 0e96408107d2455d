import Narrators
import SideViews

/// What an overlay shows, apart from how it is drawn.
package enum OverlayContent {
    case page(TextPage)
    case inspection(MessageInspection)
    case comparison(ComparisonViewModel)
    case help(question: String, HelpReply?)
    case lessons(filter: String)
    case branches, themes, menu
}
