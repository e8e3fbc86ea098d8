/** Simulates the file systems of other platforms by replacing functions of `node:fs` for one test. */
import fs from 'node:fs';
import { syncBuiltinESMExports } from 'node:module';
import { join, relative, sep } from 'node:path';

type FileFunction = (...args: unknown[]) => unknown;

export interface FileSystemDoubles {
  /**
   * Fails the next calls of a function and its synchronous variant, as a virus scanner does on Windows.
   * @returns a function that ends the failures
   */
  fail(name: string, path: RegExp, code: string, count?: number): () => void;
  /** Ignores the case of names below `root` but preserves it, and rejects two of Windows' device names. */
  ignoreCase(root: string): void;
  /** Replaces a function and its synchronous variant. `call` calls the original. */
  intercept(name: string, replacement: (call: FileFunction, args: unknown[]) => unknown): void;
  setPlatform(platform: NodeJS.Platform): void;
}

const pathFunctions = 'exists mkdir open readdir readFile rename rm stat truncate utimes writeFile'.split(
  ' ',
);
const { readdirSync, existsSync } = fs;

/** Call it before `temporaryDirectory`, so that the real functions delete the directory. */
export function useFileSystemDoubles(): FileSystemDoubles {
  const undoSteps: (() => void)[] = [];
  afterEach(() => {
    for (const undo of undoSteps.splice(0).reverse()) undo();
    syncBuiltinESMExports();
  });

  const replace = (owner: object, key: string, value: unknown): void => {
    const original: unknown = Reflect.get(owner, key);
    Object.defineProperty(owner, key, { value });
    undoSteps.push(() => Object.defineProperty(owner, key, { value: original }));
  };
  const intercept: FileSystemDoubles['intercept'] = (name, replacement) => {
    const [call, callSync] = [Reflect.get(fs.promises, name), Reflect.get(fs, `${name}Sync`)];
    if (call) replace(fs.promises, name, async (...args: unknown[]) => await replacement(call, args));
    replace(fs, `${name}Sync`, (...args: unknown[]) => replacement(callSync, args));
    syncBuiltinESMExports();
  };

  return {
    intercept,
    setPlatform: (platform) => replace(process, 'platform', platform),
    fail(name, path, code, count = Number.POSITIVE_INFINITY) {
      let remaining = count;
      intercept(name, (call, args) => {
        if (path.test(String(args[0])) && remaining-- > 0) throw createFileError(code);
        return call(...args);
      });
      return () => {
        remaining = 0;
      };
    },
    ignoreCase(root) {
      const resolve = (argument: unknown): unknown =>
        typeof argument === 'string' && argument.startsWith(root + sep)
          ? relative(root, argument).split(sep).reduce(findIgnoringCase, root)
          : argument;
      for (const name of pathFunctions) intercept(name, (call, args) => call(...args.map(resolve)));
    },
  };
}

export function createFileError(code: string): Error {
  return Object.assign(new Error(`${code}: injected`), { code });
}

function findIgnoringCase(parent: string, name: string): string {
  if (/^(aux|nul)(\.|$)/i.test(name)) throw createFileError('EINVAL');
  const names = existsSync(parent) ? readdirSync(parent) : [];
  return join(parent, names.find((other) => other.toLowerCase() === name.toLowerCase()) ?? name);
}
