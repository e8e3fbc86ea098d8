/**
 * The rows of a file that `-- @messages:` names: CSV with a header line, JSON Lines, or a JSON array. One bad
 * row refuses the file.
 */

import { basename, resolve } from 'node:path';
import { setImmediate as pause } from 'node:timers/promises';
import { LineIndex, lineNumberAt } from '../base/lineIndex.ts';
import type { Localizer } from '../base/localizer.ts';
import { rowsOf } from '../messages/csvText.ts';
import { type JsonNode, type JsonString, objectNode, parseJson, stringNode } from '../schema/exactJson.ts';
import { readTextFile } from './textFile.ts';

interface FileRow {
  /** From 1. */
  readonly line: number;
  readonly data: JsonNode;
}

export type RowFile =
  | { readonly rows: readonly FileRow[]; readonly columns: readonly string[] }
  | { readonly failure: string };

export interface FileAccess {
  /** Paths are relative to it. */
  readonly folder: string;
  /** No file is read outside it. */
  readonly root?: string | undefined;
  readonly l10n: Localizer;
}

type Rows = Generator<FileRow | { readonly line: number; readonly error: string }>;

/** Other work gets its turn after so many. */
const rowsAtOnce = 2000;

/** Never rejects. `columns` are those of the first row. */
export async function readRowFile(path: string, { folder, root, l10n }: FileAccess): Promise<RowFile> {
  const read = await readTextFile(resolve(folder, path), root, l10n);
  if ('failure' in read) return read;
  const { text } = read;
  const isArray = /\.json$/i.test(path) && /^\s*\[/.test(text);
  const rows: FileRow[] = [];
  for (const row of /\.[ct]sv$/i.test(path)
    ? csvRows(text, l10n)
    : isArray
      ? arrayRows(text)
      : lineRows(text)) {
    if ('error' in row) return { failure: `${basename(path)}:${row.line}: ${row.error}` };
    if (rows.push(row) % rowsAtOnce === 0) await pause();
  }
  const first = rows[0]?.data;
  if (first === undefined)
    return { failure: l10n.t('{0} has no rows. Add one row for each message.', basename(path)) };
  return { rows, columns: first.type === 'object' ? first.members.map(({ name }) => name.value) : [] };
}

function* csvRows(text: string, l10n: Localizer): Rows {
  let names: readonly JsonString[] | undefined;
  // The separator is read from the header line, so Excel's "sep=;" and empty lines above it are left out.
  const table = text.replace(/^sep=.(?=\r?\n)/, '').replace(/^\s*\n/, '');
  const skipped = lineNumberAt(text, text.length - table.length) - 1;
  for (const { cells, isBroken, ...row } of rowsOf(table)) {
    const line = row.line + skipped;
    const texts = cells.map((cell) => cell.text);
    const filled = texts.findLastIndex((cell) => cell.trim() !== '') + 1;
    if (filled === 0) continue;
    if (isBroken) {
      yield {
        line,
        error: l10n.t('A quoted cell is not closed correctly. Write a quote inside a cell as "".'),
      };
    } else if (names === undefined) {
      const written = texts.slice(0, filled).map((name) => name.trim());
      const twice = written.find((name, index) => name !== '' && written.indexOf(name) < index);
      if (twice !== undefined)
        yield { line, error: l10n.t('Two columns are named "{0}". Rename one of them.', twice) };
      names = written.map(stringNode);
    } else if (filled > names.length || texts.length < names.length) {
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

function* lineRows(text: string): Rows {
  for (const [index, written] of text.split('\n').entries()) {
    if (written.trim() === '') continue;
    const { node, problem } = parseJson(written.trim());
    yield { line: index + 1, ...(problem === undefined ? { data: node } : { error: problem.message }) };
  }
}

function* arrayRows(text: string): Rows {
  const { node, problem } = parseJson(text);
  if (problem !== undefined) yield { line: lineNumberAt(text, problem.start), error: problem.message };
  const lines = new LineIndex(text);
  for (const data of node?.type === 'array' ? node.items : []) {
    yield { line: lines.lineAt(data.start) + 1, data };
  }
}
