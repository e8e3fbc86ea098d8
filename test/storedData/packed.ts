/** Packs a data directory into one small file, and unpacks it again. */
import { mkdirSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { dirname, join, relative } from 'node:path';
import { gunzipSync, gzipSync } from 'node:zlib';

/** @param name the fixture's name without its extension */
export function pack(directory: string, name: string): void {
  const files = readdirSync(directory, { recursive: true, withFileTypes: true })
    .filter((entry) => entry.isFile() && entry.name !== '.lock')
    .map((entry) => join(entry.parentPath, entry.name))
    .map((path) => [relative(directory, path).replaceAll('\\', '/'), readFileSync(path, 'base64')]);
  const text = JSON.stringify(Object.fromEntries(files.sort()));
  writeFileSync(fixturePath(name), gzipSync(text, { level: 9 }));
}

export function unpack(name: string, directory: string): void {
  const text = gunzipSync(readFileSync(fixturePath(name))).toString();
  for (const [path, content] of Object.entries<string>(JSON.parse(text))) {
    mkdirSync(dirname(join(directory, path)), { recursive: true });
    writeFileSync(join(directory, path), content, 'base64');
  }
}

function fixturePath(name: string): string {
  return join(import.meta.dirname, `${name}.json.gz`);
}
