import Debugger
import Narrators
import RaftSim

/// The manual pace, at which the user chooses each message. While the Messages view is open, either
/// a message or a node is selected, so that each key has one target.
extension ScreenState {
    /// Whether `set` has stopped the clock, and nothing recorded lies ahead.
    package var isClockStoppedAtTip: Bool { world.options.pace == .manual && history.isAtTip }

    /// Whether the waiting messages are listed for the user to choose from.
    package var isChoosing: Bool { world.pace == .manual && selection.isAmongMessages }

    /// Whether a node has taken the selection from the listed messages.
    package var hasChosenNode: Bool {
        isChoosing && selectedNode != nil && selection.message == nil
    }

    /// Whether the key that delivers a message has to select one first.
    package var lacksChoice: Bool {
        world.pace == .manual && messageInFocus == nil && !world.network.isEmpty
    }

    /// Whether Why has covered the list, which returns when Why closes.
    package var hasInterruptedChoice: Bool {
        world.pace == .manual && selection.focus == .why && selection.message != nil
    }

    /// Opens the list, and selects a message in place of a node.
    package mutating func startChoosing() {
        selection.show(side: .messages)
        selection.isZoomed = false
        selectedNode = nil
        keepChoice()
    }

    /// Selects the oldest message if nothing else is selected.
    package mutating func keepChoice() {
        guard isChoosing, !isOnScript, chrome.namesKeys else { return }
        if messageInFocus != nil {
            if selectedNode != nil { selectedNode = nil }
        } else if selectedNode == nil {
            let oldest: Int? = world.network.numbersInFlight.first
            if selection.message != oldest { selection.message = oldest }
        }
    }

    /// Moves the selection on after a command.
    package mutating func moveOn(after action: MessageSelectionChange) {
        guard !world.isObserved, selection.isAmongMessages,
            let next = action.nextMessage(in: world)
        else { return }
        if hasChosenNode { input.returnedToMessages = history.place }
        selection.message = next
    }
}
