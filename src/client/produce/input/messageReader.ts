/**
 * Reads the messages of a file or a stream, for the command line and the editor. It accepts JSON Lines, JSON
 * documents, CSV and plain lines. Layouts with one message per line are read with bounded memory.
 */

import { isUtf8 } from 'node:buffer';
import type { TextEncoding } from '../../../base/text/textEncoding.ts';
import { decodeLosslessText } from '../../../formats/messages/bytes.ts';
import type { RowType } from '../../../formats/messages/csv/csvTypes.ts';
import { ConsoleLineReader } from '../../../formats/messages/input/consoleLineReader.ts';
import {
  formatOfName,
  type InputFormat,
  isToolFormat,
  type ToolFormat,
  toolNames,
} from '../../../formats/messages/input/inputFormat.ts';
import { type MessageOverrides, splitsLines } from '../../../formats/messages/input/messageOverrides.ts';
import { openJsonDocument } from '../../../formats/messages/input/openJsonDocument.ts';
import { readToolMessage } from '../../../formats/messages/input/tools/readToolMessage.ts';
import { detectTool } from '../../../formats/messages/input/tools/toolLayouts.ts';
import { findJsonError, type JsonItem } from '../../../formats/messages/json/jsonDocument.ts';
import { isJsonBytes } from '../../../formats/messages/json/jsonScanner.ts';
import { isMessageLine } from '../../../formats/messages/jsonLines/jsonLine.ts';
import {
  type MessageParseResult,
  type ParsedMessage,
  readExportedOffset,
  readJsonLine,
  readJsonText,
} from '../../../formats/messages/jsonLines/readJsonLine.ts';
import { FileSyntaxError, LineError } from '../../../formats/messages/lineError.ts';
import type { MessageToSend } from '../../../formats/messages/message.ts';
import { ExportedSchemas, type SchemaTarget } from '../encoding/exportedSchemas.ts';
import { OverridingEncoder } from '../encoding/overridingEncoder.ts';
import { encodeMessage, encodeValue, type PayloadEncoders } from '../encoding/payloadEncoders.ts';
import { chooseLayout, type LayoutOptions } from './chooseLayout.ts';
import { convertLoneCrBytes, InputText } from './inputText.ts';
import { InputWarner } from './inputWarner.ts';
import { ambiguousValueError, isBinary, linesRemedy } from './isOneValue.ts';
import { LineCursor } from './lineBlocks.ts';
import { OffsetOrder } from './offsetOrder.ts';
import { readTable } from './readTable.ts';
import { ValueChecker } from './valueChecker.ts';

export interface LineMessage extends MessageToSend {
  /** The first line of the message, starting at 1. */
  readonly line: number;
  /** The offset in an export. */
  readonly offset?: number | undefined;
  /** If true, `partition` applies even if the keys of other messages determine theirs. */
  readonly isPinned?: boolean;
}

/** A line that needs the registry is a promise, which must settle before the next line is read. */
export type PendingMessage = LineMessage | Promise<LineMessage>;

export interface MessageReaderOptions extends LayoutOptions {
  /** If set, the whole input is converted from it to UTF-8, unless a byte order mark states another one. */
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
  // A stream is sent while it is read, so its order is known too late.
  const order = options.fileName === undefined ? undefined : new OffsetOrder();
  const reader = new MessageReader(chunks, options, order);
  let batch: LineMessage[] = [];
  try {
    for await (const messages of reader.read()) {
      for (const pending of messages) {
        const message = pending instanceof Promise ? await pending : pending;
        if (batch.push(message) < maxBatchMessages) continue;
        yield batch;
        batch = [];
      }
      yield batch;
      batch = [];
    }
    order?.check();
  } catch (error) {
    if (error instanceof LineError) yield batch;
    const mayBeText = error instanceof FileSyntaxError && error.code === 'invalidSyntax';
    if (mayBeText && options.format === undefined) error.withRemedies(error.code, linesRemedy);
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
  /** Undefined if the user has chosen the format. */
  readonly #checker: ValueChecker | undefined;
  readonly #order: OffsetOrder | undefined;

  constructor(chunks: AsyncIterable<Buffer>, options: MessageReaderOptions, order: OffsetOrder | undefined) {
    const { l10n, onWarning, encoders, overrides = {} } = options;
    this.#options = options;
    this.#order = order;
    const warnAboutLine = (line: number, text: string): void =>
      onWarning(l10n.t('Line {0}: {1}', line, text));
    this.#exportedSchemas =
      options.schemaTarget && new ExportedSchemas(options.schemaTarget, l10n, warnAboutLine);
    const hasOverrides = Object.values(overrides).some((value) => value !== undefined);
    this.#overriding = hasOverrides ? new OverridingEncoder(overrides, encoders) : undefined;
    this.#warner = new InputWarner(options, hasOverrides);
    this.#checker = options.format === undefined ? new ValueChecker(options) : undefined;
    this.#input = new InputText(chunks, options.fileName !== undefined);
  }

  /** Yields the messages of each block. Each result must be consumed before the next one is requested. */
  async *read(): AsyncGenerator<Iterable<PendingMessage>> {
    const input = this.#input;
    const { overrides = {}, format, encoding, onFormat } = this.#options;
    try {
      // A byte order mark does not apply to data that is sent unchanged.
      const hasBinaryName = format === undefined && formatOfName(this.#options.fileName ?? '') === 'binary';
      const keepsBytes =
        format === 'whole' || ((format === 'text' || hasBinaryName) && !splitsLines(overrides));
      await input.open(encoding, keepsBytes);
      const chosen = format === 'whole' ? format : await chooseLayout(input.bytes, this.#options);
      const layout = chosen === 'pipedJson' ? 'text' : chosen;
      const skipsBlank = chosen !== 'text' || overrides.keyField !== undefined;
      if (layout === 'document') return yield* this.#readDocument();
      if (layout === 'consoleLines') return yield* this.#readConsoleLines(overrides);
      onFormat?.(format === 'csv-messages' ? format : layout);
      if (layout === 'whole') return yield await this.#readWhole();
      if (layout === 'csv') {
        const toMessage = this.#toMessage.bind(this);
        const toValueMessage = this.#toValueMessage.bind(this);
        return yield* readTable(input, this.#options, { toMessage, toValueMessage });
      }
      // A log can mix JSON and any other text.
      const allowsZero = layout === 'text' || (layout === 'values' && !this.#hasJsonName());
      // UTF-16 is never raw data, so a single CR ends its lines, as in a table.
      const isRaw = layout === 'kcat' || (layout === 'text' && !input.encoding?.startsWith('utf16'));
      for await (const block of isRaw ? input.readBytes() : input.readUtf8({ allowsZero })) {
        if (layout === 'json') yield this.#readMessageLines(block);
        else if (isToolFormat(layout)) yield this.#readToolLines(convertLoneCrBytes(block), layout);
        else yield this.#readValues(block, layout, skipsBlank);
      }
    } finally {
      await input.close();
    }
  }

  async #readWhole(): Promise<readonly LineMessage[]> {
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
    for (const cursor = new LineCursor(block); cursor.next();) {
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
    const { encoders = noEncoders, format, l10n, zone } = this.#options;
    this.#warner.isToolExport = true;
    const parsed = readToolMessage(bytes, {
      tool,
      isStated: format !== undefined,
      line,
      zone,
      hasEncoder: (side) => encoders.has(side),
      onNote: (template) => this.#warner.warn(`tool: ${template}`, l10n.t(template, toolNames[tool], line)),
    });
    return this.#toMessage(parsed, line);
  }

  *#readMessageLines(block: Buffer): Generator<PendingMessage> {
    for (const cursor = new LineCursor(block); cursor.next();) {
      const line = this.#input.line++;
      if (cursor.isBlank()) continue;
      const parsed = readJsonLine(block, cursor.start, cursor.end, this.#options.zone);
      if (!this.#mayBeOfTool(parsed)) yield this.#toMessage(parsed, line);
      else
        yield this.#readOtherMessage(parsed, {
          line,
          json: block.toString('utf8', cursor.start, cursor.end),
        });
    }
  }

  /** A tool's message with only a key and a value looks like Eddy's, so a later one can reveal the tool. */
  #mayBeOfTool(parsed: MessageParseResult): boolean {
    return ('parseError' in parsed || parsed.unknownFields.length > 0) && this.#options.format === undefined;
  }

  #readOtherMessage(parsed: MessageParseResult, { line, json }: JsonItem): PendingMessage {
    const tool = this.#mayBeOfTool(parsed) ? detectTool(json) : undefined;
    return tool === undefined
      ? this.#toMessage(parsed, line)
      : this.#readToolMessage(Buffer.from(json), tool, line);
  }

  async *#readConsoleLines(overrides: MessageOverrides): AsyncGenerator<Iterable<LineMessage>> {
    const input = this.#input;
    const { format, encoders, l10n, onWarning, onFormat } = this.#options;
    onFormat?.('text');
    const reader = new ConsoleLineReader(overrides, (template, line, remedies) =>
      onWarning(l10n.t(template, line), remedies),
    );
    const encoder = new OverridingEncoder(overrides, encoders);
    function* readBlock(block: Buffer): Generator<LineMessage> {
      for (const cursor = new LineCursor(block); cursor.next();) {
        const [line, bytes] = [input.line++, block.subarray(cursor.start, cursor.end)];
        if (bytes.length > 0) yield withLine(encoder.encodePlain(reader.read(bytes, line), line), line);
      }
    }
    const blocks = format === 'text' ? input.readBytes() : input.readUtf8({ allowsZero: true });
    for await (const block of blocks) yield readBlock(block);
  }

  *#readValues(block: Buffer, layout: 'text' | 'values', skipsBlank: boolean): Generator<LineMessage> {
    const { encoders = noEncoders, isValidated, fileName } = this.#options;
    const isUnchanged = encoders.size === 0 && this.#overriding === undefined;
    const checker = this.#checker;
    const checksBytes = layout === 'text' && !isUtf8(block);
    const mayBeOneValue =
      fileName !== undefined && !isValidated && (formatOfName(fileName) ?? 'binary') === 'binary';
    const hasTabs = block.includes(0x09);
    checker?.checkBlock(block);
    for (const cursor = new LineCursor(block); cursor.next();) {
      const line = this.#input.line++;
      if (skipsBlank && cursor.isBlank()) continue;
      const value = block.subarray(cursor.start, cursor.end);
      if (checker && mayBeOneValue && isBinary(value)) throw ambiguousValueError(line);
      if (checker?.needsValues) checker.checkValue({ line, json: value.toString().trim() });
      if (hasTabs) checker?.checkColumns(value, line);
      if (checksBytes) checker?.checkBytes(value, line, encoders.has('value'));
      if (layout === 'values' && !isValidated) this.#checkJson(value, line);
      if (isUnchanged) yield { line, value };
      else if (value.length > 0 || !encoders.has('value')) yield this.#toValueMessage(value, line);
    }
  }

  #toValueMessage(value: Buffer, line: number): LineMessage {
    if (this.#overriding !== undefined) return withLine(this.#overriding.encodePlain({ value }, line), line);
    const { encoders = noEncoders } = this.#options;
    return { line, value: encoders.size === 0 ? value : encodeValue(value, encoders, line) };
  }

  #hasJsonName(): boolean {
    const named = formatOfName(this.#options.fileName ?? '');
    return named === 'json' || named === 'jsonl' || named === 'csv';
  }

  /** A file such as a log can mix JSON and other text, unless its name indicates JSON. */
  #checkJson(value: Buffer, line: number): void {
    const { l10n } = this.#options;
    if (this.#warner.hasWarned('json') || isJsonBytes(value)) return;
    if (this.#hasJsonName())
      throw new FileSyntaxError(line, 'This is not valid JSON: {0}', findJsonError(value.toString()) ?? '');
    this.#warner.warn('json', l10n.t('Line {0} is not valid JSON. It is sent as text.', line));
  }

  /** The first item decides whether the items are messages or values. */
  async *#readDocument(): AsyncGenerator<Iterable<PendingMessage>> {
    const text = yield* this.#input.readAll();
    const items = yield* openJsonDocument(text, (line) => this.#warnAboutStatus(line));
    const [{ json } = { json: '' }] = items;
    const format = this.#options.format ?? detectTool(json) ?? (isMessageLine(json) ? 'json' : 'values');
    this.#options.onFormat?.(format);
    yield this.#readItems(items, format);
  }

  *#readItems(items: Iterable<JsonItem>, format: InputFormat): Generator<PendingMessage> {
    // The first two values are checked before either is sent.
    for (const item of format === 'values' ? items : []) {
      this.#checker?.checkValue(item);
      if (!this.#checker?.needsValues) break;
    }
    for (const item of items) {
      const { line, json } = item;
      if (format === 'json') yield this.#readOtherMessage(readJsonText(json, this.#options.zone), item);
      else if (isToolFormat(format)) yield this.#readToolMessage(Buffer.from(json), format, line);
      else if (json.startsWith('"')) yield this.#toMessage(readJsonText(`{"value":${json}}`), line);
      else yield this.#toValueMessage(Buffer.from(json), line);
    }
  }

  #toMessage(parsed: MessageParseResult, line: number): PendingMessage {
    const { encoders, overrides } = this.#options;
    if ('parseError' in parsed) {
      const { template, values, isSyntaxError } = parsed.parseError;
      if (isSyntaxError) throw new FileSyntaxError(line, template, ...values);
      throw new LineError(line, template, ...values);
    }
    this.#order?.add(parsed, line);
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
