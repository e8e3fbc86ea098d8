/**
 * Replaces `@vscode/spdlog` in the browser workbench. That module needs a C++ compiler, and without it every
 * output channel of an extension stays empty. This file has only the functions that VS Code calls.
 */
import { closeSync, fstatSync, mkdirSync, openSync, truncateSync, writeSync } from 'node:fs';
import { dirname } from 'node:path';

/** Every write is synchronous, and VS Code filters by level before it writes. */
const ignore = (): void => undefined;

export const setFlushOn: () => void = ignore;

/** A file that exceeds `maxBytes` is emptied, and not rotated. */
export function createAsyncRotatingLogger(_name: string, path: string, maxBytes: number): object {
  mkdirSync(dirname(path), { recursive: true });
  const file = openSync(path, 'a');
  let hasPrefix = true;
  const createWriter = (level: string) => (message: string) => {
    if (fstatSync(file).size > maxBytes) truncateSync(path);
    writeSync(file, hasPrefix ? `${formatLocalTime(new Date())} [${level}] ${message}\n` : message);
  };
  return {
    trace: createWriter('trace'),
    debug: createWriter('debug'),
    info: createWriter('info'),
    warn: createWriter('warning'),
    error: createWriter('error'),
    clearFormatters: () => {
      hasPrefix = false;
    },
    setPattern: ignore,
    setLevel: ignore,
    flush: ignore,
    drop: () => closeSync(file),
  };
}

/** Returns the format that the Output view parses, such as `2027-01-02 09:30:00.000`. */
function formatLocalTime(date: Date): string {
  const local = new Date(date.getTime() - date.getTimezoneOffset() * 60_000);
  return local.toISOString().replace('T', ' ').replace('Z', '');
}
