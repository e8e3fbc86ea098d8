/**
 * Reads the data file of `-- @messages:`: CSV with a header line, JSON Lines or a JSON array. If any row is
 * invalid, the whole file is rejected.
 */

import { basename, resolve } from 'node:path';
import { setImmediate as pause } from 'node:timers/promises';
import { LineIndex, lineNumberAt } from '../base/lineIndex.ts';
import type { Localizer } from '../base/localizer.ts';
import { parseCsvRows } from '../messages/csvText.ts';
import { type JsonNode, type JsonString, objectNode, parseJson, stringNode } from '../schema/exactJson.ts';
import { readTextFile } from './textFile.ts';

interface FileRow {
  /** The one-based line number. */
  readonly line: number;
  readonly data: JsonNode;
}

export type RowFile =
  | { readonly rows: readonly FileRow[]; readonly columns: readonly string[] }
  | { readonly failure: string };

export interface FileAccess {
  /** The base folder for relative paths. */
  readonly folder: string;
  /** If set, files outside of this folder are not read. */
  readonly root?: string | undefined;
  readonly l10n: Localizer;
}

type RowGenerator = Generator<FileRow | { readonly line: number; readonly error: string }>;

/** The number of rows to parse before yielding to the event loop. */
const rowsPerSlice = 2000;

/** Reads all rows. Never rejects. `columns` lists the fields of the first row. */
export async function readRowFile(path: string, { folder, root, l10n }: FileAccess): Promise<RowFile> {
  const file = await readTextFile(resolve(folder, path), root, l10n);
  if ('failure' in file) return file;
  const { text } = file;
  const isArray = /\.json$/i.test(path) && /^\s*\[/.test(text);
  const rows: FileRow[] = [];
  for (const row of /\.[ct]sv$/i.test(path)
    ? csvRows(text, l10n)
    : isArray
      ? arrayRows(text)
      : lineRows(text)) {
    if ('error' in row) return { failure: `${basename(path)}:${row.line}: ${row.error}` };
    if (rows.push(row) % rowsPerSlice === 0) await pause();
  }
  const first = rows[0]?.data;
  if (first === undefined)
    return { failure: l10n.t('{0} has no rows. Add one row for each message.', basename(path)) };
  return { rows, columns: first.type === 'object' ? first.members.map(({ name }) => name.value) : [] };
}

function* csvRows(text: string, l10n: Localizer): RowGenerator {
  let names: readonly JsonString[] | undefined;
  // The separator is detected from the header line, so remove Excel's "sep=;" line and any empty lines above
  // the header.
  const table = text.replace(/^sep=.(?=\r?\n)/, '').replace(/^\s*\n/, '');
  const skippedLineCount = lineNumberAt(text, text.length - table.length) - 1;
  for (const { cells, isBroken, ...row } of parseCsvRows(table)) {
    const line = row.line + skippedLineCount;
    const texts = cells.map((cell) => cell.text);
    const cellCount = texts.findLastIndex((cell) => cell.trim() !== '') + 1;
    if (cellCount === 0) continue;
    if (isBroken) {
      yield {
        line,
        error: l10n.t('A quoted cell is not closed correctly. Write a quote inside a cell as "".'),
      };
    } else if (names === undefined) {
      const columnNames = texts.slice(0, cellCount).map((name) => name.trim());
      const duplicate = columnNames.find((name, index) => name !== '' && columnNames.indexOf(name) < index);
      if (duplicate !== undefined)
        yield { line, error: l10n.t('Two columns are named "{0}". Rename one of them.', duplicate) };
      names = columnNames.map(stringNode);
    } else if (cellCount > names.length || texts.length < names.length) {
      yield {
        line,
        error: l10n.t(
          'Cells in this row: {0}, in the header line: {1}. Check the separators and quotes.',
          texts.length,
          names.length,
        ),
      };
    } else {
      yield {
        line,
        data: objectNode(names.map((name, index) => ({ name, value: stringNode(texts[index] ?? '') }))),
      };
    }
  }
}

function* lineRows(text: string): RowGenerator {
  for (const [index, lineText] of text.split('\n').entries()) {
    if (lineText.trim() === '') continue;
    const { node, problem } = parseJson(lineText.trim());
    yield { line: index + 1, ...(problem === undefined ? { data: node } : { error: problem.message }) };
  }
}

function* arrayRows(text: string): RowGenerator {
  const { node, problem } = parseJson(text);
  if (problem !== undefined) yield { line: lineNumberAt(text, problem.start), error: problem.message };
  const lines = new LineIndex(text);
  for (const data of node?.type === 'array' ? node.items : []) {
    yield { line: lines.lineAt(data.start) + 1, data };
  }
}
