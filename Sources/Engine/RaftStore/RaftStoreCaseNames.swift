// The names of cases, for reports and message keys. A browser has no reflection to find them.

extension ReadyPhase: CustomStringConvertible {
    public var description: String {
        switch self {
        case .idle: "idle"
        case .install: "install"
        case .persist: "persist"
        case .send: "send"
        case .apply: "apply"
        case .advance: "advance"
        }
    }
}

extension ChunkRefusal: CustomStringConvertible {
    public var description: String {
        switch self {
        case .checksum: "checksum"
        case .unknownTransfer: "unknownTransfer"
        case .diskFull: "diskFull"
        case .alreadyThere: "alreadyThere"
        case .wholeChecksum: "wholeChecksum"
        case .fileThere: "fileThere"
        case .notNewer: "notNewer"
        }
    }
}

extension RegionLocalState.Status: CustomStringConvertible {
    public var description: String {
        switch self {
        case .normal: "normal"
        case .applying: "applying"
        case .tombstone: "tombstone"
        }
    }
}
