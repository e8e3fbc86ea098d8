/** Reads a CSV table. Messages are read as they arrive, but the types of data depend on all rows. */

import { findObjectTable } from '../../../formats/messages/csv/csvObjects.ts';
import {
  findMessageTable,
  hasKeyColumn,
  listUnknownColumns,
  readCsvMessages,
} from '../../../formats/messages/csv/csvRow.ts';
import { type CsvTable, findCsvTable, nameColumns } from '../../../formats/messages/csv/csvTable.ts';
import { CsvRowStream } from '../../../formats/messages/csv/csvText.ts';
import { inferTypes } from '../../../formats/messages/csv/csvTypes.ts';
import { KeyFieldError } from '../../../formats/messages/input/findKeyField.ts';
import type { JsonItem } from '../../../formats/messages/json/jsonDocument.ts';
import { isDroppedField } from '../../../formats/messages/jsonLines/jsonLine.ts';
import type { MessageParseResult } from '../../../formats/messages/jsonLines/readJsonLine.ts';
import { FileSyntaxError, LineError } from '../../../formats/messages/lineError.ts';
import type { LargeText } from '../../../formats/messages/textWindow.ts';
import { type LayoutOptions, peekHeader } from './chooseLayout.ts';
import type { InputText } from './inputText.ts';
import { AmbiguousFieldsError, listAmbiguousFields } from './inputWarner.ts';
import { LineCursor } from './lineBlocks.ts';
import type { MessageReaderOptions, PendingMessage } from './messageReader.ts';
import { readRowValues } from './readRowValues.ts';
import { toRowType } from './rowTypes.ts';

interface RowConverter {
  toMessage(parsed: MessageParseResult, line: number): PendingMessage;
  toValueMessage(value: Buffer, line: number): PendingMessage;
}

/** Each result must be consumed before the next one is requested. */
export async function* readTable(
  input: InputText,
  options: MessageReaderOptions,
  converter: RowConverter,
): AsyncGenerator<Iterable<PendingMessage>> {
  const { format, encoders, findRowTypes, l10n, onWarning } = options;
  const header = await peekHeader(input.bytes);
  // Only the rows show whether a column without a name has data.
  const isComplete = !header.includes('\uFFFD') && !findMessageTable(header, options)?.names.includes('');
  const streamed = isComplete ? chooseMessageTable(header, options) : undefined;
  if (streamed !== undefined) {
    warnAboutColumns(streamed, options);
    for await (const part of splitStream(input, streamed)) yield readMessageRows(part, options, converter);
    return;
  }
  const text = yield* input.readAll();
  const messageTable = chooseMessageTable(text, options);
  const table = messageTable ?? findObjectTable(text, options, format === 'values');
  if (table === undefined) return;
  const { line } = table.header;
  if (table.hasTitle) onWarning(l10n.t('The text above the header in line {0} is ignored.', line));
  if (messageTable !== undefined) {
    warnAboutColumns(table, options);
    return yield readMessageRows(table, options, converter);
  }
  if (format === 'csv-messages') throw new FileSyntaxError(line, 'The table has no column "{0}".', 'value');
  const typed = yield* inferTypes(table);
  const schema = encoders?.get('value')?.schema;
  const types = schema === undefined ? await findRowTypes?.() : [toRowType(schema)];
  yield toValueMessages(readRowValues(typed, types ?? [], l10n, onWarning), converter);
}

/**
 * Returns undefined for a table of data.
 * @throws {LineError} if the columns are ambiguous
 */
function chooseMessageTable(text: LargeText, options: LayoutOptions): CsvTable | undefined {
  const found = options.format === 'values' ? undefined : findMessageTable(text, options);
  const table = found && nameColumns(found);
  if (table === undefined || options.format === 'csv-messages') return table;
  const { header, names } = table;
  const unknown = listUnknownColumns(table);
  if (unknown.length > 0 && !hasKeyColumn(table)) return undefined;
  const ambiguous = [...unknown, ...listAmbiguousFields(names.map((name) => name.toLowerCase()))];
  if (ambiguous.length > 0) throw new AmbiguousFieldsError(header.line, ambiguous, 'csv-messages');
  // The header can also be a row of a table that starts above it.
  const outer = table.hasTitle ? findCsvTable(text, { separator: table.separator }) : undefined;
  if (outer !== undefined && outer.header.line < header.line && outer.names.length >= names.length)
    throw new AmbiguousFieldsError(header.line, names, 'csv-messages');
  return table;
}

/** Yields the table with the rows of each block. */
async function* splitStream(input: InputText, table: CsvTable): AsyncGenerator<CsvTable> {
  const rows = new CsvRowStream(table.separator);
  for await (const block of input.readUtf8()) {
    yield { ...table, parse: () => rows.parse(block.toString()) };
    for (const cursor = new LineCursor(block); cursor.next();) input.line++;
  }
  yield { ...table, parse: () => rows.parse(undefined) };
}

function warnAboutColumns(table: CsvTable, { l10n, onWarning }: LayoutOptions): void {
  const columns = new Set(table.names.map((name) => name.toLowerCase()));
  const dropped = table.names.filter((name) => isDroppedField(name.toLowerCase(), columns));
  const unknown = [...new Set([...listUnknownColumns(table), ...dropped])];
  if (unknown.length > 0) onWarning(l10n.t('These columns are ignored: {0}.', unknown.join(', ')));
}

function* readMessageRows(
  table: CsvTable,
  { overrides, zone }: LayoutOptions,
  converter: RowConverter,
): Generator<PendingMessage> {
  try {
    for (const { line, parsed } of readCsvMessages(table, zone)) yield converter.toMessage(parsed, line);
  } catch (error) {
    const keyField = overrides?.keyField ?? '';
    if (!(error instanceof KeyFieldError && table.names.includes(keyField))) throw error;
    const template = 'The key field "{0}" is not inside the column "value".';
    const goal = 'To send whole rows with that column as the key, {0}.';
    const columnError = new LineError(error.line, template, keyField);
    throw columnError.withRemedies('ambiguousInput', { option: 'format', value: 'values', goal });
  }
}

function* toValueMessages(items: Iterable<JsonItem>, converter: RowConverter): Generator<PendingMessage> {
  for (const { line, json } of items) yield converter.toValueMessage(Buffer.from(json), line);
}
