/**
 * Reads the messages of a file or a stream, for the command line and the editor. It accepts JSON Lines, JSON
 * documents, CSV and plain lines. Layouts with one message per line are read with bounded memory.
 */

import { isUtf8 } from 'node:buffer';
import type { TextEncoding } from '../../../base/textEncoding.ts';
import { decodeLosslessText } from '../../../formats/messages/bytes.ts';
import { listUnknownColumns, readCsvMessages } from '../../../formats/messages/csv/csvRow.ts';
import type { CsvTable } from '../../../formats/messages/csv/csvText.ts';
import { inferTypes, type RowType, type TypedTable } from '../../../formats/messages/csv/csvTypes.ts';
import { ConsoleLineReader } from '../../../formats/messages/input/consoleLineReader.ts';
import { formatOfName, layoutFormats } from '../../../formats/messages/input/fileLayout.ts';
import { KeyFieldError } from '../../../formats/messages/input/findKeyField.ts';
import {
  type InputFormat,
  isToolFormat,
  type ToolFormat,
  toolNames,
} from '../../../formats/messages/input/inputFormat.ts';
import { type MessageOverrides, splitsLines } from '../../../formats/messages/input/messageOverrides.ts';
import { readToolMessage } from '../../../formats/messages/input/tools/readToolMessage.ts';
import { findJsonError, type JsonItem } from '../../../formats/messages/json/jsonDocument.ts';
import { isJsonBytes } from '../../../formats/messages/json/jsonScanner.ts';
import { isDroppedField } from '../../../formats/messages/jsonLines/jsonLine.ts';
import {
  type MessageParseResult,
  type ParsedMessage,
  readExportedOffset,
  readJsonLine,
  readJsonText,
} from '../../../formats/messages/jsonLines/readJsonLine.ts';
import { FileSyntaxError, LineError } from '../../../formats/messages/lineError.ts';
import type { MessageToSend } from '../../../formats/messages/message.ts';
import type { LargeText } from '../../../formats/messages/textWindow.ts';
import { ExportedSchemas, type SchemaTarget } from '../encoding/exportedSchemas.ts';
import { OverridingEncoder } from '../encoding/overridingEncoder.ts';
import { encodeMessage, encodeValue, type PayloadEncoders } from '../encoding/payloadEncoders.ts';
import { chooseLayout, chooseTable, detectItemFormat, type LayoutOptions } from './chooseLayout.ts';
import { InputText, notTextError } from './inputText.ts';
import { InputWarner } from './inputWarner.ts';
import { LineCursor } from './lineBlocks.ts';
import { openDocument } from './openDocument.ts';
import { readRowValues } from './readRowValues.ts';
import { toRowType } from './rowTypes.ts';

export interface LineMessage extends MessageToSend {
  /** The first line of the message, starting at 1. */
  readonly line: number;
  /** The offset in an export. */
  readonly offset?: number | undefined;
  /** If true, `partition` applies even if the keys of other messages determine theirs. */
  readonly isPinned?: boolean;
}

/** A line that needs the registry is a promise, which must settle before the next line is read. */
type PendingMessage = LineMessage | Promise<LineMessage>;

export interface MessageReaderOptions extends LayoutOptions {
  /** If set, the whole input is converted from this encoding to UTF-8, also plain lines. */
  readonly encoding?: TextEncoding | undefined;
  /** If set, the types and schema IDs of an export are compared with the target's registry. */
  readonly schemaTarget?: SchemaTarget | undefined;
  /** Called only for CSV rows that become objects, and only if the value's encoder has no schema. */
  readonly findRowTypes?: (() => Promise<readonly RowType[]>) | undefined;
  /** If true, the same input was read before, so values are not checked for valid JSON again. */
  readonly isValidated?: boolean;
  /** Without encoders, the messages are only for display, and an edited export keeps its text. */
  readonly encoders: PayloadEncoders | undefined;
  /** Called once before the first message, with the detected or chosen format. */
  onFormat?(format: InputFormat): void;
}

const maxBatchMessages = 2000;
const noEncoders: PayloadEncoders = new Map();

/**
 * Yields the messages in batches.
 * @throws {LineError} after it has yielded the messages before the invalid line
 */
export async function* readMessageBatches(
  chunks: AsyncIterable<Buffer>,
  options: MessageReaderOptions,
): AsyncGenerator<readonly LineMessage[]> {
  const reader = new MessageReader(chunks, options);
  let batch: LineMessage[] = [];
  try {
    for await (const messages of reader.read()) {
      for (const message of messages) {
        if (batch.push(message instanceof Promise ? await message : message) < maxBatchMessages) continue;
        yield batch;
        batch = [];
      }
      yield batch;
      batch = [];
    }
  } catch (error) {
    if (error instanceof LineError) yield batch;
    throw error;
  }
}

class MessageReader {
  readonly #input: InputText;
  readonly #options: MessageReaderOptions;
  /** Undefined without overrides, so that other input is read at full speed. */
  readonly #overriding: OverridingEncoder | undefined;
  readonly #exportedSchemas: ExportedSchemas | undefined;
  readonly #warner: InputWarner;

  constructor(chunks: AsyncIterable<Buffer>, options: MessageReaderOptions) {
    const { fileName, l10n, onWarning, encoders, overrides = {} } = options;
    this.#options = options;
    const warnAboutLine = (line: number, text: string): void =>
      onWarning(l10n.t('Line {0}: {1}', line, text));
    this.#exportedSchemas =
      options.schemaTarget && new ExportedSchemas(options.schemaTarget, l10n, warnAboutLine);
    const hasOverrides = Object.values(overrides).some((value) => value !== undefined);
    this.#overriding = hasOverrides ? new OverridingEncoder(overrides, encoders) : undefined;
    this.#warner = new InputWarner(options, hasOverrides);
    this.#input = new InputText(chunks, {
      isStream: fileName === undefined,
      encoding: options.encoding,
      onGuess: (name) =>
        onWarning(l10n.t('The input was read as {0}. If characters look wrong, add --encoding.', name)),
    });
  }

  /** Yields the messages of each block. Each result must be consumed before the next one is requested. */
  async *read(): AsyncGenerator<Iterable<PendingMessage>> {
    const input = this.#input;
    const { overrides = {}, format, onFormat } = this.#options;
    try {
      if (splitsLines(overrides)) return yield* this.#readConsoleLines(overrides);
      if (format === 'whole') return yield await this.#readWhole();
      const sample = await input.readSample(format !== 'text');
      const layout = chooseLayout(input.head, sample, this.#options);
      if (layout === 'whole') return yield await this.#readWhole();
      if (layout === 'json') return yield* this.#readDocument(yield* input.readAll());
      if (isToolFormat(layout)) {
        onFormat?.(layout);
        for await (const block of input.readUtf8(layout === 'kcat')) yield this.#readToolLines(block, layout);
        return;
      }
      onFormat?.(format === 'csv-messages' ? format : layoutFormats[layout]);
      if (layout === 'csv') return yield* this.#readCsv(yield* input.readAll());
      const isRaw = format === 'text' || (layout === 'text' && !input.isUtf16);
      for await (const block of isRaw ? input.readBytes() : input.readUtf8()) {
        yield layout === 'messageLines' ? this.#readMessageLines(block) : this.#readValues(block, layout);
      }
    } finally {
      await input.close();
    }
  }

  async #readWhole(): Promise<readonly LineMessage[]> {
    this.#options.onFormat?.('whole');
    const value = await this.#input.readWhole();
    if (value.length === 0) return [];
    const { encoders, format, overrides = {} } = this.#options;
    if (encoders?.get('value')?.isExplicit !== false) return [this.#toValueMessage(value, 1)];
    const isDetectedText = format === undefined && decodeLosslessText(value) !== undefined;
    if (isDetectedText || isJsonBytes(value)) return [this.#toValueMessage(value, 1)];
    // Other data is a finished payload, to which the topic's encoder does not apply.
    const keyEncoders = new Map([...encoders].filter(([side]) => side === 'key'));
    return [withLine(new OverridingEncoder(overrides, keyEncoders).encodePlain({ value }, 1), 1)];
  }

  *#readToolLines(block: Buffer, tool: ToolFormat): Generator<PendingMessage> {
    for (const cursor = new LineCursor(block); cursor.next(); ) {
      const line = this.#input.line++;
      const bytes = block.subarray(cursor.start, cursor.end);
      if (tool === 'kcat' && bytes.toString('latin1', 0, 2) === '% ') this.#warnAboutStatus(line);
      else if (!cursor.isBlank()) yield this.#readToolMessage(bytes, tool, line);
    }
  }

  #warnAboutStatus(line: number): void {
    const { l10n } = this.#options;
    this.#warner.warn('tool: status', l10n.t('Status lines of kcat are skipped, first in line {0}.', line));
  }

  #readToolMessage(bytes: Buffer, tool: ToolFormat, line: number): PendingMessage {
    const { encoders = noEncoders, l10n } = this.#options;
    this.#warner.isToolExport = true;
    const parsed = readToolMessage(bytes, {
      tool,
      line,
      hasEncoder: (side) => encoders.has(side),
      onNote: (template) => this.#warner.warn(`tool: ${template}`, l10n.t(template, toolNames[tool], line)),
    });
    return this.#toMessage(parsed, line);
  }

  *#readMessageLines(block: Buffer): Generator<PendingMessage> {
    for (const cursor = new LineCursor(block); cursor.next(); ) {
      const line = this.#input.line++;
      if (!cursor.isBlank()) yield this.#toMessage(readJsonLine(block, cursor.start, cursor.end), line);
    }
  }

  async *#readConsoleLines(overrides: MessageOverrides): AsyncGenerator<Iterable<LineMessage>> {
    const input = this.#input;
    const { format, encoders, l10n, onWarning, onFormat } = this.#options;
    if ((await input.readSample()) === undefined && format !== 'text') throw notTextError();
    onFormat?.('text');
    const reader = new ConsoleLineReader(overrides, (template, line) => onWarning(l10n.t(template, line)));
    const encoder = new OverridingEncoder(overrides, encoders);
    function* readBlock(block: Buffer): Generator<LineMessage> {
      for (const cursor = new LineCursor(block); cursor.next(); ) {
        const [line, bytes] = [input.line++, block.subarray(cursor.start, cursor.end)];
        if (bytes.length > 0) yield withLine(encoder.encodePlain(reader.read(bytes, line), line), line);
      }
    }
    const isRaw = format === 'text' && !input.isUtf16;
    for await (const block of isRaw ? input.readBytes() : input.readUtf8()) yield readBlock(block);
  }

  *#readValues(block: Buffer, layout: 'text' | 'valueLines'): Generator<LineMessage> {
    const { encoders = noEncoders, isValidated, overrides } = this.#options;
    const isUnchanged = encoders.size === 0 && this.#overriding === undefined;
    const skipsBlank = layout === 'valueLines' || overrides?.keyField !== undefined;
    const checksEncoding = layout === 'text' && this.#options.format === undefined && !isUtf8(block);
    for (const cursor = new LineCursor(block); cursor.next(); ) {
      const line = this.#input.line++;
      if (skipsBlank && cursor.isBlank()) continue;
      const value = block.subarray(cursor.start, cursor.end);
      if (layout === 'valueLines' && !isValidated) this.#checkJson(value, line);
      if (checksEncoding) this.#checkEncoding(value, line);
      if (isUnchanged) yield { line, value };
      else if (value.length > 0 || !encoders.has('value')) yield this.#toValueMessage(value, line);
    }
  }

  #toValueMessage(value: Buffer, line: number): LineMessage {
    if (this.#overriding !== undefined) return withLine(this.#overriding.encodePlain({ value }, line), line);
    const { encoders = noEncoders } = this.#options;
    return { line, value: encoders.size === 0 ? value : encodeValue(value, encoders, line) };
  }

  #checkEncoding(value: Buffer, line: number): void {
    const { encoders, l10n } = this.#options;
    if (this.#warner.hasWarned('encoding') || encoders?.has('value') || isUtf8(value)) return;
    const template =
      'Line {0} is not UTF-8, and its bytes are sent unchanged. To convert text, add --encoding. Otherwise, add --format text, or --format whole for one message.';
    this.#warner.warn('encoding', l10n.t(template, line));
  }

  /** A file such as a log can mix JSON and other text, unless its name indicates JSON. */
  #checkJson(value: Buffer, line: number): void {
    const { fileName = '', l10n } = this.#options;
    if (this.#warner.hasWarned('json') || isJsonBytes(value)) return;
    if (formatOfName(fileName) !== undefined)
      throw new FileSyntaxError(line, 'This is not valid JSON: {0}', findJsonError(value.toString()) ?? '');
    this.#warner.warn('json', l10n.t('Line {0} is not valid JSON. It is sent as text.', line));
  }

  /** The first item decides whether the items are messages or values. */
  *#readDocument(text: LargeText): Generator<Iterable<PendingMessage>> {
    const { items, isArray } = yield* openDocument(text, (line) => this.#warnAboutStatus(line));
    const format = this.#options.format ?? detectItemFormat(items, isArray, this.#options);
    this.#options.onFormat?.(format);
    yield this.#readItems(items, format);
  }

  *#readItems(items: Iterable<JsonItem>, format: InputFormat): Generator<PendingMessage> {
    for (const { line, json } of items) {
      if (format === 'json') yield this.#toMessage(readJsonText(json), line);
      else if (isToolFormat(format)) yield this.#readToolMessage(Buffer.from(json), format, line);
      else if (json.startsWith('"')) yield this.#toMessage(readJsonText(`{"value":${json}}`), line);
      else yield this.#toValueMessage(Buffer.from(json), line);
    }
  }

  async *#readCsv(text: LargeText): AsyncGenerator<Iterable<PendingMessage>> {
    const { encoders, findRowTypes, l10n, onWarning } = this.#options;
    if (typeof text === 'string' && text.trim() === '') return;
    const { table, hasMessages } = chooseTable(text, this.#options);
    if (table.hasTitle)
      onWarning(l10n.t('The text above the header in line {0} is ignored.', table.header.line));
    if (hasMessages) return yield this.#readMessageRows(table);
    const schema = encoders?.get('value')?.schema;
    const typed = yield* inferTypes(table);
    yield this.#readObjectRows(typed, schema === undefined ? await findRowTypes?.() : [toRowType(schema)]);
  }

  *#readObjectRows(table: TypedTable, types: readonly RowType[] = []): Generator<LineMessage> {
    const { l10n, onWarning } = this.#options;
    for (const { line, json } of readRowValues(table, types, l10n, onWarning))
      yield this.#toValueMessage(Buffer.from(json), line);
  }

  *#readMessageRows(table: CsvTable): Generator<PendingMessage> {
    const { l10n, onWarning } = this.#options;
    const columns = new Set(table.names.map((name) => name.toLowerCase()));
    const dropped = table.names.filter((name) => isDroppedField(name.toLowerCase(), columns));
    const unknown = [...new Set([...listUnknownColumns(table), ...dropped])];
    if (unknown.length > 0) onWarning(l10n.t('These columns are ignored: {0}.', unknown.join(', ')));
    try {
      for (const { line, parsed } of readCsvMessages(table)) yield this.#toMessage(parsed, line);
    } catch (error) {
      const keyField = this.#options.overrides?.keyField ?? '';
      if (!(error instanceof KeyFieldError && table.names.includes(keyField))) throw error;
      const template =
        'The key field "{0}" is not inside the column "value". To send whole rows with the column "{0}" as the key, add --format values.';
      throw new LineError(error.line, template, keyField);
    }
  }

  #toMessage(parsed: MessageParseResult, line: number): PendingMessage {
    const { encoders, overrides } = this.#options;
    if ('parseError' in parsed) {
      const { template, values, isSyntaxError } = parsed.parseError;
      if (isSyntaxError) throw new FileSyntaxError(line, template, ...values);
      throw new LineError(line, template, ...values);
    }
    if (encoders === undefined || !this.#exportedSchemas?.appliesTo(parsed))
      return this.#encode(parsed, line);
    // With a key field, a tombstone keeps its key.
    const takesKeyField = overrides?.keyField !== undefined && parsed.message.value !== null;
    const replacesKey = takesKeyField || overrides?.key !== undefined;
    return this.#exportedSchemas
      .resolve(parsed, encoders, line, replacesKey ? ['value'] : undefined)
      .then((resolved) => this.#encode(resolved, line));
  }

  #encode(parsed: ParsedMessage, line: number): LineMessage {
    const { encoders } = this.#options;
    let message = this.#overriding?.encodeParsed(parsed, line);
    message ??= encoders === undefined ? parsed.message : encodeMessage(parsed, encoders, line);
    this.#warner.checkMessage(parsed, message, line);
    return withLine(message, line, readExportedOffset(parsed));
  }
}

/** Copies the fields by name, because spreading them is slow. */
function withLine(message: MessageToSend, line: number, offset?: number): LineMessage {
  const { partition, timestamp, key, value, headers } = message;
  return { line, offset, partition, timestamp, key, value, headers };
}
