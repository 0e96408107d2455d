// The program, compiled to WebAssembly and running in a worker. BrowserEngine.md lists its requests.

/** @typedef {(string | number)[]} ProgramRequest */

/**
 * The reply to `open`, `turn`, `line` and `save`.
 * @typedef {object} ProgramState
 * @property {string} [problem] Why it refused to open something.
 * @property {number} [wait] Milliseconds until the next turn.
 * @property {{id: number, text: string}[]} [recorded] Text to append to each recording.
 * @property {number} id The recording that is on the screen.
 * @property {string} moment
 * @property {string} [lesson]
 * @property {string} [digest]
 * @property {string} [copied]
 * @property {string[]} [lines]
 * @property {string} [unread] The pasted lines that linear mode has not run, because the first has failed.
 * @property {Frame['clusters']} [clusters] Those of the last frame.
 * @property {boolean} [hasWork]
 * @property {boolean} [hasGoals]
 * @property {boolean} [isSolved]
 * @property {boolean} [mayLink]
 * @property {boolean} [isTyping]
 * @property {boolean} [isPlaying]
 * @property {boolean} [hasQuit]
 */

/**
 * What PageEngineFile.swift writes: the module or its file, and the requests that set its
 * language and its theme.
 * @typedef {{file?: string, language?: string, engine: string, setup: ProgramRequest[]}} EngineFile
 * @typedef {{module: WebAssembly.Module, setup: ProgramRequest[]}} CompiledEngine
 */

/**
 * @param {string} base64 Of bytes that gzip has compressed.
 * @param {string} type The media type of the result.
 */
function unpack(base64, type) {
  const text = atob(base64);
  const bytes = new Uint8Array(text.length);
  for (let index = 0; index < text.length; index++) bytes[index] = text.charCodeAt(index);
  const stream = new Response(bytes).body?.pipeThrough(new DecompressionStream('gzip'));
  return new Response(stream, { headers: { 'Content-Type': type } });
}

/**
 * The engine of a site is a script, because a page on disk may load scripts but not fetch files.
 * @param {string} src
 * @returns {Promise<EngineFile>}
 */
function loadSharedEngine(src) {
  return new Promise((resolve, reject) => {
    const script = element('script', { src });
    script.addEventListener('load', () => resolve(Reflect.get(window, 'sharedEngine')));
    script.addEventListener('error', reject);
    document.head.append(script);
  });
}

/**
 * @param {EngineFile} source
 * @returns {Promise<CompiledEngine>}
 */
async function compileEngine(source) {
  const { engine, setup } = source.file ? await loadSharedEngine(source.file) : source;
  const module = await WebAssembly.compileStreaming(unpack(engine, 'application/wasm'));
  return { module, setup: source.language ? [...setup, ['language', source.language]] : setup };
}

const WORKER_ADDRESS = URL.createObjectURL(new Blob([$('worker').textContent], { type: 'text/javascript' }));

class Program {
  /** @param {CompiledEngine} engine */
  constructor({ module, setup }) {
    this.worker = new Worker(WORKER_ADDRESS);
    /** @type {((replies: unknown[] | null) => void)[]} One for each unanswered call of `ask`. */
    this.waiting = [];
    /** @type {(output: ScreenOutput) => void} */
    this.onOutput = () => {};
    this.worker.addEventListener('message', ({ data: message }) => {
      if ('replies' in message) this.waiting.shift()?.(message.replies);
      else this.onOutput(message);
    });
    this.worker.addEventListener('error', () => this.stop());
    this.ask(setup, module);
  }

  get isBusy() { return this.waiting.length > 0; }

  /**
   * @param {ProgramRequest[]} requests
   * @param {WebAssembly.Module} [module] Only for the first call.
   * @returns {Promise<unknown[] | null>} A reply to each; null if the program has stopped.
   */
  ask(requests, module) {
    this.worker.postMessage({ module, requests });
    return new Promise((resolve) => this.waiting.push(resolve));
  }

  /** @param {ProgramRequest[]} requests The last one must be answered with the state. */
  async stateAfter(requests) {
    return /** @type {ProgramState | undefined} */ ((await this.ask(requests))?.at(-1));
  }

  stop() {
    this.worker.terminate();
    this.onOutput = () => {};
    for (const resolve of this.waiting.splice(0)) resolve(null);
  }
}
