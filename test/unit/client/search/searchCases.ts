/** Generates messages that spell the same few values in many ways, and filters that search for these values. */
import assert from 'node:assert/strict';
import type { SubjectVersion } from '../../../../src/client/schemas/registryService.ts';
import type { MessageFilter } from '../../../../src/formats/messages/filter/filter.ts';
import type { NewRecord, RecordHeader } from '../../../../src/formats/protocol/records.ts';
import { readSchema } from '../../../../src/formats/schema/kinds.ts';
import { confluentFrame, type SchemaIdentifier } from '../../../../src/formats/schema/wire.ts';
import { seededRandom } from '../../../simulation/seededRandom.ts';
import { bytes, FakeRegistry } from '../schemas/orders.ts';

const words = [
  ...[
    'ORD-4711',
    'ord-4711',
    'parking',
    'PAR\u212AING',
    'TAX\u0130',
    'taxi',
    'tax\u0131',
    'me\u017Fh',
    'mesh',
  ],
  ...[
    '서울 주문',
    'Москва',
    'МОСКВА',
    'ΟΔΟΣ',
    'οδοσ',
    'straße',
    'STRA\u1E9EE',
    'café',
    'up/down',
    'go "home"',
  ],
  ...['\north', 'north', 'box📦', 'x\uFFFDyz', 'SHIPPED', 'zipCode', 'QUJD', '2024-03', '4700', 'q'],
];
const numbers = [
  '4700',
  '47e2',
  '4.7E3',
  '4699.99999999999999999',
  '-12.5',
  '-125e-1',
  '0',
  '9007199254740993',
];
const avroFields = [
  { name: 'text', type: ['null', 'string'] },
  { name: 'zipCode', type: 'double' },
  { name: 'state', type: { type: 'enum', name: 'State', symbols: ['OPEN', 'SHIPPED'] }, default: 'SHIPPED' },
  { name: 'day', type: { type: 'int', logicalType: 'date' }, default: 19_800 },
  { name: 'raw', type: 'bytes', default: 'café' },
];
const protoFields = 'string text = 1; double zip_code = 2; enum State { SHIPPED = 0; } State state = 3;';
const sources = [
  { kind: 'AVRO', text: JSON.stringify({ type: 'record', name: 'Parcel', fields: avroFields }) },
  { kind: 'PROTOBUF', text: `syntax = "proto3"; message Parcel { ${protoFields} }` },
  { kind: 'PROTOBUF', text: `syntax = "proto3"; message Parcel { ${protoFields} bytes raw = 4; }` },
  { kind: 'JSON', text: '{}' },
] as const;
const versions = sources.map(
  (source, index): SubjectVersion => ({
    ...source,
    id: index + 1,
    subject: 'parcels',
    version: 1,
    references: [],
  }),
);
const schemas = sources.map((source) => readSchema({ ...source, references: [] }));

export class ParcelRegistry extends FakeRegistry {
  override async findSchema(name: SchemaIdentifier): Promise<SubjectVersion | undefined> {
    return versions.find(({ id }) => 'id' in name && id === name.id);
  }

  override async version(): Promise<SubjectVersion | undefined> {
    return versions[0];
  }
}

export type Encoding = 'text' | 'schemaPrefix' | 'schemaHeader' | 'plainAvro' | 'longKeys' | 'utf16';

export class SearchCases {
  readonly #random: () => number;

  constructor(seed: number) {
    this.#random = seededRandom(seed);
  }

  pick<Item>(items: readonly Item[]): Item {
    return items[Math.floor(this.#random() * items.length)] as Item;
  }

  createRecord(encoding: Encoding): NewRecord {
    const text = this.#quote(this.pick(words));
    const json = `{"text": ${text}, "zipCode": ${this.pick(numbers)}, "tags": [${this.#quote(this.pick(words))}]}`;
    const key = this.pick([null, Buffer.from(this.pick(words)), Buffer.from(this.pick(numbers))]);
    const headers = this.pick<readonly RecordHeader[]>([
      [],
      [{ key: 'source', value: Buffer.from(this.pick(words)) }],
      [{ key: this.pick(words), value: null }],
      [{ key: 'kafka_deliveryAttempt', value: bytes(this.pick(['0000125c', '00000001'])) }],
    ]);
    const record = { key, headers, value: Buffer.from(json), timestamp: Math.floor(this.#random() * 1_000) };
    if (encoding === 'utf16') return { ...record, value: Buffer.from(json, 'utf16le') };
    if (encoding === 'longKeys')
      return { ...record, key: bytes(`000000000000${this.pick(['125c', '0007'])}`) };
    if (encoding === 'text') {
      const other = this.pick([null, Buffer.from(text), bytes('78 ff 79 7a 7a')]);
      return { ...record, value: this.pick([record.value, record.value, other]) };
    }
    const id = encoding === 'schemaPrefix' ? this.pick([1, 2, 3, 4]) : 1;
    const body = id === 4 ? record.value : this.#encode(id);
    if (encoding === 'plainAvro') return { ...record, value: body };
    if (encoding === 'schemaHeader')
      return {
        ...record,
        value: body,
        headers: [...headers, { key: '__value_schema_id', value: bytes('00 00000001') }],
      };
    const indexes = sources[id - 1]?.kind === 'PROTOBUF' ? [0] : undefined;
    return { ...record, value: Buffer.from(confluentFrame(id, body, indexes)) };
  }

  /** Returns a filter of each mode for every word, and comparisons with every number. */
  createFilters(): readonly MessageFilter[] {
    const matchCase = (): boolean => this.pick([true, false, false]);
    const expressions = [
      ...words.map((word) => this.#createExpression(word)),
      ...numbers.map((number) => `value.zipCode == ${number}`),
      ...['key == 4700', 'headers.kafka_deliveryAttempt == 4700', 'value.state == "SHIPPED"'],
    ];
    return [
      ...[...words, '"text":"mesh"'].map((text) => ({ mode: 'text', text, matchCase: matchCase() }) as const),
      ...words.map(
        (word) => ({ mode: 'regex', text: this.#createPattern(word), matchCase: matchCase() }) as const,
      ),
      ...expressions.map((text) => ({ mode: 'expression', text, matchCase: false }) as const),
    ];
  }

  #encode(id: number): Buffer {
    const fields = {
      text: this.pick(words),
      zipCode: this.pick([4700, -12.5, 0]),
      raw: id === 3 ? 'QUJD' : undefined,
    };
    const result = schemas[id - 1]?.encode(JSON.stringify(fields));
    assert.ok(result && result.problems === undefined, JSON.stringify(result?.problems));
    return Buffer.from(result.bytes);
  }

  #quote(word: string): string {
    const characters = Array.from(word, (character) => {
      if (this.#random() > 0.1) return JSON.stringify(character).slice(1, -1).replace('/', '\\/');
      const units = character.split('').map((unit) => unit.charCodeAt(0).toString(16).padStart(4, '0'));
      return units.map((hex) => `\\u${this.pick([hex, hex.toUpperCase()])}`).join('');
    });
    return `"${characters.join('')}"`;
  }

  #createPattern(word: string): string {
    const suffix = this.pick([
      '',
      'z?',
      'z{0,2}',
      '(absent|missing)*',
      '[]|absent]?',
      '\\.*',
      '\\x41?',
      '|nor+th',
      '|\\d',
    ]);
    return this.pick(['', '(?i)', '\\w*']) + word + suffix;
  }

  #createExpression(word: string): string {
    const [text, other] = [word, this.pick(words)].map((literal) => JSON.stringify(literal));
    return this.pick([
      `value.text == ${text}`,
      `${text} == value["text"] || key == ${other}`,
      `value.text == ${text} || value.zipCode < 0`,
      `value.text in [${text}, ${other}] && value.zipCode == 4700`,
      `value.text in [${text}, null]`,
      `!(value.text == ${text})`,
      `value.text.endsWith(${text})`,
      `value.text.matches(${JSON.stringify(this.#createPattern(word))})`,
      `value.tags.exists(key, key == ${text})`,
      `${text} in value.tags`,
      `${text} in headers || headers.source == ${text}`,
      `value == ${text}`,
    ]);
  }
}
