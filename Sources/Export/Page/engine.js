// The program's engine, compiled to WebAssembly. PageEngine.swift lists the requests that it
// accepts.

// The engine of a site is a script, because a page on disk may load scripts but not fetch files.
function loadSharedEngine(src) {
  return new Promise((resolve, reject) => {
    const script = element('script', { src });
    script.addEventListener('load', () => resolve(window.sharedEngine));
    script.addEventListener('error', reject);
    document.head.append(script);
  });
}

class Engine {
  // `live` is what LivePage.swift writes.
  static async open(live) {
    const parts = live.file ? await loadSharedEngine(live.file) : live;
    const packed = Uint8Array.from(atob(parts.engine), (sign) => sign.charCodeAt(0));
    const stream = new Blob([packed]).stream().pipeThrough(new DecompressionStream('gzip'));
    const { instance } = await WebAssembly.instantiate(await new Response(stream).arrayBuffer());
    const engine = new Engine(instance.exports);
    for (const row of parts.language) engine.ask('learn', ...row);
    engine.ask('speak');
    return engine;
  }

  constructor(module) { this.module = module; }

  ask(...words) {
    const { malloc, free, ask, memory } = this.module;
    const request = new TextEncoder().encode(words.join('\0'));
    const place = malloc(request.length);
    new Uint8Array(memory.buffer).set(request, place);
    const start = ask(place, request.length);
    const bytes = new Uint8Array(memory.buffer, start);
    const answer = new TextDecoder().decode(bytes.subarray(0, bytes.indexOf(0)));
    free(place);
    free(start);
    return JSON.parse(answer);
  }

  // Starts a new cluster. Returns whether that worked.
  start(cluster) {
    this.ask('begin');
    return !this.ask('run', cluster).problem;
  }

  // Replays the author's inputs up to a stop. Returns whether the result matches the recorded
  // state.
  follow({ live, stops }, stop) {
    const [branch, moves, steps] = live.places[stop];
    if (!this.start(live.cluster)) return false;
    for (const [from, step, time, line] of live.lines[branch]) {
      if (from > moves) break;
      this.ask('reach', step, time);
      this.ask('run', line);
    }
    this.ask('reach', steps, stops[stop][1]);
    return !live.digests[stop] || live.digests[stop] === this.ask('digest').digest;
  }
}
