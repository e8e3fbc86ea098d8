/** Writes `.eddy/services.json`, which the next scan reads. */
import {
  accessSync,
  constants,
  existsSync,
  mkdirSync,
  readFileSync,
  realpathSync,
  statSync,
  writeFileSync,
} from 'node:fs';
import { dirname, join } from 'node:path';
import { parseServicesFile } from '../../../analysis/workspace/model/parseServicesFile.ts';
import { type ServicesFile, servicesFilePath } from '../../../analysis/workspace/model/servicesFile.ts';
import { replaceFileSync } from '../../../base/files/replaceFile.ts';
import { decodeValidText } from '../../../base/text/decodeText.ts';

interface EditableFile {
  readonly file: string;
  readonly exists: boolean;
  readonly text: string;
  readonly parsed: ServicesFile;
}

/** Throws if the file is invalid or unreadable. */
export function loadEditableFile(root: string): EditableFile {
  const file = join(root, servicesFilePath);
  const exists = existsSync(file);
  const bytes = exists ? readFileSync(file) : Buffer.alloc(0);
  const text = decodeValidText(bytes);
  if (text === undefined)
    throw new Error(`${servicesFilePath} is not a text file in UTF-8. Save it as UTF-8.`);
  const parsed = parseServicesFile(text);
  if (parsed.problems.length > 0) throw new Error(`${servicesFilePath}:${parsed.problems[0]}`);
  return { file, exists, text, parsed };
}

/** Throws if the file is invalid. It is synchronous, so that two edits cannot overwrite each other. */
export function editServicesFile(root: string, edit: (text: string, parsed: ServicesFile) => string): void {
  const { file, exists, text, parsed } = loadEditableFile(root);
  const edited = edit(text, parsed);
  if (edited === text) return;
  mkdirSync(dirname(file), { recursive: true });
  if (exists) overwriteFile(realpathSync(file), edited);
  // `wx` does not follow a broken link out of the project.
  else writeFileSync(file, edited, { flag: 'wx' });
}

/** During a write in place, a scan or another window could read an empty file, and lose all corrections. */
function overwriteFile(file: string, text: string): void {
  accessSync(file, constants.W_OK);
  replaceFileSync(file, text, { mode: statSync(file).mode });
}
