import Synchronization

/// A line on the terminal that is renewed every second while its creator is blocked.
final class WaitingLine: Sendable {
    private let isShown = Mutex(true)

    /// - Parameter text: gets the seconds that have passed.
    init(_ text: @escaping @Sendable (Int) -> String) {
        showProgress(text(0))
        Task.detached { [self] in
            for seconds in 1... {
                try? await Task.sleep(for: .seconds(1))
                let goesOn: Bool = isShown.withLock { isShown in
                    if isShown { showProgress(text(seconds)) }
                    return isShown
                }
                if !goesOn { return }
            }
        }
    }

    /// Clears the line.
    func end() {
        isShown.withLock { $0 = false }
        showProgress(nil)
    }
}
