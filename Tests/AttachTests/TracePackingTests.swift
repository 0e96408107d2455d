import AttachCore
import AttachTrials
import Testing

@Suite("Packing traces")
struct TracePackingTests {
    @Test("any text comes back unchanged, and a line's text is stored once")
    func roundTrip() {
        let values = ["7", "007", "-12", "18446744073709551615", #"\"}é\\"#, "0", "8"]
        let lines = values.map { #"{"line":61,"text":"x = {y}","result":"\#($0)"}"# }
        let json = Array(#"{"lines":[\#(lines.joined(separator: ","))]}"#.utf8)
        var packing = TracePacking()
        let (packed, templates) = packing.pack(json)
        for template in templates { packing.define(template) }
        #expect(packing.unpack(packed[...]) == json)
        #expect(packing.pack(json.map { $0 == UInt8(ascii: "6") ? $0 + 1 : $0 }).templates.isEmpty)
        #expect(packing.unpack("99,1 -1").isEmpty)
    }
}
