import RaftCore

/// Translates between the names that the screen gives to nodes, such as `S1` or `(a)`, and the IDs
/// of the script language, such as `n1`.
///
/// Only the parser knows where a line has a node, so it is asked. A word stands for a node if the
/// parser treats an ID there differently from a word that is none. In `propose S1 put x S2`, the
/// first name does, because `propose __` is an error. The second is a value, and stays as it is.
package struct NodeNames: Sendable {
    /// What kind of input is read.
    package enum Form: Sendable {
        /// A line of script.
        case line
        case condition
        case nodes
        /// Words of which any may be a node, and none is data. Text with quotes has no nodes.
        case words
    }

    /// A part of the input: a word that may stand for a node, or what is between two such words.
    private struct Piece {
        let text: Substring
        var node: NodeID?
    }

    private let names: [String]

    /// - Parameter names: by node; empty if the cluster has none.
    package init(_ names: [String]) { self.names = names }

    /// The text with IDs in place of names. The name `(a)` may be typed as `a`, except in `.words`.
    package func resolving(_ text: String, as form: Form = .line) -> String {
        guard !names.isEmpty else { return text }
        var spellings: [(text: String, node: NodeID)] = []
        for (name, node) in zip(names, NodeSet(first: names.count)) {
            spellings.append((name, node))
            if form != .words, name.first == "(", name.last == ")" {
                spellings.append((String(name.dropFirst().dropLast()), node))
            }
        }
        return pieces(of: text, as: form, spellings).map { piece in
            piece.node?.description ?? String(piece.text)
        }.joined()
    }

    /// The text with names in place of IDs.
    package func displaying(_ text: String, as form: Form = .line) -> String {
        guard !names.isEmpty else { return text }
        let spellings = NodeSet(first: names.count).map { (text: $0.description, node: $0) }
        return pieces(of: text, as: form, spellings).map { piece in
            piece.node.map { names[$0.arrayIndex] } ?? String(piece.text)
        }.joined()
    }

    /// Splits the input. Only the pieces at which its form has a node get one.
    private func pieces(of text: String, as form: Form, _ spellings: [(text: String, node: NodeID)])
        -> [Piece]
    {
        var pieces: [Piece] = []
        for word in text.split(separator: " ", omittingEmptySubsequences: false) {
            if !pieces.isEmpty { pieces.append(Piece(text: " ")) }
            if form == .words {
                let node: NodeID? = spellings.first { $0.text == word }?.node
                pieces.append(Piece(text: word, node: text.contains("\"") ? nil : node))
            } else {
                pieces += Self.candidates(in: word, spellings)
            }
        }
        guard form != .words else { return pieces }
        var words: [String] = pieces.map { $0.node?.description ?? String($0.text) }
        for index in pieces.indices where pieces[index].node != nil {
            guard !Self.expectsNode(at: index, among: words, as: form) else { continue }
            pieces[index].node = nil
            words[index] = String(pieces[index].text)
        }
        return pieces
    }

    /// Finds the spellings in a word such as `S1.term` or `S1,S2`.
    private static func candidates(in word: Substring, _ spellings: [(text: String, node: NodeID)])
        -> [Piece]
    {
        let afterName: Substring = word.drop { $0.isLetter || $0 == "-" }
        let setsOption: Bool = afterName.hasPrefix("=") && !afterName.hasPrefix("==")
        guard !setsOption, !word.isEmpty else { return [Piece(text: word)] }
        var pieces: [Piece] = []
        var rest: Substring = word
        while let first = rest.first {
            let fitting = spellings.filter {
                !$0.text.isEmpty && rest.hasPrefix($0.text)
                    && rest.dropFirst($0.text.count).first.map(isInName) != true
            }
            let longest = fitting.max { $0.text.count < $1.text.count }
            let other: Substring = isInName(first) ? rest.prefix(while: isInName) : rest.prefix(1)
            let piece = Piece(text: longest?.text[...] ?? other, node: longest?.node)
            pieces.append(piece)
            rest = rest.dropFirst(piece.text.count)
        }
        return pieces
    }

    private static func isInName(_ character: Character) -> Bool {
        character.isLetter || character.isNumber || character == "_"
    }

    /// - Parameter words: the parts of the input, with an ID at `index`.
    private static func expectsNode(at index: Int, among words: [String], as form: Form) -> Bool {
        var others: [String] = words
        // The same length keeps the columns of later errors.
        others[index] = String(repeating: "_", count: words[index].count)
        guard let withOther = error(in: others.joined(), as: form) else { return false }
        guard let withID = error(in: words.joined(), as: form) else { return true }
        return withID.column != withOther.column || withID.problem != withOther.problem
    }

    private static func error(in text: String, as form: Form) -> ParseError? {
        do throws(ParseError) {
            switch form {
            case .line: _ = try SessionParser().parseLine(text)
            case .condition: _ = try SessionParser.condition(in: text[...])
            case .nodes: _ = try SessionParser.nodes(in: text[...])
            case .words: break
            }
            return nil
        } catch {
            return error
        }
    }
}
