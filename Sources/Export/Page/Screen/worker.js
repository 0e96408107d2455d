// Runs the module in a worker, so that a long command never freezes the page. This script shares
// nothing with the page's others. program.js is the other side.

/**
 * @typedef {object} ModuleExports
 * @property {WebAssembly.Memory} memory
 * @property {(size: number) => number} malloc
 * @property {(place: number) => void} free
 * @property {(place: number, length: number) => number | Promise<number>} ask
 */

const NUMBERS_PER_CELL = 4;

/** @type {ModuleExports} */
let program;
/** @type {Record<string, string>} The texts of the embedded files that the page has loaded, by path. */
const files = {};
/** @type {Map<string, number>} Where each of them is in the module's memory, once it has been read. */
const placesOfFiles = new Map();
/** Continues the request that waits for the help. @type {(value?: unknown) => void} */
let onFiles = () => {};
/** A request may wait, and the later ones must not overtake it. */
let earlierRequests = Promise.resolve();

/** Copies a text into the module's memory, with a zero byte after it. @param {string} text */
function store(text) {
  const bytes = new TextEncoder().encode(`${text}\0`);
  const place = program.malloc(bytes.length) >>> 0;
  new Uint8Array(program.memory.buffer).set(bytes, place);
  return { place, length: bytes.length - 1 };
}

/** Reads a text that ends with a zero byte. @param {number} place */
function textAt(place) {
  const bytes = new Uint8Array(program.memory.buffer, place >>> 0);
  return new TextDecoder().decode(bytes.subarray(0, bytes.indexOf(0)));
}

/** @param {string} path */
function placeOfFile(path) {
  if (!(path in files)) return store('').place;
  const place = placesOfFiles.get(path) ?? store(files[path]).place;
  placesOfFiles.set(path, place);
  return place;
}

/**
 * The page loads the language before the module starts, so only the help can be missing.
 * @param {string} path
 */
async function placeOfFileOnceLoaded(path) {
  if (!(path in files)) {
    self.postMessage({ needsHelp: true });
    await new Promise((resolve) => onFiles = resolve);
  }
  return placeOfFile(path);
}

// With these, the module can wait for a promise. An older browser has neither.
const Suspending = Reflect.get(WebAssembly, 'Suspending');
const promising = Reflect.get(WebAssembly, 'promising');

const host = {
  clock: () => performance.now(),

  file: Suspending
    ? new Suspending((/** @type {number} */ place) => placeOfFileOnceLoaded(textAt(place)))
    : (/** @type {number} */ place) => placeOfFile(textAt(place)),

  /** @param {number} pause In milliseconds. */
  pause: (pause) => self.postMessage({ pause }),

  /** @type {(...numbers: number[]) => void} */
  draw(place, columns, rows, cursor, textPlace, textLength) {
    const count = NUMBERS_PER_CELL * columns * rows;
    const cells = new Uint32Array(program.memory.buffer, place >>> 0, count).slice();
    const text = new TextDecoder().decode(new Uint8Array(program.memory.buffer, textPlace >>> 0, textLength));
    const [paper, ...outlines] = text.trimEnd().split('\n');
    self.postMessage({ frame: { cells, columns, rows, cursor, paper, outlines } }, { transfer: [cells.buffer] });
  },
};

/** @param {WebAssembly.Module} module */
function start(module) {
  const exports = /** @type {ModuleExports} */ (new WebAssembly.Instance(module, { host }).exports);
  program = { ...exports, ask: promising?.(exports.ask) ?? exports.ask };
}

/** @param {(string | number)[]} words */
async function ask(words) {
  // Zero bytes separate the words, so foreign text must not have any.
  const request = store(words.map((word) => `${word}`.replaceAll('\0', '\uFFFD')).join('\0'));
  const place = await program.ask(request.place, request.length);
  const reply = textAt(place);
  program.free(request.place);
  program.free(place);
  return JSON.parse(reply);
}

/** @param {(string | number)[][]} requests */
async function answer(requests) {
  try {
    const replies = [];
    for (const request of requests) replies.push(await ask(request));
    self.postMessage({ replies });
  } catch {
    // The module has trapped, or has run out of memory.
    self.postMessage({ replies: null });
  }
}

self.addEventListener('message', ({ data: message }) => {
  if (message.module) start(message.module);
  if (message.files) {
    Object.assign(files, message.files);
    onFiles();
  }
  if (message.requests) earlierRequests = earlierRequests.then(() => answer(message.requests));
});
