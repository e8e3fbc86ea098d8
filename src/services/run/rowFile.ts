/**
 * Reads the data file of `-- @messages:`: CSV with a header line, JSON Lines or a JSON document. If any row
 * is invalid, the whole file is rejected.
 */

import { basename, resolve } from 'node:path';
import { setImmediate as pause } from 'node:timers/promises';
import type { Localizer } from '../../base/localizer.ts';
import {
  checkDecoded,
  chooseEncoding,
  UnclearEncodingError,
} from '../../client/produce/input/inputEncoding.ts';
import { readCsvObjects } from '../../formats/messages/csv/csvObjects.ts';
import { findCsvTable } from '../../formats/messages/csv/csvText.ts';
import { detectFileLayout, formatOfName, toInputSample } from '../../formats/messages/input/fileLayout.ts';
import { openLargeJsonDocument, shortenSample } from '../../formats/messages/input/largeJsonDocument.ts';
import { type JsonItem, splitJsonDocument } from '../../formats/messages/json/jsonDocument.ts';
import { LineError } from '../../formats/messages/lineError.ts';
import { largeTextLength } from '../../formats/messages/textWindow.ts';
import { type JsonNode, parseJson } from '../../formats/schema/exactJson.ts';
import { readTextFile } from './textFile.ts';

interface FileRow {
  /** The one-based line number. */
  readonly line: number;
  readonly data: JsonNode;
}

/** Parses the rows again for each iteration, because parsed rows need many times the memory of their text. */
interface FileRows extends Iterable<FileRow> {
  readonly length: number;
}

export type RowFile =
  | { readonly rows: FileRows; readonly columns: readonly string[] }
  | { readonly failure: string };

export interface FileAccess {
  /** The base folder for relative paths. */
  readonly folder: string;
  /** If set, files outside of this folder are not read. */
  readonly root?: string | undefined;
  readonly l10n: Localizer;
}

/** The number of rows to parse before yielding to the event loop. */
const rowsPerSlice = 2000;

/** Validates all rows. Never rejects. `columns` lists the fields of the first row. */
export async function readRowFile(path: string, { folder, root, l10n }: FileAccess): Promise<RowFile> {
  const file = await readTextFile(resolve(folder, path), root, l10n);
  if ('failure' in file) return file;
  const { text } = file;
  const format = formatOfName(path);
  const isDocument =
    format === 'json' && detectFileLayout(toInputSample(shortenSample(text)), format) === 'json';
  let readRows = format === 'csv' ? csvRows : lineRows;
  const rows = { length: 0, [Symbol.iterator]: () => readRows(text) };
  let first: JsonNode | undefined;
  try {
    if (file.isGuessed) checkDecoded([text], chooseEncoding([file.bytes], 1), 1);
    if (isDocument) readRows = await openDocumentRows(text);
    for (const { data } of rows) {
      first ??= data;
      if (++rows.length % rowsPerSlice === 0) await pause();
    }
  } catch (error) {
    if (error instanceof UnclearEncodingError)
      return { failure: l10n.t('The encoding of {0} is not clear. Save the file in UTF-8.', basename(path)) };
    if (!(error instanceof LineError)) throw error;
    return { failure: `${basename(path)}:${error.line}: ${error.localize(l10n)}` };
  }
  if (first === undefined)
    return { failure: l10n.t('{0} has no rows. Add one row for each message.', basename(path)) };
  return { rows, columns: first.type === 'object' ? first.members.map(({ name }) => name.value) : [] };
}

function* csvRows(text: string): Generator<FileRow> {
  const table = findCsvTable(text);
  if (table !== undefined) yield* readCsvObjects(table);
}

function* lineRows(text: string): Generator<FileRow> {
  let line = 0;
  for (const [json] of text.matchAll(/[^\n]*\n?/g)) {
    line += 1;
    if (json.trim() !== '') yield parseRow({ line, json: json.trim() });
  }
}

async function openDocumentRows(text: string): Promise<() => Generator<FileRow>> {
  if (text.length < largeTextLength) return () => itemRows(splitJsonDocument(text));
  for (const opening = openLargeJsonDocument(text); ; await pause()) {
    const { done, value } = opening.next();
    if (done) return () => itemRows(value);
  }
}

function* itemRows(items: Iterable<JsonItem>): Generator<FileRow> {
  for (const item of items) yield parseRow(item);
}

function parseRow({ line, json }: JsonItem): FileRow {
  const { node, problem } = parseJson(json);
  if (problem !== undefined) throw new LineError(line, '{0}', problem.message);
  return { line, data: node };
}
