/**
 * Writes the edits of a rename to disk: all files or none. It replaces only the bytes of the names, which
 * preserves encodings, byte order marks, line endings and invalid bytes.
 */
import {
  accessSync,
  closeSync,
  constants,
  ftruncateSync,
  openSync,
  readFileSync,
  statSync,
  writeFileSync,
} from 'node:fs';
import { join } from 'node:path';
import { errorMessage } from '../../base/errors.ts';
import { retryWhileBusySync } from '../../base/files/retryWhileBusy.ts';
import { decodeText, encodeText, getFallbackEncoding } from '../../base/text/decodeText.ts';
import { listReplacements, type RenameEdit, type RenameText, type TextReplacement } from './renamePlan.ts';

interface FileChange {
  readonly file: RenameText;
  readonly before: Buffer;
  readonly after: Buffer;
}

const writePermissions = 0o222;

/** Returns the number of changed files. It checks all files before it writes the first one. */
export function writeEdits(edits: readonly RenameEdit[]): number {
  const editsByFile = Map.groupBy(edits, (edit) => edit.file);
  const changes = [...editsByFile].map(([file, fileEdits]) => {
    try {
      return prepareChange(file, listReplacements(fileEdits));
    } catch (error) {
      throw createWriteError(file, error, []);
    }
  });
  for (const [index, { file, after }] of changes.entries()) {
    try {
      overwrite(file, after);
    } catch (error) {
      throw createWriteError(file, error, restore(changes.slice(0, index + 1)));
    }
  }
  return changes.length;
}

function prepareChange(file: RenameText, edits: readonly TextReplacement[]): FileChange {
  const path = join(file.root, file.path);
  if ((statSync(path).mode & writePermissions) === 0) throw new Error('it is read-only');
  accessSync(path, constants.W_OK);
  const before = readFileSync(path);
  const decoded = decodeText(before, getFallbackEncoding(path));
  if (decoded?.text !== file.text) throw new Error('it has changed since the search');
  const { text, encoding } = decoded;
  const parts: Buffer[] = [];
  let textEnd = 0;
  let byteEnd = 0;
  for (const { offset, oldText, newText } of edits) {
    const oldBytes = encodeText(oldText, encoding);
    // U+FFFD can stand for one byte, so this is a lower bound. It also omits the byte order mark.
    const skipped = text.slice(textEnd, offset);
    const minStart = byteEnd + encodeText(skipped.replaceAll('\uFFFD', '?'), encoding).length;
    const start = before.indexOf(oldBytes, minStart);
    parts.push(before.subarray(byteEnd, start), encodeText(newText, encoding));
    textEnd = offset + oldText.length;
    byteEnd = start + oldBytes.length;
  }
  const after = Buffer.concat([...parts, before.subarray(byteEnd)]);
  if (decodeText(after, encoding)?.text !== applyToText(text, edits)) {
    throw new Error('it contains bytes that are invalid in its encoding');
  }
  return { file, before, after };
}

/** @param edits ordered by offset */
export function applyToText(text: string, edits: readonly TextReplacement[]): string {
  let result = '';
  let end = 0;
  for (const { offset, oldText, newText } of edits) {
    result += text.slice(end, offset) + newText;
    end = offset + oldText.length;
  }
  return result + text.slice(end);
}

/**
 * Unlike `replaceFile`, this preserves the mode, the owner, ACLs and hard links. It does not empty the file
 * first, so the old contents still fit if the disk is full.
 */
function overwrite({ root, path }: RenameText, bytes: Buffer): void {
  const descriptor = retryWhileBusySync(() => openSync(join(root, path), 'r+'));
  try {
    writeFileSync(descriptor, bytes);
    ftruncateSync(descriptor, bytes.length);
  } finally {
    closeSync(descriptor);
  }
}

/** Returns the paths that could not be restored. */
function restore(changes: readonly FileChange[]): readonly string[] {
  const unrestored: string[] = [];
  for (const { file, before } of changes.toReversed()) {
    try {
      if (!readFileSync(join(file.root, file.path)).equals(before)) overwrite(file, before);
    } catch {
      unrestored.push(file.path);
    }
  }
  return unrestored;
}

function createWriteError({ path }: RenameText, cause: unknown, unrestored: readonly string[]): Error {
  const outcome =
    unrestored.length === 0
      ? 'No file was changed. Check the file and try again.'
      : `Check these files, which could not be restored: ${unrestored.join(', ')}`;
  return new Error(`cannot change ${path}: ${errorMessage(cause)}. ${outcome}`, { cause });
}
