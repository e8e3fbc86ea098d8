/** Writes `.eddy/services.json`, which the next scan reads. */
import { existsSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { decodeText } from '../../base/decodeText.ts';
import { parseServicesFile } from '../../workspace/model/parseServicesFile.ts';
import { type ServicesFile, servicesFilePath } from '../../workspace/model/servicesFile.ts';

/** Throws if the file is invalid. It is synchronous, so that two edits cannot overwrite each other. */
export function editServicesFile(root: string, edit: (text: string, parsed: ServicesFile) => string): void {
  const file = join(root, servicesFilePath);
  const exists = existsSync(file);
  const bytes = exists ? readFileSync(file) : Buffer.alloc(0);
  const text = decodeText(bytes)?.text ?? bytes.toString();
  const parsed = parseServicesFile(text);
  if (parsed.problems.length > 0) throw new Error(`${servicesFilePath}:${parsed.problems[0]}`);
  const edited = edit(text, parsed);
  if (edited === text) return;
  mkdirSync(dirname(file), { recursive: true });
  // `wx` does not follow a broken link out of the project.
  writeFileSync(file, edited, { flag: exists ? 'w' : 'wx' });
}
