// Loads the parts of the engine: its core, the help, and the languages. Each part is a script, because
// a page on disk may load scripts but not fetch files. PageEngineFile.swift writes them.

/**
 * @typedef {object} EnginePart
 * @property {string} packed Compressed with gzip and encoded in Base64: the module, or else `Files`.
 * @property {ProgramRequest[]} [setup] Only of the core: the requests that set the language and the theme.
 * @property {string[]} [languages] Only of the core: the codes of the languages that are parts.
 * @typedef {Record<string, string>} Files The texts of embedded files, by path.
 * @typedef {{module: WebAssembly.Module, files: Files, setup: ProgramRequest[]}} CompiledEngine
 */

/** @type {Map<string, EnginePart>} */
const receivedParts = new Map();

/**
 * A part's script calls this.
 * @param {string} name
 * @param {Omit<EnginePart, 'packed'>} fields
 * @param {() => void} holder Has `packed` as a comment, which takes less time to parse than a string.
 *   The comment begins with an exclamation mark, so that a minifier keeps it.
 */
function receivePart(name, fields, holder) {
  const source = `${holder}`;
  const packed = source.slice(source.indexOf('!') + 1, source.lastIndexOf('*'));
  receivedParts.set(name, { ...fields, packed });
  window.dispatchEvent(new Event(`part-${name}`));
}
Object.assign(window, { receivePart });

/** @type {(target: EventTarget, ...names: string[]) => Promise<unknown>} */
function firstEvent(target, ...names) {
  return new Promise((resolve) => names.forEach((name) => target.addEventListener(name, resolve, { once: true })));
}

/** Runs the file of a part on a site, unless that fails. @param {string} name */
async function runFileOfPart(name) {
  // A script that is added earlier counts as part of the page, and keeps the tab's spinner busy.
  if (document.readyState !== 'complete') await firstEvent(window, 'load');
  // The query keeps a browser from using the cached file of an earlier export.
  const script = element('script', { src: `engine-${name}.js?${data.live.version}` });
  document.head.append(script);
  await firstEvent(script, 'load', 'error');
}

/** @param {string} name */
async function loadPart(name) {
  if (!receivedParts.has(name)) {
    // A page that is not part of a site ends with the scripts of all parts.
    if (data.live.version) await runFileOfPart(name);
    else if (document.readyState !== 'complete') await firstEvent(window, `part-${name}`, 'load');
  }
  const part = receivedParts.get(name);
  if (!part) throw new Refusal(say('noPart', { file: `engine-${name}.js` }));
  return part;
}

/** @type {(name: string) => Promise<Files>} */
const loadFiles = async (name) => unpack((await loadPart(name)).packed, 'application/json').json();

/** @param {string} base64 */
function bytesOf(base64) {
  // Only newer browsers have it, and it is many times faster.
  const fromBase64 = Reflect.get(Uint8Array, 'fromBase64');
  if (fromBase64) return fromBase64(base64);
  const text = atob(base64);
  const bytes = new Uint8Array(text.length);
  for (let index = 0; index < text.length; index++) bytes[index] = text.charCodeAt(index);
  return bytes;
}

/**
 * @param {string} base64 Of bytes that gzip has compressed.
 * @param {string} type The media type of the result.
 */
function unpack(base64, type) {
  const stream = new Response(bytesOf(base64)).body?.pipeThrough(new DecompressionStream('gzip'));
  return new Response(stream, { headers: { 'Content-Type': type } });
}

/**
 * Loads what the first frame needs.
 * @returns {Promise<CompiledEngine>}
 */
async function compileEngine() {
  const { packed, setup: own = [], languages = [] } = await loadPart('core');
  const setup = data.live.language ? [...own, ['language', data.live.language]] : own;
  const names = languages.filter((code) => setup.some(([, value]) => value === code));
  // In an older browser, the module can't wait for the help in the middle of a request.
  if (!('Suspending' in WebAssembly)) names.push('help');
  const compiling = WebAssembly.compileStreaming(unpack(packed, 'application/wasm'));
  const [module, ...parts] = await Promise.all([compiling, ...names.map(loadFiles)]);
  return { module, files: Object.assign({}, ...parts), setup };
}

/** Loads the help for a program that is waiting for it. */
class HelpLoader {
  constructor() {
    /** @type {Promise<Files | null> | null} The load that is under way. */
    this.attempt = null;
    /** Stops the waiting for that load, but not the load. */
    this.giveUp = () => {};
  }

  /** Returns no files if it fails, and a notice says so. */
  async load() {
    showNotice(say('loadingHelp'));
    this.attempt ??= new Promise((resolve) => {
      this.giveUp = () => resolve(null);
      loadFiles('help').catch(() => null).then((files) => {
        this.attempt = null;
        resolve(files);
      });
    });
    const files = await this.attempt;
    showNotice(files ? '' : say('noHelp'));
    return files ?? {};
  }
}
