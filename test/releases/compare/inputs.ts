/** Writes the same rows in each layout and encoding in which users save messages. */
import { deflateSync, gzipSync } from 'node:zlib';
import iconv from 'iconv-lite';

export interface InputPlan {
  readonly layout: LayoutName;
  readonly rowCount: number;
  readonly separator: string;
  readonly lineEnd: string;
  readonly endsWithLineEnd: boolean;
  readonly language: keyof typeof languages;
  /** `utf16` has no byte order mark, and `legacy` is the code page of the language. */
  readonly encoding: 'utf8' | 'markedUtf8' | 'markedUtf16' | 'utf16' | 'legacy';
  /** If true, the command line names an encoding that has no mark. */
  readonly statesEncoding: boolean;
  /** If true, the name ends with `.txt` instead of the layout's usual extension. */
  readonly hasTextName: boolean;
}

export interface Input {
  readonly fileName: string;
  readonly bytes: Buffer;
  /** The options of `eddy publish`. */
  readonly options: readonly string[];
}

export interface Row {
  readonly id: number;
  readonly name: string;
  readonly price: number;
}

export interface InputMessage {
  readonly key?: string;
  readonly value: string | null;
  readonly headers?: Readonly<Record<string, string>>;
}

interface Layout {
  readonly extension: string;
  readonly options?: readonly string[];
  /** In a table, each comma is replaced with the separator, and each `¸` with a comma inside a cell. */
  readonly isTable?: true;
  toLines(rows: readonly Row[]): readonly string[];
  /** Converts the encoded lines to the content of a binary file. */
  toBytes?(text: Buffer): Buffer;
}

const languages = {
  english: { codePage: 'windows-1252', names: ['Desk lamp', 'Chair', 'Oak shelf'] },
  korean: { codePage: 'euc-kr', names: ['탁상 조명', '의자', '참나무 선반'] },
  german: { codePage: 'windows-1252', names: ['Tischlämpchen', 'Bürostuhl', 'Großes Regal'] },
} as const;

const header = 'id,name,price';
const toCells = ({ id, name, price }: Row): string => `${id},${name},${price}`;
const toJson = (value: unknown): string => JSON.stringify(value);
const quote = (text: string): string => `"${text.replaceAll('"', '""').replaceAll(',', '¸')}"`;
const format = (value: unknown): readonly string[] => JSON.stringify(value, undefined, 2).split('\n');

function table(above: readonly string[], toLine = toCells, below: readonly string[] = []): Layout {
  return { extension: 'csv', isTable: true, toLines: (rows) => [...above, ...rows.map(toLine), ...below] };
}

function lines(extension: string, toLine: (row: Row) => string, ...options: readonly string[]): Layout {
  return { extension, options, toLines: (rows) => rows.map(toLine) };
}

/** Changes the last row of a table. */
function damagedTable(damage: (cells: string) => string): Layout {
  const toLines = (rows: readonly Row[]) =>
    rows.map(toCells).map((cells, index) => (index === rows.length - 1 ? damage(cells) : cells));
  return { extension: 'csv', isTable: true, toLines: (rows) => [header, ...toLines(rows)] };
}

function binaryFile(
  extension: string,
  startHex: string,
  toBody: (text: Buffer) => Buffer = deflateSync,
): Layout {
  const toBytes = (text: Buffer) => Buffer.concat([Buffer.from(startHex, 'hex'), toBody(text)]);
  return { ...lines(extension, toCells), toBytes };
}

function withBlankLines(layout: Layout, blank = ''): Layout {
  return { ...layout, toLines: (rows) => layout.toLines(rows).flatMap((line) => [line, blank]) };
}

const irregularLayouts = {
  missingCell: damagedTable((cells) => cells.replace(/,[^,]*/, '')),
  extraCell: damagedTable((cells) => `${cells},sale`),
  cutTable: damagedTable((cells) => cells.slice(0, 4)),
  openQuote: damagedTable((cells) => cells.replace(',', ',"')),
  strayQuote: damagedTable((cells) => cells.replace(/,(?=[\d.]+$)/, ' 5",')),
  repeatedColumn: table(['id,name,name']),
  shortMessageRow: table(['key,value'], (row) => (row.id % 2 ? toKey(row) : `${toKey(row)},${row.name}`)),
  png: binaryFile('png', '89504e470d0a1a0a'),
  pdf: binaryFile('dat', Buffer.from('%PDF-1.7\n1 0 obj\nstream\n').toString('hex')),
  gzip: binaryFile('gz', '', gzipSync),
  protobuf: binaryFile('dat', '0a0568656c6c6f100a1a'),
  framedAvro: binaryFile('msg', '000000000a'),
  textAboveBinary: binaryFile('dat', Buffer.from('P5\n2 2\n255\n').toString('hex')),
  spacedLines: withBlankLines(lines('log', ({ name }) => `sold ${name}`)),
  paddedValues: withBlankLines(lines('jsonl', toJson), '  '),
  spacedMessages: withBlankLines(lines('jsonl', (row) => toJson(toMessage(row)))),
  spacedKeyedLines: withBlankLines(
    lines('txt', (row) => `${toKey(row)}:${row.name}`, '--key-separator', ':'),
  ),
  spacedTable: withBlankLines(table([header])),
} satisfies Record<string, Layout>;

const layouts = {
  ...irregularLayouts,
  names: lines('txt', ({ name }) => name.replaceAll(' ', '')),
  lines: lines('log', ({ id, name }) => `sold ${name}, order ${id}`),
  colouredLines: lines('out', ({ name }) => `\x1b[32mINFO\x1b[0m ${name}`),
  bracketLines: lines('dat', ({ id, name }) => `[worker-${id}] ${name}`),
  numbers: lines('dat', ({ id }) => String(id)),
  keyedLines: lines('txt', (row) => `${toKey(row)}:${toJson(row)}`, '--key-separator', ':'),
  values: lines('jsonl', toJson),
  keyField: lines('ndjson', toJson, '--key-field', 'id'),
  spacedValues: { extension: 'jsonl', toLines: (rows) => rows.flatMap((row) => ['', toJson(row)]) },
  messages: lines('jsonl', (row) => toJson({ ...toMessage(row, 'messages'), value: row })),
  tombstones: lines('jsonl', (row) => toJson(toMessage(row, 'tombstones'))),
  export: lines('jsonl', (row) =>
    toJson({ partition: 0, offset: row.id - 1, key: toKey(row), value: toJson(row), headers: [['a', 'b']] }),
  ),
  kcatExport: lines('json', (row) => {
    const place = { topic: 'old', partition: 0, offset: row.id, tstype: 'create', ts: Date.UTC(2026, 0) };
    return toJson({ ...place, broker: 1, key: toKey(row), payload: toJson(row) });
  }),
  array: { extension: 'json', toLines: format },
  arrayInOneLine: { extension: 'json', toLines: (rows) => [toJson(rows)] },
  arrayOfMessages: { extension: 'json', toLines: (rows) => format(rows.map((row) => toMessage(row))) },
  formattedValues: { extension: 'json', toLines: (rows) => rows.flatMap(format) },
  xml: {
    extension: 'xml',
    toLines: (rows) => ['<items>', ...rows.map(({ name }) => `  <item>${name}</item>`), '</items>'],
  },
  whole: lines('md', ({ name }) => `- ${name}`, '--format', 'whole'),
  binary: lines('bin', ({ name }) => `\x08\x02\x12${name}\0`),
  table: table([header]),
  quotedTable: table([header], (row) => `${row.id},${quote(`${row.name}, 5"\nnew; a|b`)},${row.price}`),
  tableWithLists: table([`${header},tags`], (row) => `${toCells(row)},${row.id % 2 ? 'a;b' : 'c'}`),
  decimalCommas: table(
    [header],
    ({ id, name, price }) => `${id},${name},${quote(`${price}`.replace('.', ','))}`,
  ),
  declaredSeparator: table(['sep=,', header]),
  title: table(['Stock list', header]),
  longTitle: table(['Stock list', 'North warehouse', 'All prices in EUR', '', header]),
  paddedTitle: table(['Stock list,,', ',,', header]),
  labelledTitle: table(['Printed on:,2026-03-01', '', header]),
  twoTables: table(['store,city', '1,Bonn', '2,Busan', '', header]),
  footnote: table([header], toCells, ['', 'Source: inventory']),
  shortRows: table([`${header},note`], (row) => (row.id % 2 ? toCells(row) : `${toCells(row)},sale`)),
  trailingSeparators: table([`${header},`], (row) => `${toCells(row)},`),
  oneColumn: table(['name'], ({ name }) => name),
  messageTable: table(['key,value'], (row) => `${toKey(row)},${row.id % 3 ? quote(toJson(row)) : ''}`),
} satisfies Record<string, Layout>;

export type LayoutName = keyof typeof layouts;
export const layoutNames = Object.keys(layouts) as readonly LayoutName[];

/** Damaged tables, binary files, and inputs with blank lines. */
export const irregularLayoutNames = Object.keys(irregularLayouts) as readonly LayoutName[];

export function createRows(count: number, language: InputPlan['language']): readonly Row[] {
  const { names } = languages[language];
  return Array.from({ length: count }, (_, index) => ({
    id: index + 1,
    name: names[index % names.length] ?? '',
    price: (index % 90) + 0.25,
  }));
}

export function toKey({ id }: Row): string {
  return `item-${id}`;
}

/** Returns the input of a front end that takes messages instead of a file. */
export function createMessages({ layout, rowCount, language }: InputPlan): readonly InputMessage[] {
  return createRows(rowCount, language).map((row) => toMessage(row, layout));
}

export function createInput(plan: InputPlan): Input {
  const { extension, isTable, toLines, toBytes, options = [] }: Layout = layouts[plan.layout];
  const rows = createRows(plan.rowCount, plan.language);
  let text = toLines(rows).join(plan.lineEnd) + (plan.endsWithLineEnd ? plan.lineEnd : '');
  if (isTable) text = text.replaceAll(',', plan.separator).replaceAll('¸', ',');
  const usualExtension = isTable && plan.separator === '\t' ? 'tsv' : extension;
  const fileName = `input.${plan.hasTextName ? 'txt' : usualExtension}`;
  const addBOM = plan.encoding.startsWith('marked');
  let encoding = /utf16/i.test(plan.encoding) ? 'utf-16le' : 'utf-8';
  if (plan.encoding === 'legacy') encoding = languages[plan.language].codePage;
  const isStated = plan.statesEncoding && !addBOM && encoding !== 'utf-8';
  const bytes = iconv.encode(text, encoding, { addBOM });
  if (toBytes !== undefined) return { fileName, bytes: toBytes(bytes), options };
  return { fileName, bytes, options: isStated ? [...options, '--encoding', encoding] : options };
}

function toMessage(row: Row, layout = 'messages'): InputMessage {
  if (layout === 'tombstones') return { key: toKey(row), value: null };
  if (layout === 'lines') return { key: toKey(row), value: `sold ${row.name}` };
  if (layout === 'messages') return { key: toKey(row), value: toJson(row), headers: { source: 'shop' } };
  return { value: toJson(row) };
}
