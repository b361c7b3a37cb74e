/** Loads the chunks of the command line with the bytecode cached by the build, because compiling is much of the cost of a short run. */
import type { Script } from 'node:vm';

const fs = process.getBuiltinModule('node:fs');
const path = process.getBuiltinModule('node:path');

type Require = (id: string) => unknown;
type ModuleWrapper = (exports: unknown, require: Require, module: unknown, filename: string, dirname: string) => void;

/** Where the bytecode of a chunk is cached. The name has a checksum of the source, because V8 itself only compares its length. */
export function bytecodePath(chunk: string, source: Buffer): string {
  const checksum = process.getBuiltinModule('node:zlib').crc32(source).toString(16);
  return path.join(path.dirname(chunk), `code-${process.versions.v8}-${process.arch}`, `${path.basename(chunk)}.${checksum}.bin`);
}

/** Compiles from source if the cache is missing or V8 rejects it. The build writes chunks in ASCII. */
export function compileChunk(chunk: string): Script {
  const source = fs.readFileSync(chunk);
  const cache = bytecodePath(chunk, source);
  const wrapped = `(function(exports,require,module,__filename,__dirname){${source.toString('latin1')}\n})`;
  const vm = process.getBuiltinModule('node:vm');
  // The cache stores this name for stack traces, so a full path would be that of the machine that made the build.
  const filename = `premortem/dist/cli/${path.basename(chunk)}`;
  return new vm.Script(wrapped, { filename, cachedData: fs.existsSync(cache) ? fs.readFileSync(cache) : undefined });
}

/** A `require` for the file `from` that loads relative paths as chunks and leaves the rest to Node. An ES module gives a promise. */
export function requireChunks(from: string, require: Require, onLoad?: (chunk: string, script: Script) => void): Require {
  const modules = new Map<string, { exports: unknown }>();
  function requireFrom(file: string): Require {
    return (id) => (id.startsWith('.') ? load(path.join(path.dirname(file), id)) : require(id));
  }
  function load(chunk: string): unknown {
    if (chunk.endsWith('.mjs')) return import(process.getBuiltinModule('node:url').pathToFileURL(chunk).href);
    const loaded = modules.get(chunk);
    if (loaded) return loaded.exports;
    const module = { exports: {} };
    modules.set(chunk, module);
    const script = compileChunk(chunk);
    (script.runInThisContext() as ModuleWrapper)(module.exports, requireFrom(chunk), module, chunk, path.dirname(chunk));
    onLoad?.(chunk, script);
    return module.exports;
  }
  return requireFrom(from);
}
