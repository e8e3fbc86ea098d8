/**
 * Runs a bundle with V8's compiled code from an earlier run, which halves the startup time. Node's own
 * compile cache gains half as much, because it is created before the code runs. It therefore lacks all
 * functions that V8 compiles on their first call.
 *
 * The cache is optional, so an unusable file or folder is ignored.
 */
import { mkdirSync, readdirSync, readFileSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { dirname, join } from 'node:path';
import { Script } from 'node:vm';
import { crc32 } from 'node:zlib';
import { getUserCacheFolder } from '../files/userCacheFolder.ts';

/** The exports of a bundle that `runWithCodeCache` can run. */
interface BundleExports {
  /** Resolves when the bundle has run the code that the next start will need. */
  readonly warmedUp: Promise<unknown>;
}

interface LoadedBundle<Exports> {
  readonly exports: Exports;
  /** Stores the code that V8 has compiled so far, unless the cache already has this bundle. */
  readonly saveCache: () => void;
}

/** An event of `process`, because a launcher shares no modules with its bundle. */
export const flagsWillChange = 'eddy.flagsWillChange';

/** A file has about 2 MB. The oldest files are deleted first. */
const maxFiles = 20;
/** A file starts with the CRC-32 of the rest, because V8 can crash on damaged data. */
const checksumBytes = 4;

/** Runs the CommonJS bundle at `path`. Resolves when it has warmed up and its code is cached. */
export async function runWithCodeCache(path: string, name: string): Promise<void> {
  const bundle = loadWithCodeCache<BundleExports>(path, name);
  // `process.exit` can end a successful run first, for example in `eddy mcp` or in `eddy read | head`.
  const saveOnSuccess = (exitCode: number): void => {
    if (exitCode === 0) bundle.saveCache();
  };
  process.once('exit', saveOnSuccess);
  await bundle.exports.warmedUp;
  process.off('exit', saveOnSuccess);
  bundle.saveCache();
}

/**
 * Loads the CommonJS bundle at `path`.
 * @param name the cache entry; uses of a bundle that run different code should have different names
 */
export function loadWithCodeCache<Exports>(path: string, name: string): LoadedBundle<Exports> {
  const source = readFileSync(path);
  const cacheFile = getCacheFile(name, source);
  const cachedData = cacheFile === undefined ? undefined : readCache(cacheFile);
  const wrapped = `(function (module, require, __filename, __dirname) {${source}\n})`;
  const script = new Script(wrapped, { filename: path, ...(cachedData && { cachedData }) });
  const module = { exports: {} as Exports };
  script.runInThisContext()(module, createRequire(path), path, dirname(path));
  // V8 rejects code that was compiled with other flags.
  let isCached = cachedData !== undefined && script.cachedDataRejected !== true;
  const saveCache = (): void => {
    if (cacheFile !== undefined && !isCached) writeCache(cacheFile, script);
    isCached = true;
  };
  // The next start has the initial flags again.
  if (!isCached) process.once(flagsWillChange, saveCache);
  return { exports: module.exports, saveCache };
}

/**
 * Returns undefined if caching is off. The files contain executable code, so they are never stored in
 * `EDDY_CACHE_DIR`, which can be inside a repository or shared between CI jobs.
 */
function getCacheFile(name: string, source: Buffer): string | undefined {
  if (process.env.NODE_DISABLE_COMPILE_CACHE) return undefined;
  try {
    // V8 compares only the length of the source, so the name identifies its content.
    const file = `${name}-${crc32(source).toString(16)}-${process.versions.v8}-${process.arch}`;
    return join(getUserCacheFolder(), 'code', file);
  } catch {
    // The user has no home folder, or Node is older than 20.15 and has no `crc32`.
    return undefined;
  }
}

function readCache(file: string): Buffer | undefined {
  try {
    // Never run another user's code, for example under `sudo` with an unchanged HOME.
    if (process.getuid !== undefined && statSync(file).uid !== process.getuid()) return undefined;
    const content = readFileSync(file);
    const data = content.subarray(checksumBytes);
    return content.readUInt32BE() === crc32(data) ? data : undefined;
  } catch {
    return undefined;
  }
}

/** Two processes can write the same file concurrently. The checksum detects a mixed or incomplete result. */
function writeCache(file: string, script: Script): void {
  try {
    mkdirSync(dirname(file), { recursive: true });
    const data = script.createCachedData();
    const checksum = Buffer.alloc(checksumBytes);
    checksum.writeUInt32BE(crc32(data));
    writeFileSync(file, Buffer.concat([checksum, data]), { mode: 0o600 });
    deleteOldestFiles(dirname(file));
  } catch {
    // The next start compiles the code again.
  }
}

function deleteOldestFiles(folder: string): void {
  const files = readdirSync(folder)
    .map((name) => ({ path: join(folder, name), modifiedMs: statSync(join(folder, name)).mtimeMs }))
    .sort((a, b) => b.modifiedMs - a.modifiedMs);
  for (const { path } of files.slice(maxFiles)) rmSync(path);
}
