/** Tests writing and reading a `google.protobuf.Any` whose type the enclosing schema does not import. */
import assert from 'node:assert/strict';
import { mkdir, mkdtemp, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { englishLocalizer as l10n } from '../../../../src/base/localizer.ts';
import { loadStatedEncoder } from '../../../../src/client/produce/encoding/loadStatedEncoder.ts';
import { TopicEncoders } from '../../../../src/client/produce/encoding/topicEncoders.ts';
import { loadEncoder } from '../../../../src/client/schemas/encoder.ts';
import type { RegistryClient } from '../../../../src/client/schemas/registryClient.ts';
import { SchemaCache, type SchemaLookup } from '../../../../src/client/schemas/schemaCache.ts';
import { noChoices } from '../../../../src/client/schemas/topicChoices.ts';
import { ContextRegistry, type StoredSchema } from './contextRegistry.ts';
import { bytes } from './orders.ts';

const proto3 = 'syntax = "proto3"; package shop;';
const envelope = `${proto3} import "google/protobuf/any.proto"; message Envelope { google.protobuf.Any event = 1; }`;
const paid = `${proto3} message Paid { string order = 1; }`;
const paidJson = '{"event":{"@type":"t/shop.Paid","order":"A"}}';
const rawJson = '{"event":{"@type":"t/shop.Paid","value":"CgFB"}}';
const paidBytes = bytes(`0a12 0a0b${Buffer.from('t/shop.Paid').toString('hex')} 1203 0a0141`);

const stored = (subject: string, id: number, schema: string): StoredSchema => ({
  subject,
  id,
  schema,
  schemaType: 'PROTOBUF',
});

describe('the search for the type of an Any', () => {
  let root: string;
  let mock: ContextRegistry;
  let registry: RegistryClient;
  let cache: SchemaCache;
  let nowMs: number;
  let protoPaths: readonly string[];

  async function write(path: string, text: string): Promise<void> {
    await mkdir(dirname(join(root, path)), { recursive: true });
    await writeFile(join(root, path), text);
  }

  beforeEach(async () => {
    root = await mkdtemp(join(tmpdir(), 'eddy-any-'));
    await write('events/envelope.proto', envelope);
    mock = new ContextRegistry([
      stored('events-value', 1, envelope),
      stored(':.eu:audit-value', 1, envelope),
    ]);
    registry = await mock.start();
    nowMs = 0;
    protoPaths = [join(root, 'vendor')];
    cache = new SchemaCache({ registry, l10n, protoFolders: { protoPaths, root }, now: () => nowMs });
  });

  afterEach(async () => {
    mock.close();
    await rm(root, { recursive: true });
  });

  function decode(lookup: SchemaLookup | undefined): string {
    assert.ok(lookup && 'schema' in lookup, JSON.stringify(lookup));
    return lookup.schema.decode(paidBytes);
  }

  const readWithFile = async () =>
    decode(await cache.getByChoice({ file: join(root, 'events/envelope.proto') }));
  const readWithId = async (subject = 'events-value') =>
    decode(await cache.getByName({ type: 'id', id: 1 }, subject));

  /** Returns the bytes, or the first problem. */
  async function encode(
    json: string,
    type: 'file' | 'subject' = 'file',
  ): Promise<Buffer | string | undefined> {
    const origin =
      type === 'file'
        ? { type, path: 'events/envelope.proto' }
        : { type, subject: 'events-value', version: 1 };
    const loaded = await loadEncoder(
      { topic: 'events', side: 'value', origin, kind: undefined, message: undefined },
      { registry, choices: { ...noChoices, protoPaths }, folder: root, root, l10n },
    );
    assert.ok(loaded.failure === undefined, loaded.failure?.message);
    const result = loaded.encoder.encode(json);
    return result.problems === undefined ? Buffer.from(result.bytes) : result.problems[0]?.message;
  }

  for (const [place, add] of [
    ['next to the schema file', () => write('events/paid.proto', paid)],
    ['in a subfolder of protoPaths', () => write('vendor/shop/v1/paid.proto', paid)],
    ['in the registry', () => mock.schemas.push(stored('payments-value', 2, paid))],
  ] as const) {
    it(`writes and reads a type ${place}`, async () => {
      await write('events/broken.proto', 'message Paid {');
      await add();
      assert.deepEqual(await encode(paidJson), paidBytes);
      assert.equal(await readWithFile(), paidJson);
    });
  }

  it('searches the registry for the file that a line states, also without a schema ID', async () => {
    mock.schemas.push(stored('payments-value', 2, paid));
    const stated = { side: 'value', format: 'protobuf', schema: 'events/envelope.proto' } as const;
    const target = { topic: 'events', registry, choices: noChoices, folder: root, root, l10n };
    const { schema } = await loadStatedEncoder(stated, new TopicEncoders(target, false), target, true);
    const result = schema?.encode(paidJson);
    assert.ok(result !== undefined && result.problems === undefined);
    assert.deepEqual(Buffer.from(result.bytes), paidBytes);
  });

  it('searches protoPaths for a schema from the registry', async () => {
    await write('vendor/paid.proto', paid);
    assert.deepEqual(await encode(paidJson, 'subject'), Buffer.concat([bytes('00 00000001 00'), paidBytes]));
    assert.equal(await readWithId(), paidJson);
  });

  it('loads the references of a registered type from the context of the schema', async () => {
    mock.schemas.push(
      stored('payments-value', 2, `${proto3} message Paid { string wrong = 1; }`),
      stored(':.eu:money.proto', 2, `${proto3} message Money {}`),
      {
        ...stored(
          ':.eu:payments-value',
          3,
          `${proto3} import "money.proto"; message Paid { string order = 1; Money sum = 2; }`,
        ),
        references: [{ name: 'money.proto', subject: 'money.proto', version: 1 }],
      },
    );
    assert.equal(await readWithId('audit-value'), paidJson);
    assert.equal(mock.requests.length, 2);
  });

  it('reads a limited number of subjects from a registry without GET /schemas', async () => {
    mock.reject = (request) => (request.startsWith('/schemas?') ? 404 : undefined);
    for (let id = 2; id < 100; id++) mock.schemas.push({ subject: `s${id}`, id, schema: '"int"' });
    mock.schemas.push(stored('paid.proto', 100, paid));
    assert.equal(await readWithId(), paidJson);
    assert.equal(mock.requests.filter((request) => request.endsWith('/latest')).length, 20);
  });

  it('finds a new type when the cached search has expired', async () => {
    assert.equal(await readWithId(), rawJson);
    mock.schemas.push(stored('payments-value', 2, paid));
    assert.equal(await readWithId(), rawJson);
    nowMs += 30_000;
    assert.equal(await readWithId(), paidJson);
  });

  it('keeps the bytes, and sends no further search, after a failed login', async () => {
    mock.reject = () => 401;
    assert.equal(await readWithFile(), rawJson);
    nowMs += 30_000;
    assert.equal(await readWithFile(), rawJson);
    assert.equal(mock.requests.length, 1);
  });

  it('does not search for a schema without Any', async () => {
    mock.schemas.push(stored('payments-value', 2, paid));
    await cache.getByName({ type: 'id', id: 2 }, 'payments-value');
    assert.deepEqual(mock.requests, ['/schemas/ids/2?subject=payments-value']);
  });

  for (const fields of ['string other = 2;', 'Paid order = 1;']) {
    it(`keeps the bytes if they do not match the type: ${fields}`, async () => {
      await write('events/paid.proto', `${proto3} message Paid { ${fields} }`);
      assert.equal(await readWithFile(), rawJson);
    });
  }

  it('ignores files outside the root folder', async () => {
    await write('vendor/paid.proto', paid);
    const choice = { file: join(root, 'events/envelope.proto'), root: join(root, 'events'), protoPaths };
    assert.equal(decode(await cache.getByChoice(choice)), rawJson);
  });

  it('accepts base64 with or without the type, and reports an unknown type or field', async () => {
    assert.deepEqual(await encode(rawJson), paidBytes);
    assert.match(String(await encode(paidJson)), /no type shop\.Paid.*protoPaths/);
    await write('events/paid.proto', paid);
    assert.deepEqual(await encode(rawJson), paidBytes);
    assert.equal(await encode(paidJson.replace('order', 'odrer')), 'event: shop.Paid has no field "odrer".');
  });
});
