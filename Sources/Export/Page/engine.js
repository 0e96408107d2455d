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

// The point in the author's run that a stop shows. Unlike a stop's number, it survives new captions.
function pointOfStop({ live, stops }, stop) {
  const [branch, moves, steps] = live.places[stop];
  return { branch, moves, steps, time: stops[stop][1] };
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

  // Goes to a stop. Returns whether the result matches the recorded state.
  follow(page, stop) {
    const digest = page.live.digests[stop];
    return this.replay(page.live, pointOfStop(page, stop)) && (!digest || digest === this.digest);
  }

  get digest() { return this.ask('digest').digest; }

  // Replays the author's inputs up to a point. Returns whether the cluster has started.
  replay(live, point) {
    if (!this.start(live.cluster)) return false;
    for (const [from, step, time, line] of live.lines[point.branch] ?? []) {
      if (from > point.moves) break;
      this.ask('reach', step, time);
      this.ask('run', line);
    }
    this.ask('reach', point.steps, point.time);
    return true;
  }
}
