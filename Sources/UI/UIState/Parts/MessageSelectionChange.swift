import RaftSim

/// Which message a command leaves selected.
package struct MessageSelectionChange {
    /// The selected message, if the command has delivered, dropped or duplicated it.
    private var subject: Flight?
    private var isDuplication = false
    private let hadMessage: Bool
    private let sentBefore: Int

    /// - Parameter state: before the command.
    package init(by command: Command?, in state: ScreenState) {
        hadMessage = state.messageInFocus != nil
        sentBefore = state.world.network.sentCount
        guard case .message(let number, let order)? = command, number == state.messageInFocus,
            [.deliver, .drop, .duplicate].contains(order)
        else { return }
        subject = state.world.network.flight(number)
        isDuplication = order == .duplicate
    }

    /// - Parameter world: after the command.
    /// - Returns: nil if the selection stays.
    func nextMessage(in world: Simulation) -> Int? {
        let waiting: [Flight] = world.network.flights
        let firstNew: Int? = waiting.first { $0.number > sentBefore }?.number
        // An election or a proposal at the selected node leads back to the messages.
        guard let subject else { return world.pace == .manual && !hadMessage ? firstNew : nil }
        if isDuplication { return firstNew }
        guard world.network.flight(subject.number) == nil else { return nil }
        // A message is duplicated in order to see it arrive twice.
        let twin: Flight? = waiting.first { $0.isTwin(of: subject) }
        return (twin ?? waiting.first { $0.number > subject.number } ?? waiting.first)?.number
    }
}
