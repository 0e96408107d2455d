// Hosts the browser engine in Node.js for page_engine.py. Each input line is a request as a JSON
// array, and each output line the reply. The request `frame` gets the last frame instead, and
// `clock` sets the milliseconds of the host's clock, which otherwise stands still.
const { readFileSync } = require('node:fs');
const { createInterface } = require('node:readline');
const { gunzipSync } = require('node:zlib');

let engine;
let frame = null;
let now = 0;

const host = {
  clock: () => now,
  pause: () => {},
  draw(place, width, height, cursor) {
    const cells = [...new Uint32Array(engine.memory.buffer, place >>> 0, 4 * width * height)];
    frame = { cells, width, cursor };
  },
};

/**
 * @param {(string|number)[]} words
 * @returns {string} the reply, as JSON
 */
function ask(words) {
  const request = Buffer.from(words.join('\0'));
  const place = engine.malloc(request.length) >>> 0;
  new Uint8Array(engine.memory.buffer).set(request, place);
  const start = engine.ask(place, request.length) >>> 0;
  const bytes = Buffer.from(engine.memory.buffer, start);
  const reply = bytes.toString('utf8', 0, bytes.indexOf(0));
  engine.free(place);
  engine.free(start);
  return reply;
}

async function main() {
  const module = gunzipSync(readFileSync(process.argv[2]));
  engine = (await WebAssembly.instantiate(module, { host })).instance.exports;
  for await (const line of createInterface({ input: process.stdin })) {
    const request = JSON.parse(line);
    if (request[0] === 'clock') now = request[1];
    console.log(['frame', 'clock'].includes(request[0]) ? JSON.stringify(frame) : ask(request));
  }
}

main();
