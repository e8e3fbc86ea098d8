/** Reads `.eddy/services.json` of a scanned folder. The file is optional. */
import { readFile, stat } from 'node:fs/promises';
import { join } from 'node:path';
import { decodeText } from '../../base/decodeText.ts';
import { type AssignmentFile, assignmentsPath } from '../model/assignment.ts';
import { parseAssignmentFile } from '../model/assignmentFile.ts';

const maxFileBytes = 200_000;

/** Never rejects. */
export async function readAssignmentFile(folder: string): Promise<AssignmentFile> {
  try {
    const file = join(folder, assignmentsPath);
    const stats = await stat(file);
    const decoded =
      stats.isFile() && stats.size <= maxFileBytes ? decodeText(await readFile(file)) : undefined;
    if (decoded === undefined) throw new Error(`Expected a text file of at most ${maxFileBytes / 1000} kB.`);
    return parseAssignmentFile(decoded.text);
  } catch (error) {
    const { code, message } = error as NodeJS.ErrnoException;
    const problems = code === 'ENOENT' || code === 'ENOTDIR' ? [] : [`1: ${message}`];
    return { entries: [], services: [], denials: [], problems };
  }
}
