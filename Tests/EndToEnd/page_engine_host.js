// Hosts the browser engine in Node.js for page_engine.py. Each input line is a request as a JSON
// array, and each output line the reply. The request `frame` gets the last frame instead, and
// `clock` sets the milliseconds of the host's clock, which otherwise stands still.
const { readFileSync } = require('node:fs');
const { createInterface } = require('node:readline');
const { gunzipSync } = require('node:zlib');

let engine;
let frame = null;
let now = 0;
// The texts of the engine's other parts, and where each is in the module's memory once it is read.
const files = {};
const placesOfFiles = {};

const host = {
  clock: () => now,
  pause: () => {},
  file(place) {
    const path = textAt(place);
    return placesOfFiles[path] ??= store(Buffer.from(`${files[path]}\0`));
  },
  draw(place, width, height, cursor) {
    const cells = [...new Uint32Array(engine.memory.buffer, place >>> 0, 4 * width * height)];
    frame = { cells, width, cursor };
  },
};

/** @param {Buffer} bytes */
function store(bytes) {
  const place = engine.malloc(bytes.length) >>> 0;
  new Uint8Array(engine.memory.buffer).set(bytes, place);
  return place;
}

/** @param {number} place */
function textAt(place) {
  const bytes = Buffer.from(engine.memory.buffer, place >>> 0);
  return bytes.toString('utf8', 0, bytes.indexOf(0));
}

/**
 * Puts the other parts into `files`.
 * @param {Buffer} file
 * @returns {Buffer} the module
 */
function unpack(file) {
  const [, ...parts] = file.toString('latin1', 10, file.indexOf(0, 10)).split(' ');
  let end = file.length;
  for (const part of parts.reverse()) {
    const start = end - Number(part.split(':')[1]);
    Object.assign(files, JSON.parse(gunzipSync(file.subarray(start, end))));
    end = start;
  }
  return gunzipSync(file.subarray(0, end));
}

/**
 * @param {(string|number)[]} words
 * @returns {string} the reply, as JSON
 */
function ask(words) {
  const request = Buffer.from(words.join('\0'));
  const place = store(request);
  const start = engine.ask(place, request.length) >>> 0;
  const reply = textAt(start);
  engine.free(place);
  engine.free(start);
  return reply;
}

async function main() {
  const module = unpack(readFileSync(process.argv[2]));
  engine = (await WebAssembly.instantiate(module, { host })).instance.exports;
  for await (const line of createInterface({ input: process.stdin })) {
    const request = JSON.parse(line);
    if (request[0] === 'clock') now = request[1];
    console.log(['frame', 'clock'].includes(request[0]) ? JSON.stringify(frame) : ask(request));
  }
}

main();
