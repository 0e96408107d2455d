import RaftCore
import RaftStore

/// The value of an option.
public enum OptionValue: Hashable, Sendable {
    case duration(Duration)
    case range(DurationRange)
    case number(Int)
    /// In bytes.
    case size(ByteCount)
    case machine(Machine)
    case keys(KeyRange)
    /// In parts per million.
    case share(Int)
    case flag(Bool)
    case reads(ReadMode)
    case start(Position)
    /// nil lets the script decide.
    case engine(Engine?)
    case speed(Speed)
    case detail(Detail)
    case words(Wording)
    case timeouts(TimeoutMode)
    /// nil keeps the pace of the `cluster` line.
    case pace(Pace?)
}

extension OptionValue: CustomStringConvertible {
    public var description: String {
        switch self {
        case .duration(let duration): duration.description
        case .range(let range): range.description
        case .number(let number): String(number)
        case .size(let bytes): bytes == 0 ? "0" : Quantity.size.text(bytes)
        case .machine(let machine): machine.rawValue
        case .keys(let range):
            "\(String(decoding: range.start, as: UTF8.self)).."
                + String(decoding: range.end, as: UTF8.self)
        case .share(let parts): Quantity.share.text(parts)
        case .reads(let mode): mode.word
        case .flag(let isOn): isOn ? "on" : "off"
        case .start(let position): "\(position.index)/\(position.term)"
        case .engine(let engine): engine.map { "\($0.rawValue)" } ?? "auto"
        case .speed(let speed): speed.description
        case .detail(let detail): detail.rawValue
        case .words(let words): words.rawValue
        case .timeouts(let mode): mode.rawValue
        case .pace(let pace): (pace ?? .auto).rawValue
        }
    }
}

/// What values an option takes.
package enum OptionKind: Sendable {
    case duration(low: Duration, high: Duration)
    case range
    case number(ClosedRange<Int>)
    case size(ClosedRange<ByteCount>)
    case machine
    case keys
    case share
    case flag
    case reads
    case start
    case engine
    case speed
    case detail
    case words
    case timeouts
    case pace

    /// The values that are words.
    package var words: [String] {
        switch self {
        case .flag: ["on", "off"]
        case .reads: ReadMode.allCases.map { $0.word }
        case .speed: ["auto", "1x"]
        case .detail: Detail.allCases.map { $0.rawValue }
        case .words: Wording.allCases.map { $0.rawValue }
        case .timeouts: TimeoutMode.allCases.map { $0.rawValue }
        case .pace: [Pace.auto.rawValue, Pace.manual.rawValue]
        case .machine: Machine.allCases.map { $0.rawValue }
        case .engine: ["auto"] + Engine.allCases.map { "\($0.rawValue)" }
        case .duration, .range, .number, .size, .share, .start, .keys: []
        }
    }

    /// The placeholder for the value in a usage line, such as `SHARE`.
    var placeholder: String {
        switch self {
        case .duration: "DURATION"
        case .range: "RANGE"
        case .number: "N"
        case .size: "SIZE"
        case .share: "SHARE"
        case .keys: "KEYS"
        case .start: "INDEX/TERM"
        case .flag, .reads, .machine, .engine, .speed, .detail, .words, .timeouts, .pace:
            words.joined(separator: "|")
        }
    }
}

extension ReadMode {
    /// The keyword in the script language.
    public var word: String {
        switch self {
        case .quorum: "quorum"
        case .lease: "lease"
        }
    }
}
