/**
 * Reads the data file of `-- @messages:`: CSV with a header line, JSON Lines or a JSON document. If any row
 * is invalid, the whole file is rejected.
 */

import { basename, resolve } from 'node:path';
import { setImmediate as pause } from 'node:timers/promises';
import type { Localizer } from '../../base/localizer.ts';
import { readCsvObjects } from '../../formats/messages/csv/csvObjects.ts';
import { findCsvTable, findSingleColumn, toDataTable } from '../../formats/messages/csv/csvTable.ts';
import { formatOfName } from '../../formats/messages/input/inputFormat.ts';
import { openJsonDocument } from '../../formats/messages/input/openJsonDocument.ts';
import type { JsonItem } from '../../formats/messages/json/jsonDocument.ts';
import { LineError } from '../../formats/messages/lineError.ts';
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
  { readonly rows: FileRows; readonly columns: readonly string[] } | { readonly failure: string };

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
  let readRows = (): Iterator<FileRow> => lineRows(text);
  const rows = { length: 0, [Symbol.iterator]: () => readRows() };
  let first: JsonNode | undefined;
  try {
    if (format === 'csv') readRows = openCsvRows(text, path);
    if (format === 'json') readRows = await openDocumentRows(text);
    for (const { data } of rows) {
      first ??= data;
      if (++rows.length % rowsPerSlice === 0) await pause();
    }
  } catch (error) {
    if (!(error instanceof LineError)) throw error;
    const needsSeparator = error.remedies.some(({ option }) => option === 'separator');
    const hint = needsSeparator ? ` ${l10n.t('Add a first line such as {0} to the file.', 'sep=;')}` : '';
    return { failure: `${basename(path)}:${error.line}: ${error.localize(l10n)}${hint}` };
  }
  if (first === undefined)
    return { failure: l10n.t('{0} has no rows. Add one row for each message.', basename(path)) };
  return { rows, columns: first.type === 'object' ? first.members.map(({ name }) => name.value) : [] };
}

/** The first line is always the header. */
function openCsvRows(text: string, fileName: string): () => Iterator<FileRow> {
  const found =
    findCsvTable(text, { fileName }, (_names, hasTitle) => !hasTitle) ?? findSingleColumn(text, {});
  const table = found && toDataTable(found);
  return () => (table === undefined ? [].values() : readCsvObjects(table));
}

function* lineRows(text: string): Generator<FileRow> {
  let line = 0;
  for (const [json] of text.matchAll(/[^\n]*\n?/g)) {
    line += 1;
    if (json.trim() !== '') yield parseRow({ line, json: json.trim() });
  }
}

async function openDocumentRows(text: string): Promise<() => Generator<FileRow>> {
  for (const opening = openJsonDocument(text); ; await pause()) {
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
