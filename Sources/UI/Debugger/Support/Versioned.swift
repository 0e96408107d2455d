import RaftSim
import Synchronization

/// A part of the player or of the model: its copies share their storage, and it gets a new
/// revision whenever it may have changed.
///
/// A cache compares the revision, such as `$runner`, to see whether it is still valid. Any mutating
/// access counts as a change, so code that runs on every key first checks whether it has anything
/// to do.
@propertyWrapper @usableFromInline
package struct Versioned<Value: Sendable>: Sendable {
    @usableFromInline var value: Shared<Value>
    /// Parts with the same revision hold the same value.
    @usableFromInline package internal(set) var projectedValue = Revision()

    @usableFromInline package init(wrappedValue: Value) {
        value = Shared(wrappedValue: wrappedValue)
    }

    @inlinable package var wrappedValue: Value {
        _read { yield value.wrappedValue }
        _modify {
            projectedValue = Revision()
            yield &value.wrappedValue
        }
    }
}

/// Identifies one change; no two changes have the same revision.
@usableFromInline
package struct Revision: Equatable, Sendable {
    private static let count = Atomic(0)

    private let number: Int = count.wrappingAdd(1, ordering: .relaxed).newValue

    @usableFromInline init() {}
}
