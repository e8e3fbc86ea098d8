/** Tests that the schema whose ID is in a message decides the meaning of its values, whatever is selected. */
// @slow

import assert from 'node:assert/strict';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import * as fc from 'fast-check';
import { englishLocalizer as l10n } from '../../../../src/base/localizer.ts';
import { createTopicDecoder } from '../../../../src/client/formats/createTopicDecoder.ts';
import { RegistryClient } from '../../../../src/client/schemas/registryClient.ts';
import type { SubjectVersion } from '../../../../src/client/schemas/registryService.ts';
import {
  noChoices,
  type SchemaChoice,
  type TopicChoice,
  withChosenMessage,
} from '../../../../src/client/schemas/topicChoices.ts';
import { writeJsonLine } from '../../../../src/formats/messages/jsonLines/jsonLine.ts';
import type { StoredRecord } from '../../../../src/formats/messages/message.ts';
import { readSchema } from '../../../../src/formats/schema/kinds.ts';
import { confluentFrame, type SchemaIdentifier } from '../../../../src/formats/schema/wire.ts';
import { record } from '../../views/dashboard/messages/recordFixtures.ts';
import { ContextRegistry } from './contextRegistry.ts';

type Kind = 'AVRO' | 'PROTOBUF';

/** One version of a type. The order of each list decides the bytes. */
interface Layout {
  readonly numbers: readonly string[];
  readonly symbols: readonly string[];
  /** The number of other Protobuf messages that precede the type in its file. */
  readonly position: number;
}

interface Selection {
  readonly entry?: SchemaChoice;
  readonly own?: SchemaChoice;
}

function writeSchema(kind: Kind, name: string, { numbers, symbols, position }: Layout): string {
  if (kind === 'AVRO') {
    const state = { name: 'state', type: { type: 'enum', name: 'State', symbols: ['NONE', ...symbols] } };
    const fields = [state, ...numbers.map((field) => ({ name: field, type: 'int' }))];
    return JSON.stringify({ type: 'record', name: `depot.${name}`, fields });
  }
  const states = ['NONE', ...symbols].map((symbol, index) => `${symbol} = ${index};`).join(' ');
  const fields = numbers.map((field, index) => `int32 ${field} = ${index + 2};`).join(' ');
  const others = Array.from({ length: position }, (_, index) => `message Note${index} { int32 line = 2; }`);
  const message = `message ${name} { enum State { ${states} } State state = 1; ${fields} }`;
  return `syntax = "proto3"; package depot; ${others.join(' ')} ${message}`;
}

function encode({ kind, text, id }: SubjectVersion, value: object, position = 0): Uint8Array {
  const message = kind === 'PROTOBUF' ? 'depot.Parcel' : undefined;
  const encoded = readSchema({ kind, text, references: [] }, message).encode(JSON.stringify(value));
  assert.ok(encoded.problems === undefined);
  return confluentFrame(id, encoded.bytes, kind === 'PROTOBUF' ? [position] : undefined);
}

async function read(registry: RegistryClient, { entry, own }: Selection, message: StoredRecord) {
  const choices: TopicChoice[] = entry ? [{ ...entry, topic: '*', side: 'value' }] : [];
  const decoder = createTopicDecoder(message.topic, {
    registry,
    l10n,
    teamChoices: { ...noChoices, choices },
    override: (field) => (field === 'value' ? own : undefined),
  });
  const [decoded] = await decoder.decode([message]);
  assert.ok(decoded);
  return JSON.parse(writeJsonLine(decoded)).value;
}

class MemoryRegistry extends RegistryClient {
  readonly #versions: readonly SubjectVersion[];

  constructor(versions: readonly SubjectVersion[]) {
    super({ url: '' });
    this.#versions = versions;
  }

  override async findSchema(name: SchemaIdentifier, subject?: string) {
    const found = this.#versions.find(({ id }) => 'id' in name && id === name.id);
    return found === undefined || found.subject === subject ? found : { ...found, subjects: [found.subject] };
  }

  override async version(subject: string, version: number | 'latest') {
    return this.#versions.findLast(
      (schema) => schema.subject === subject && (version === 'latest' || schema.version === version),
    );
  }
}

describe("the writer's schema", () => {
  let folder: string;

  before(() => {
    folder = mkdtempSync(join(tmpdir(), 'eddy-writer-'));
  });
  after(() => rmSync(folder, { recursive: true }));

  function save({ id, kind, text }: SubjectVersion): string {
    const file = join(folder, `${id}.${kind === 'AVRO' ? 'avsc' : 'proto'}`);
    writeFileSync(file, text);
    return file;
  }

  it('gives each value its meaning, for every version and selection', async () => {
    const layout = fc.record({
      numbers: fc.shuffledSubarray(['grams', 'cents', 'shelf'], { minLength: 2 }),
      symbols: fc.shuffledSubarray(['SENT', 'LOST', 'HELD', 'BACK'], { minLength: 1 }),
      position: fc.nat(2),
    });
    const scenario = fc.record({
      kind: fc.constantFrom<Kind>('AVRO', 'PROTOBUF'),
      layouts: fc.array(layout, { minLength: 2, maxLength: 3 }),
      place: fc.constantFrom(
        { topic: 'parcels', subject: 'parcels-value' },
        { topic: 'parcels', subject: 'depot.Parcel' },
        { topic: 'parcels', subject: 'parcels-depot.Parcel' },
        { topic: 'parcels.DLT', subject: 'parcels-value' },
        { topic: 'parcels-retry-0', subject: 'parcels-value' },
      ),
    });
    const property = fc.property(scenario, async ({ kind, layouts, place: { topic, subject } }) => {
      const base = { kind, references: [] };
      const versions = layouts.map((item, index) => ({
        ...base,
        subject,
        id: index + 1,
        version: index + 1,
        text: writeSchema(kind, 'Parcel', item),
      }));
      const message = kind === 'PROTOBUF' ? 'depot.Parcel' : undefined;
      const sameType = versions.flatMap((schema): SchemaChoice[] => {
        const file = save(schema);
        return [
          { file },
          message ? { file, message } : { file, subject },
          { subject, version: schema.version },
        ];
      });
      for (const [index, { numbers, symbols, position }] of layouts.entries()) {
        const value = {
          state: symbols.at(-1),
          ...Object.fromEntries(numbers.map((name, at) => [name, at + 7])),
        };
        const writer = versions[index] as SubjectVersion;
        const stored = { ...record(0, { value: encode(writer, value, position) }), topic };
        // This type fits the same bytes.
        const renamed = { numbers: numbers.map((name) => `${name}x`), symbols, position };
        const text = writeSchema(kind, 'Refund', renamed);
        const refund = { ...base, subject: 'depot.Refund', id: 9, version: 1, text };
        const otherType = [{ file: save(refund) }, { subject: refund.subject }];
        const registry = new MemoryRegistry([...versions, refund]);
        const selections: readonly Selection[] = [
          {},
          ...[{ subject }, ...sameType].flatMap((choice) => [{ entry: choice }, { own: choice }]),
          ...[...otherType, { message: 'depot.Note0' }].map((entry) => ({ entry })),
        ];
        for (const selection of selections)
          assert.deepEqual(await read(registry, selection, stored), value, JSON.stringify(selection));
        for (const own of otherType)
          assert.deepEqual(Object.keys(await read(registry, { own }, stored)), ['state', ...renamed.numbers]);
      }
    });
    await fc.assert(property, { numRuns: 20 });
  });

  it('decides the version of a type that was renamed with an alias', async () => {
    const base = { kind: 'AVRO', subject: 'parcels-value', references: [] } as const;
    const layout = { numbers: [], symbols: ['SENT', 'BACK'], position: 0 };
    const parcel = { ...base, id: 11, version: 1, text: writeSchema('AVRO', 'Parcel', layout) };
    const renamed = writeSchema('AVRO', 'Shipment', { ...layout, symbols: ['BACK', 'SENT'] });
    const text = JSON.stringify({ ...JSON.parse(renamed), aliases: ['Parcel'] });
    const shipment = { ...base, id: 12, version: 2, text };
    const registry = new MemoryRegistry([parcel, shipment]);
    for (const [writer, selected] of [
      [parcel, shipment],
      [shipment, parcel],
    ] as const) {
      const stored = record(0, { value: encode(writer, { state: 'BACK' }) });
      assert.deepEqual(await read(registry, { own: { file: save(selected) } }, stored), { state: 'BACK' });
    }
  });

  it('treats an Avro record in another namespace as a version of the same type', async () => {
    const layout = { numbers: ['grams', 'cents'], symbols: ['SENT'], position: 0 };
    const base = { kind: 'AVRO', subject: 'orders-value', version: 1, references: [] } as const;
    const writer = { ...base, id: 11, text: writeSchema('AVRO', 'Parcel', layout) };
    const text = writeSchema('AVRO', 'archive.Parcel', { ...layout, numbers: ['cents', 'grams'] });
    const data = { state: 'SENT', grams: 5, cents: 900 };
    const stored = record(0, { value: encode(writer, data) });
    const own = { file: save({ ...base, id: 12, text }) };
    assert.deepEqual(await read(new MemoryRegistry([writer]), { own }, stored), data);
  });

  describe('and an entry of another type', () => {
    const layout = { numbers: ['grams'], symbols: ['SENT'], position: 0 };
    const base = { kind: 'AVRO', subject: '', version: 1, references: [] } as const;
    const parcel = { ...base, id: 1, text: writeSchema('AVRO', 'Parcel', layout) };
    const refund = { ...base, id: 2, text: writeSchema('AVRO', 'Refund', { ...layout, numbers: ['cents'] }) };
    const value = encode(parcel, { state: 'SENT', grams: 5 });
    const [written, replaced] = [
      { state: 'SENT', grams: 5 },
      { state: 'SENT', cents: 5 },
    ];

    async function readIn(subjects: readonly string[], overrides: Partial<StoredRecord> = {}, rejects = '') {
      const mock = new ContextRegistry(subjects.map((subject) => ({ subject, id: 1, schema: parcel.text })));
      mock.reject = (request) => (request === rejects ? 40301 : undefined);
      const stored = { ...record(0, { value }), topic: 'refunds', ...overrides };
      try {
        return await read(await mock.start(), { entry: { file: save(refund) } }, stored);
      } finally {
        mock.close();
      }
    }

    it('uses the entry if the ID is unknown, or if only other topics have it', async () => {
      for (const subjects of [[], ['parcels-value'], ['parcels-value', 'returns-depot.Parcel']])
        assert.deepEqual(await readIn(subjects), replaced, subjects.join());
    });

    it("uses the ID if a subject of the topic or of the type has it, or if the ID's subjects are unknown", async () => {
      for (const subject of ['refunds-value', 'refunds-depot.Parcel', 'depot.Parcel'])
        assert.deepEqual(await readIn(['parcels-value', subject]), written, subject);
      assert.deepEqual(await readIn(['parcels-value'], {}, '/schemas/ids/1/versions'), written);
    });

    it('uses the ID of a dead letter in a topic with any name', async () => {
      const headers = [{ key: 'kafka_dlt-original-topic', value: Buffer.from('parcels') }];
      assert.deepEqual(await readIn(['parcels-value'], { headers }), written);
    });

    it("does not use the entry for bytes that the writer's schema rejects", async () => {
      const twoNumbers = writeSchema('AVRO', 'Parcel', { ...layout, numbers: ['grams', 'shelf'] });
      const registry = new MemoryRegistry([{ ...parcel, subject: 'depot.Parcel', text: twoNumbers }]);
      const result = await read(registry, { entry: { file: save(refund) } }, record(0, { value }));
      assert.deepEqual(Object.keys(result), ['base64']);
    });

    it('reads bytes that only look like a frame without one, unless the entry requires a frame', async () => {
      const numbers = ['a', 'b', 'c', 'd'];
      const file = save({ ...base, id: 4, text: writeSchema('AVRO', 'Parcel', { ...layout, numbers }) });
      const stored = record(0, { value: Uint8Array.of(0, 0, 0, 0, 2) });
      const registry = new MemoryRegistry([]);
      const unframed = { state: 'NONE', a: 0, b: 0, c: 0, d: 1 };
      assert.deepEqual(await read(registry, { entry: { file } }, stored), unframed);
      assert.notDeepEqual(await read(registry, { entry: { file, frame: 'confluent' } }, stored), unframed);
    });

    it("lets the user force another message of the entry's file", async () => {
      const text = writeSchema('PROTOBUF', 'Parcel', { ...layout, position: 1 });
      const schema = { ...base, kind: 'PROTOBUF', id: 3, subject: 'depot.Parcel', text } as const;
      const entry: TopicChoice = { topic: '*', side: 'value', file: save(schema) };
      const own = withChosenMessage(entry, 'depot.Note0');
      const stored = record(0, { value: encode(schema, written, 1) });
      assert.deepEqual(await read(new MemoryRegistry([schema]), { entry, own }, stored), { line: 5 });
    });
  });
});
