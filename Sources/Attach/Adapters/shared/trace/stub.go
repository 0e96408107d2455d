package trace

// The build provides the instrumenter's table of lines.
const table = "{}"
