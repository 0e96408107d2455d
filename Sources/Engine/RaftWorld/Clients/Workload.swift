import RaftCore
import RaftStore

/// Clients that send requests by themselves. Each uses its own keys, or all share the same keys.
public struct Workload: Hashable, Sendable {
    /// The number of clients, 1…99; they are named `c1` and up.
    public var clients: Int
    /// The number of keys for each client, or for all together if shared, 1…1,000,000.
    public var keys: Int
    /// The share of requests that are writes, in parts per million; the others are reads.
    public var puts: Int
    /// Requests per client and virtual second, 1…1,000,000. A slow cluster gets fewer, because a
    /// client waits for its answer.
    public var rate: Int
    /// Whether all clients use the same keys.
    public var isShared: Bool
    /// Whether the commands are as short as a user's, such as `x=1`. All clients then use the same
    /// keys, and only write or read one.
    public var isShort = false

    public init(
        clients: Int = 3, keys: Int = 10, puts: Int = 500_000, rate: Int = 20,
        isShared: Bool = false
    ) {
        self.clients = clients
        self.keys = keys
        self.puts = puts
        self.rate = rate
        self.isShared = isShared
    }
}

/// The workload: clients that send commands on their own.
extension Simulation {
    mutating func set(_ new: Workload?, into trace: inout [Event]) -> InputRefusal? {
        workload = new
        record(.workloadChanged(clients: new?.clients ?? 0), at: .none, into: &trace)
        let count = new?.clients ?? 0
        if count > 0 { _ = indexOfClient(of: ClientID(count)) }
        for clientIndex in clients.indices {
            clients[clientIndex].isWorking = clientIndex < count
            guard clientIndex < count, clients[clientIndex].state == .idle, let new else {
                continue
            }
            let period = Microseconds(1_000_000 / new.rate)
            clients[clientIndex].nextDue =
                now + Duration(microseconds: period * Int64(clientIndex) / Int64(count))
            scheduleClient(clientIndex, at: clients[clientIndex].nextDue)
        }
        return nil
    }

    /// Begins a workload client's next command: a write, a read of one key, or a scan of all that
    /// it wrote.
    mutating func work(_ clientIndex: Int, into trace: inout [Event]) {
        guard let workload, clients[clientIndex].isWorking else { return }
        clients[clientIndex].nextDue =
            max(now, clients[clientIndex].nextDue)
            + Duration(microseconds: Microseconds(1_000_000 / workload.rate))
        guard !workload.isShort else {
            let command = KeyValueCommand([shortWork(workload, of: clientIndex)])
            return begin(command, at: clientIndex, into: &trace)
        }
        let operations =
            workload.isShared
            ? sharedWork(workload, of: clientIndex) : [ownWork(workload, of: clientIndex)]
        begin(KeyValueCommand(operations), at: clientIndex, into: &trace)
    }

    /// The keys are x, y, z, k4, k5 and so on, in turn. No value is ever written twice.
    private mutating func shortWork(_ workload: Workload, of clientIndex: Int)
        -> KeyValueCommand.Operation
    {
        let letters: [String] = ["x", "y", "z"]
        let count: Int = requests.count
        let number: Int = clients[clientIndex].sequence % workload.keys
        let key = Array((number < letters.count ? letters[number] : "k\(number + 1)").utf8)
        guard random.chance(partsPerMillion: workload.puts) else { return .get(key: key) }
        return .put(key: key, value: Array("\(count + 1)".utf8))
    }

    private mutating func ownWork(
        _ workload: Workload, of clientIndex: Int
    ) -> KeyValueCommand.Operation {
        let id = clients[clientIndex].id
        let number = random.next(below: workload.keys)
        if random.chance(partsPerMillion: workload.puts) {
            return .put(
                key: clients[clientIndex].workloadKey(number), value: nextValue(of: clientIndex))
        }
        if random.chance(partsPerMillion: 500_000) {
            return .get(key: clients[clientIndex].workloadKey(number))
        }
        return .scan(KeyRange(start: Array("\(id) ".utf8), end: Array("\(id)!".utf8)))
    }

    /// With shared keys a client also sometimes deletes a key, or reads and writes it in one
    /// command. The answer to such a command has to be remembered exactly.
    private mutating func sharedWork(
        _ workload: Workload, of server: Int
    ) -> [KeyValueCommand.Operation] {
        let key = Client.workloadKey(random.next(below: workload.keys), of: "all")
        guard random.chance(partsPerMillion: workload.puts) else {
            return random.chance(partsPerMillion: 800_000)
                ? [.get(key: key)]
                : [.scan(KeyRange(start: Array("all ".utf8), end: Array("all!".utf8)))]
        }
        let put = KeyValueCommand.Operation.put(key: key, value: nextValue(of: server))
        return switch random.next(below: 8) {
        case 0: [.delete(key: key)]
        case 1, 2: [.get(key: key), put]
        default: [put]
        }
    }

    /// The client's next value. No value is ever written twice.
    private func nextValue(of clientIndex: Int) -> [UInt8] {
        Array("x \(clients[clientIndex].id.rawValue) \(clients[clientIndex].sequence + 1) y".utf8)
    }
}
