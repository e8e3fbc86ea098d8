/** Checks the lines or JSON items that are sent whole, for signs that they are more than plain values. */
import { isUtf8 } from 'node:buffer';
import { isConsumerOutput } from '../../../formats/messages/input/consoleLineReader.ts';
import { formatOfName, toolNames } from '../../../formats/messages/input/inputFormat.ts';
import { detectTool, findSimilarTool } from '../../../formats/messages/input/tools/toolLayouts.ts';
import { isJson, type JsonItem } from '../../../formats/messages/json/jsonDocument.ts';
import { isKeyedMessage, listExtraFields } from '../../../formats/messages/jsonLines/jsonLine.ts';
import { FileSyntaxError } from '../../../formats/messages/lineError.ts';
import type { Remedy } from '../../../formats/messages/remedy.ts';
import type { LayoutOptions } from './chooseLayout.ts';
import { maxExaminedBytes, rejectUtf16 } from './inputEncoding.ts';
import { formatFields } from './inputWarner.ts';
import { ambiguousValueError, isBinary, lineOrWholeRemedies, linesRemedy } from './isOneValue.ts';

/** It is used only if the user has chosen no format. */
export class ValueChecker {
  readonly #options: LayoutOptions;
  #first: JsonItem | undefined;
  #start = Buffer.alloc(0);
  #isFirstJson = false;
  #hasWarnedAboutBytes = false;
  /** False after the second value. */
  needsValues = true;

  constructor(options: LayoutOptions) {
    this.#options = options;
  }

  /** @throws {FileSyntaxError} if only the first value is not a message, because the keys would be lost */
  checkValue(item: JsonItem): void {
    const first = this.#first;
    if (item.json === '' || (first !== undefined && /^(?:#|\/\/)/.test(item.json))) return;
    if (first === undefined) {
      this.#first = item;
      this.#isFirstJson = isJson(item.json);
      if (this.#isFirstJson) this.#warnAboutFields(item);
      else this.#checkKey(item);
      return;
    }
    this.needsValues = false;
    if (isKeyedMessage(item.json) || (!this.#isFirstJson && detectTool(item.json)))
      throw notMessageError(item.line, first);
    if (!looksLikeTable(first.json, item.json)) return;
    const { l10n, onWarning } = this.#options;
    const goal = 'To send each row of a table as JSON, {0}.';
    onWarning(l10n.t('Each line is sent as text.'), [{ option: 'format', value: 'csv', goal }]);
  }

  /** @throws {FileSyntaxError} if the lines are UTF-16, whose first zero byte can follow the first line */
  checkBlock(block: Buffer): void {
    if (this.#start.length >= maxExaminedBytes) return;
    this.#start = Buffer.concat([this.#start, block]);
    if (block.includes(0)) rejectUtf16(this.#start, /\n/);
  }

  /** @throws {FileSyntaxError} if the line has the columns of the console consumer */
  checkColumns(bytes: Buffer, line: number): void {
    if (this.#isFirstJson || !isConsumerOutput(bytes.toString('latin1', 0, 40))) return;
    const remedy: Remedy = { option: 'key-separator', value: '\\t', goal: 'To read their columns, {0}.' };
    const error = new FileSyntaxError(line, 'These seem to be lines of the console consumer.');
    throw error.withRemedies('ambiguousInput', remedy, linesRemedy);
  }

  /** @throws {FileSyntaxError} if the line is binary data, unless the name of the file means text */
  checkBytes(bytes: Buffer, line: number, isEncoded: boolean): void {
    if (isUtf8(bytes)) return;
    const { fileName = '', l10n, onWarning } = this.#options;
    if (formatOfName(fileName) !== 'text' && isBinary(bytes)) throw ambiguousValueError(line);
    if (this.#hasWarnedAboutBytes || isEncoded) return;
    this.#hasWarnedAboutBytes = true;
    onWarning(l10n.t('Line {0} is not UTF-8, and its bytes are sent unchanged.', line), [
      { option: 'encoding', goal: 'To convert text, {0}.' },
      ...lineOrWholeRemedies,
    ]);
  }

  /** A line such as `7|{"id":7}` is not valid in a JSON file. */
  #checkKey({ line, json: text }: JsonItem): void {
    const { overrides, fileName = '', l10n, onWarning } = this.#options;
    const separator = ['\t', '|', ':', ';', ',', '=', '#'].find((candidate) => {
      const valueStart = text.indexOf(candidate) + 1;
      return valueStart > 1 && text[valueStart] === '{' && isJson(text.slice(valueStart));
    });
    if (overrides?.key !== undefined || separator === undefined) return;
    const value = separator.replace('\t', '\\t');
    const remedy: Remedy = { option: 'key-separator', value, goal: 'To read the keys, {0}.' };
    const template = 'The first line seems to start with a key.';
    if (formatOfName(fileName)?.startsWith('json'))
      throw new FileSyntaxError(line, template).withRemedies('ambiguousInput', remedy);
    onWarning(l10n.t(template), [remedy]);
  }

  #warnAboutFields({ line, json }: JsonItem): void {
    const { l10n, overrides, onWarning } = this.#options;
    const fields = listExtraFields(json);
    if (fields.length > 0) {
      const template =
        (overrides?.key ?? overrides?.keyField) === undefined
          ? 'Each whole object is sent as a value, without a key, because line {0} has fields that a message does not have: {1}.'
          : 'Each whole object is sent as a value, because line {0} has fields that a message does not have: {1}.';
      onWarning(l10n.t(template, line, formatFields(fields)));
      return;
    }
    const similar = findSimilarTool(json);
    if (similar === undefined) return;
    const template =
      'Each whole object is sent as a value, because line {0} differs from the format of {1} in these fields: {2}.';
    onWarning(l10n.t(template, line, toolNames[similar.tool], formatFields(similar.differingFields)));
  }
}

/** Returns true if the row has as many cells as the header, which consists of names. */
function looksLikeTable(header: string, row: string): boolean {
  const separator = /^[\p{L}_][\p{L}\d_]*([,;\t])[\p{L}_][\p{L}\d_,;\t]*$/u.exec(header)?.[1];
  return separator !== undefined && row.split(separator).length === header.split(separator).length;
}

function notMessageError(line: number, first: JsonItem): FileSyntaxError {
  const fields = listExtraFields(first.json);
  if (fields.length > 0) {
    const template = 'This is a message, but the one in line {0} has unknown fields: {1}. Remove them.';
    return new FileSyntaxError(line, template, first.line, formatFields(fields));
  }
  const template = 'This is a message with "key" and "value", but line {0} is not. Fix or remove that line.';
  return new FileSyntaxError(line, template, first.line);
}
