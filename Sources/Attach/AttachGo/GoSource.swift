import Platform

/// The source files of one Go package, without its tests.
struct GoSource {
    let folder: String
    /// Each file's text, by its name.
    let files: [String: String]

    /// - Parameter names: the files to read; nil for all in the folder.
    init(folder: String, names: [String]? = nil) {
        self.folder = folder
        let names =
            names
            ?? GoSource.names(in: folder).filter {
                $0.hasSuffix(".go") && !$0.hasSuffix("_test.go")
            }
        var files: [String: String] = [:]
        for name in names {
            files[name] = FileManager.default.contents(atPath: folder + "/" + name).map {
                String(decoding: $0, as: UTF8.self)
            }
        }
        self.files = files
    }

    /// The names in a folder, except those that Go ignores.
    static func names(in folder: String) -> [String] {
        let names = (try? FileManager.default.contentsOfDirectory(atPath: folder)) ?? []
        return names.filter { !$0.hasPrefix(".") && !$0.hasPrefix("_") }.sorted()
    }

    private var texts: [String] { files.sorted { $0.key < $1.key }.map(\.value) }

    func contains(_ text: String) -> Bool { files.values.contains { $0.offset(of: text) != nil } }

    /// The lines whose code contains a text, without comments and indentation.
    func lines(containing needle: String) -> [(file: String, number: Int, text: String)] {
        files.filter { $1.offset(of: needle) != nil }.sorted(by: <).flatMap { file, text in
            var found: [(file: String, number: Int, text: String)] = []
            var (number, isInComment) = (0, false)
            text.forEachLine { line in
                number += 1
                let start = line.offset(of: "//") ?? line.utf8.count
                if line.offset(of: "/*") ?? .max < start { isInComment = true }
                if line.offset(of: "*/") != nil { isInComment = false }
                guard !isInComment, line.offset(of: needle) ?? .max < start else { return }
                let code = String(decoding: line.utf8.prefix(start), as: UTF8.self)
                found.append((file, number, String(code.drop(while: \.isWhitespace))))
            }
            return found
        }
    }

    /// Whether a package with these files could be built at a path, because the module or the lab
    /// around that path has what it imports.
    func fitsCheckout(at path: String) -> Bool {
        if (path.parentFolder + "/labrpc").resolvedPath != nil { return true }
        for ancestor in sequence(first: path, next: { $0 == "/" ? nil : $0.parentFolder }) {
            guard let manifest = GoSource(folder: ancestor, names: ["go.mod"]).files["go.mod"]
            else { continue }
            let module = manifest.split(whereSeparator: \.isWhitespace).drop { $0 != "module" }
                .dropFirst().first
            return contains("\"\(module ?? "")/")
        }
        return false
    }

    /// The name in the package clause.
    var packageName: String? {
        let lines = texts.lazy.flatMap { $0.split(whereSeparator: \.isNewline) }
        let clause = lines.first { $0.hasPrefix("package ") && !$0.hasPrefix("package main") }
        return clause?.split(whereSeparator: \.isWhitespace).dropFirst().first.map(String.init)
    }

    /// The path of an imported package whose last component is `name`.
    func importPath(endingIn name: String) -> String? {
        for text in texts {
            guard let end = text.offset(of: "/\(name)\"") else { continue }
            let before = text.utf8.prefix(end).reversed().prefix { $0 != UInt8(ascii: "\"") }
            return String(decoding: before.reversed(), as: UTF8.self) + "/" + name
        }
        return nil
    }

    /// The lines of a top-level function, without comments and indentation.
    /// - Parameter signature: any part of the function's first line.
    func statements(ofFunction signature: String) -> [String]? {
        for text in texts where text.offset(of: signature) != nil {
            let lines = text.split(whereSeparator: \.isNewline)
                .drop { !($0.hasPrefix("func ") && $0.contains(signature)) }
            guard let first = lines.first else { continue }
            if first.hasSuffix("{}") { return [] }
            if first.hasSuffix("}") { return [String(first)] }
            return lines.dropFirst().prefix { !$0.hasPrefix("}") }
                .map { String($0.drop(while: \.isWhitespace)) }
                .filter { !$0.isEmpty && !$0.hasPrefix("//") }
        }
        return nil
    }
}

/// Source files are long, and the standard library's searches compare characters one by one.
extension String {
    /// The byte offset of the first occurrence.
    func offset(of needle: String) -> Int? {
        withCString { text in strstr(text, needle).map { UnsafePointer($0) - text } }
    }

    fileprivate func forEachLine(_ body: (String) -> Void) {
        withCString { text in
            var rest = text
            while rest.pointee != 0 {
                let line = UnsafeRawBufferPointer(start: rest, count: Int(strcspn(rest, "\n")))
                body(String(decoding: line, as: UTF8.self))
                rest += rest[line.count] == 0 ? line.count : line.count + 1
            }
        }
    }

    func replacingText(_ needle: String, with replacement: String) -> String {
        withCString { text in
            var (result, rest) = ("", text)
            while let found = strstr(rest, needle).map({ UnsafePointer($0) }) {
                let before = UnsafeRawBufferPointer(start: rest, count: found - rest)
                result += String(decoding: before, as: UTF8.self) + replacement
                rest = found + needle.utf8.count
            }
            return result + String(cString: rest)
        }
    }

    /// The path without its last component. A relative path stays relative.
    var parentFolder: String { URL(filePath: self).deletingLastPathComponent().relativePath }

    /// The absolute path of an existing file, in which only the last component may be a link.
    var resolvingParent: String {
        let name = URL(filePath: self).lastPathComponent
        let isNamed = split(separator: "/").last == name[...]
        guard isNamed, let parent = parentFolder.resolvedPath else { return resolvedPath ?? self }
        return URL(filePath: parent).appending(path: name).path
    }

    /// The absolute path without symbolic links; nil if there is no such file. On macOS, `URL`
    /// would remove the `/private` that Go reports.
    var resolvedPath: String? {
        guard let path = realpath(self, nil) else { return nil }
        defer { free(path) }
        return String(cString: path)
    }
}
