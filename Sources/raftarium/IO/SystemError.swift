import Platform

/// The error code of a failed system call.
struct SystemError: Error, CustomStringConvertible {
    let code: Int32

    var description: String { String(cString: strerror(code)) }

    /// The system's own message for an error that a library has wrapped.
    static func message(_ error: any Error) -> String {
        if let cocoa = error as? CocoaError, let reason = cocoa.underlying as? POSIXError {
            return SystemError(code: reason.code.rawValue).description
        }
        return "\(error)"
    }
}
