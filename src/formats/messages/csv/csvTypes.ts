/** Gives the cells of a CSV table their JSON types, from a declared type or else from the whole column. */
import { findSimilarName } from '../../../base/text/findSimilarName.ts';
import { type JsonNode, parseJson, stringNode, toJsonNode } from '../../schema/exactJson.ts';
import { type SchemaField, schemaLimits } from '../../schema/schema.ts';
import { LineError } from '../lineError.ts';
import type { PayloadSchema } from '../shape/declaredPayload.ts';
import { findExpectedText } from '../shape/findExpectedText.ts';
import { type CellDoubt, ColumnDoubts } from './columnDoubts.ts';
import { type CsvTable, isPadded, readRows } from './csvTable.ts';
import type { CsvCell } from './csvText.ts';
import {
  findCommaColumns,
  hasComma,
  isAmbiguousNumber,
  NumberNotation,
  toPointNotation,
} from './decimalCommas.ts';
import type { CellReader } from './printCsvObjects.ts';

/** A schema, or a message type in the user's code. */
export interface RowType {
  readonly name: string;
  readonly fields: readonly RowField[];
  /** True for Protobuf, whose types do not state that a nested message can be null. */
  readonly hasNullableObjects?: boolean;
}

export interface RowField extends SchemaField {
  /**
   * The declared type, which is empty if `type` is only inferred from a use. Undefined for the field of a
   * schema, whose encoder validates the texts.
   */
  readonly codeType?: PayloadSchema;
  /** Returns the fields of an object. It is a function, because a type can contain itself. */
  listFields?(): readonly RowField[];
}

/** The declared JSON type, or a valid example if only the notation of a text differs. */
type ExpectedCell = { readonly type: string } | { readonly example: string };

/** A `time` is a number or a text. A `named` type is an object, a list, or a text such as a Timestamp. */
type CellType = 'string' | 'number' | 'boolean' | 'time' | 'named';

/** The type names of Avro, Protobuf and JSON Schema. */
const declaredTypes: readonly (readonly [CellType, RegExp])[] = [
  ['string', /^(?:string|bytes|uuid|StringValue)$/],
  ['number', /^(?:number|integer|int|long|float|double|(?:big-)?decimal|[su]?(?:int|fixed)\d\d)$/],
  ['number', /^(?:U?Int\d\d|Float|Double)Value$/],
  ['boolean', /^(?:boolean|bool|BoolValue)$/],
  ['time', /^(?:date$|time-|(?:local-)?timestamp-)/],
];
/** Excludes codes such as 007 and 12E3, and integers that a consumer could round. */
const plainNumber = /^-?(?:0|[1-9]\d{0,14})(?:\.\d+)?$/;
const exponentNumber = /^-?(?:0|[1-9]\d{0,14})(?:\.\d+)?e[+-]?(?:\d\d?|[0-2]\d\d)$/i;
/** A decimal point, or an exponent as programs write it, shows that a cell such as 12E3 is not a code. */
const decimalMark = /\.|e[+-]|E[+-]0/;
/** A double represents each integer of this length exactly. */
const maxExactDigits = 15;
const listType = /\barray\b|^repeated |^map$/;
const booleanPattern = /^(?:true|false)$/i;

/** Returns the first type with the most columns. At least half of the columns or of its fields must match. */
export function chooseRowType({ names }: CsvTable, types: readonly RowType[]): RowType | undefined {
  return types
    .map((type) => ({ type, count: names.filter((name) => findField(type, name)).length }))
    .filter(({ type, count }) => count > 0 && count * 2 >= Math.min(names.length, type.fields.length))
    .sort((a, b) => b.count - a.count)[0]?.type;
}

function findField(type: RowType, column: string): RowField | undefined {
  return findFieldPath(type, column)?.at(-1);
}

/**
 * Returns the column's field, after the fields that contain it. A column such as `customer.id` is a path,
 * unless a field has that very name. A path cannot lead into a list.
 */
export function findFieldPath({ fields }: RowType, column: string): readonly RowField[] | undefined {
  const exact = fields.find(({ name }) => name === column);
  if (exact !== undefined) return [exact];
  const path: RowField[] = [];
  let candidates = fields;
  for (const segment of column.split('.')) {
    // Protobuf accepts both `order_id` and `orderId`.
    const field =
      candidates.find(({ name }) => name === segment) ??
      candidates.find(({ name }) => findSimilarName(segment, [name])?.isCertain);
    if (field === undefined || path.push(field) > schemaLimits.depth) return undefined;
    candidates = listType.test(field.type) ? [] : (field.listFields?.() ?? []);
  }
  return path;
}

export function isNullableField({ type }: SchemaField): boolean {
  return type.split(' | ').includes('null');
}

/** Returns the indexes of the columns whose numbers are read with decimal commas. */
export function selectCommaColumns(
  { names, notations }: TypedTable,
  rowType: RowType | undefined,
): ReadonlySet<number> {
  const numberNotations = names.map((name, column) => {
    if (name === '' || notations[column] === undefined) return undefined;
    const field = rowType && findField(rowType, name);
    const type = (field && toCellType(field)) ?? 'number';
    return type === 'number' ? notations[column] : undefined;
  });
  return findCommaColumns(numberNotations);
}

/**
 * Columns without a name are omitted.
 * @param onMismatch called for a cell that does not have its field's type. The cell stays text.
 * @param onDoubt called at most once for each column, before this function returns
 * @throws {LineError} if a declared number is ambiguous. The reader can also throw it.
 */
export function createTypedCellReader(
  table: TypedTable,
  rowType: RowType | undefined,
  onMismatch: (line: number, column: string, expected: ExpectedCell) => void,
  onDoubt: (column: string, doubt: CellDoubt) => void,
): CellReader {
  const trims = isPadded(table);
  const getText = ({ text, isQuoted }: CsvCell): string => (trims && !isQuoted ? text.trim() : text);
  const { types, doubts, quotesAll } = table;
  // Spreadsheets separate cells with semicolons in the regions that write a decimal comma.
  const mayGroupWithPoints = table.separator === ';' || doubts.some(({ hasDecimalComma }) => hasDecimalComma);
  const commaColumns = selectCommaColumns(table, rowType);
  const readers = table.names.map((name, column) => {
    if (name === '') return undefined;
    const field = rowType && findField(rowType, name);
    const declared = field && toCellType(field);
    const hasCommas = commaColumns.has(column);
    const type = hasCommas ? 'number' : (declared ?? types[column] ?? 'string');
    let doubt = declared === undefined ? doubts[column]?.findText() : undefined;
    if (type === 'number' && mayGroupWithPoints) doubt = doubts[column]?.findThousands();
    if (doubt !== undefined && !hasCommas) onDoubt(name, doubt);
    const isNullable = declared === undefined || (field !== undefined && isNullableField(field));
    const allowsEmptyText = type === 'string' && !field?.symbols.length;
    const isInferred = field?.codeType !== undefined && Object.keys(field.codeType).length === 0;
    const isDeclaredNumber = declared === 'number' && !isInferred && !hasCommas;
    const grouped =
      isDeclaredNumber && doubts[column]?.hasDecimalComma ? doubts[column].findThousands() : undefined;
    if (grouped !== undefined) throw ambiguousNumberError(name, grouped);
    return (cell: CsvCell, line: number): JsonNode | undefined => {
      const text = type === 'string' ? getText(cell) : cell.text.trim();
      if (text === '') {
        if (allowsEmptyText && (!isNullable || (cell.isQuoted && !quotesAll))) return stringNode('');
        return isNullable ? toJsonNode(null) : undefined;
      }
      if (isDeclaredNumber && isAmbiguousNumber(text)) throw ambiguousNumberError(name, { line, text });
      const usesComma = hasCommas || (isDeclaredNumber && hasComma(text));
      const node = convertCell(usesComma ? toPointNotation(text) : text, type);
      if (isInferred && !isMeantAsType(text, type)) return node ?? stringNode(text);
      if (node === undefined) onMismatch(line, name, { type: field?.type ?? type });
      else if (field?.codeType !== undefined && node.type === 'string') {
        const example = findExpectedText(text, field.codeType);
        if (example !== undefined) onMismatch(line, name, { example });
      }
      return node ?? stringNode(text);
    };
  });
  return (cell, column, line) => readers[column]?.(cell, line);
}

function ambiguousNumberError(column: string, { line, text }: Omit<CellDoubt, 'kind'>): LineError {
  const template = 'The number {0} in the column "{1}" is ambiguous. Write {2} or {3}.';
  const decimal = `${text.replace(',', '.')}0`;
  return new LineError(line, template, text, column, text.replace(/[.,]/, ''), decimal);
}

/**
 * An inferred type does not exclude a word such as "none", which the code may handle. A cell such as 12,000
 * or $5 is a formatted number, which Jackson's `asLong()` reads as 0. Its `asBoolean()` reads Y as false.
 */
function isMeantAsType(text: string, type: CellType): boolean {
  if (type === 'boolean') return /^(?:[ytnfox01]|yes|no|on|off)$/i.test(text);
  return type === 'number' && /\d/.test(text);
}

/** Returns undefined if the field allows any type, or several. */
function toCellType({ type, symbols }: SchemaField): CellType | undefined {
  if (listType.test(type)) return 'named';
  if (symbols.length > 0) return 'string';
  const branches = type.split(' | ').filter((name) => name !== 'null' && name !== '');
  const [first, second] = new Set(
    branches.map((name) => declaredTypes.find(([, pattern]) => pattern.test(name))?.[0] ?? 'named'),
  );
  return second === undefined ? first : undefined;
}

const rowsPerStep = 2000;

export interface TypedTable extends CsvTable {
  readonly types: readonly CellType[];
  readonly doubts: readonly ColumnDoubts[];
  /** Undefined for a column that is not checked for decimal commas. Only a table with semicolons has them. */
  readonly notations: readonly (NumberNotation | undefined)[];
  readonly quotesAll: boolean;
}

/**
 * All cells of a column get one type. Quotes mark a text, unless every cell of the table has them. The
 * function yields empty batches, so that the caller can pause or stop.
 * @throws {FileSyntaxError} at an invalid row
 */
export function* inferTypes(table: CsvTable): Generator<readonly never[], TypedTable> {
  let rowCount = 0;
  const columns = table.names.map(() => ({
    types: new Set<CellType>(),
    hasQuotes: false,
    hasDecimals: false,
    hasExponents: false,
    doubts: new ColumnDoubts(),
    notation: table.separator === ';' ? new NumberNotation() : undefined,
  }));
  let quotesAll = table.header.cells.every(({ text, isQuoted }) => isQuoted || text === '');
  for (const { line, cells } of readRows(table)) {
    if (++rowCount % rowsPerStep === 0) yield [];
    for (const [index, column] of columns.entries()) {
      const { text, isQuoted } = cells[index] as CsvCell;
      const trimmed = text.trim();
      if (trimmed === '') continue;
      const type = inferType(trimmed);
      column.types.add(type);
      if (type === 'number') {
        column.hasDecimals ||= decimalMark.test(trimmed);
        column.hasExponents ||= /e/i.test(trimmed);
      }
      if (type === 'string') column.doubts.addText(trimmed, line);
      else column.doubts.addTyped(trimmed, line, isQuoted && !quotesAll);
      column.notation?.add(trimmed);
      column.hasQuotes ||= isQuoted;
      quotesAll &&= isQuoted;
    }
  }
  for (const { types, hasDecimals, hasExponents } of columns)
    if (hasExponents && !hasDecimals) types.add('string');
  const types = columns.map(({ types: [first = 'string', second], hasQuotes }) =>
    second !== undefined || (hasQuotes && !quotesAll) ? 'string' : first,
  );
  const notations = columns.map(({ notation, hasQuotes }) =>
    hasQuotes && !quotesAll ? undefined : notation,
  );
  return { ...table, types, notations, doubts: columns.map(({ doubts }) => doubts), quotesAll };
}

function inferType(text: string): CellType {
  const number = withLeadingZero(text);
  if (plainNumber.test(number) || exponentNumber.test(number)) return 'number';
  return booleanPattern.test(text) ? 'boolean' : 'string';
}

/** Tools such as Oracle and Stata write 0.73 as .73, which JSON does not allow. */
function withLeadingZero(text: string): string {
  return /^[+-]?\./.test(text) ? text.replace('.', '0.') : text;
}

/** Returns undefined if the text does not have the type. A number keeps all its digits. */
function convertCell(text: string, type: CellType): JsonNode | undefined {
  switch (type) {
    case 'string':
      return stringNode(text);
    case 'boolean':
      return booleanPattern.test(text) ? toJsonNode(text.toLowerCase() === 'true') : undefined;
    case 'named':
      return /^[[{]/.test(text) ? parseJson(text).node : stringNode(text);
    case 'time':
      return convertCell(text, 'number') ?? stringNode(text);
    case 'number': {
      if (text.length <= maxExactDigits && plainNumber.test(text))
        return { type: 'number', value: Number(text), text, start: 0, end: 0 };
      const { node } = parseJson(withLeadingZero(text).replace(/^(?:\+|(-))?0*(?=\d)/, '$1'));
      return node?.type === 'number' ? node : undefined;
    }
  }
}
