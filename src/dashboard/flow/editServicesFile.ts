/** Writes `.eddy/services.json`, which the next scan reads. */
import { existsSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { decodeText } from '../../base/decodeText.ts';
import { type AssignmentFile, assignmentsPath } from '../../workspace/model/assignment.ts';
import { parseAssignmentFile } from '../../workspace/model/assignmentFile.ts';

/** Throws if the file is invalid. It is synchronous, so that two edits cannot overwrite each other. */
export function editServicesFile(root: string, edit: (text: string, parsed: AssignmentFile) => string): void {
  const file = join(root, assignmentsPath);
  const exists = existsSync(file);
  const bytes = exists ? readFileSync(file) : Buffer.alloc(0);
  const text = decodeText(bytes)?.text ?? bytes.toString();
  const parsed = parseAssignmentFile(text);
  if (parsed.problems.length > 0) throw new Error(`${assignmentsPath}:${parsed.problems[0]}`);
  const edited = edit(text, parsed);
  if (edited === text) return;
  mkdirSync(dirname(file), { recursive: true });
  // `wx` does not follow a broken link out of the project.
  writeFileSync(file, edited, { flag: exists ? 'w' : 'wx' });
}
