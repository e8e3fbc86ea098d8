/** Tests the lookup of schema IDs and references in a registry that has several contexts. */
import assert from 'node:assert/strict';
import { englishLocalizer } from '../../../../src/base/localizer.ts';
import { RecordDecoder } from '../../../../src/client/formats/recordDecoder.ts';
import { linkSource } from '../../../../src/client/schemas/registerSource.ts';
import type { RegistryClient } from '../../../../src/client/schemas/registryClient.ts';
import { SchemaCache } from '../../../../src/client/schemas/schemaCache.ts';
import { record as createMessage } from '../../views/dashboard/messages/recordFixtures.ts';
import { ContextRegistry, type StoredSchema } from './contextRegistry.ts';

/** Returns a record with one field for each referenced type. */
function record(
  subject: string,
  id: number,
  name: string,
  uses: Readonly<Record<string, string>> = {},
): StoredSchema {
  const references = Object.entries(uses).map(([type, typeSubject]) => ({
    name: type,
    subject: typeSubject,
    version: 1,
  }));
  const fields = references.map((reference) => ({ name: reference.name, type: reference.name }));
  return { subject, id, references, schema: JSON.stringify({ type: 'record', name, fields }) };
}

const schemas = [
  record('users-value', 1, 'User'),
  record('address', 2, 'WrongAddress'),
  record('country', 3, 'WrongCountry'),
  record(':.eu:orders-value', 1, 'Order', { Address: 'address', Money: ':.shared:money' }),
  record(':.eu:address', 2, 'Address', { Country: 'country' }),
  record(':.eu:country', 3, 'Country'),
  record(':.eu:refunds-value', 4, 'Refund'),
  record(':.shared:money', 1, 'Money', { Currency: 'currency' }),
  record(':.shared:currency', 2, 'Currency'),
  record(':.plain:visits-value', 9, 'Visit', { User: 'users-value' }),
];

describe('schema contexts', () => {
  let mock: ContextRegistry;
  let registry: RegistryClient;
  let cache: SchemaCache;

  beforeEach(async () => {
    mock = new ContextRegistry(schemas);
    registry = await mock.start();
    cache = new SchemaCache({ registry, l10n: englishLocalizer });
  });

  afterEach(() => mock.close());

  async function findName(id: number, subject: string): Promise<string | undefined> {
    const lookup = await cache.getByName({ type: 'id', id }, subject);
    return 'reason' in lookup ? lookup.reason : lookup.schema.name;
  }

  it('finds an ID that only the context of the subject has, with one request', async () => {
    assert.equal(await findName(4, 'refunds-value'), 'Refund');
    assert.deepEqual(mock.requests, ['/schemas/ids/4?subject=refunds-value']);
  });

  it('caches the same ID separately for each context', async () => {
    const findAll = async () => [
      await findName(1, 'users-value'),
      await findName(1, 'orders-value'),
      await findName(1, ':.shared:money'),
    ];
    assert.deepEqual(await findAll(), ['User', 'Order', 'Money']);
    mock.requests.length = 0;
    assert.deepEqual(await findAll(), ['User', 'Order', 'Money']);
    assert.deepEqual(mock.requests, []);
  });

  it('loads each reference from the context of its parent, unless it names a context', async () => {
    const order = await registry.version(':.eu:orders-value', 1);
    assert.ok(order);
    const { references } = await registry.loadSource(order);
    assert.deepEqual(
      references.map(({ text }) => JSON.parse(text).name),
      ['Country', 'Address', 'Currency', 'Money'],
    );
  });

  it('finds the context of references if the response for an ID has no subject', async () => {
    mock.omitsSubject = true;
    assert.equal(await findName(1, 'orders-value'), 'Order');
    mock.reject = (request) => (request.startsWith('/schemas/ids/1/versions') ? 404 : undefined);
    assert.equal(await findName(1, ':.eu:orders-value'), 'Order');
  });

  it('loads a reference by its plain name in a registry without contexts', async () => {
    assert.equal(await findName(9, ':.plain:visits-value'), 'Visit');
  });

  it('looks up the references of a local schema in the context of its subject', async () => {
    const order = await registry.version(':.eu:orders-value', 1);
    assert.ok(order);
    const source = await registry.loadSource(order);
    const existing = await linkSource(registry, order.subject, source);
    assert.deepEqual(existing.schema.references, order.references);
    assert.ok(
      mock.requests.includes('/subjects/:.eu:address') && !mock.requests.includes('/subjects/address'),
    );
    const created = await linkSource(registry, ':.us:orders-value', source);
    assert.deepEqual(created.missing, [':.us:Country', ':.us:Address', ':.us:Currency', ':.us:Money']);
  });

  it('uses the context of the subject that was chosen for a topic', async () => {
    const choices = { value: { subject: ':.eu:country' } };
    const decoder = new RecordDecoder({ registry, choices, l10n: englishLocalizer });
    const inspected = await decoder.inspect(
      createMessage(0, { value: Buffer.from([0, 0, 0, 0, 3]) }),
      'value',
    );
    assert.deepEqual(inspected?.origin, { type: 'subject', subject: ':.eu:country', version: 1 });
  });

  it('stays in the context of a subject that does not contain the ID', async () => {
    assert.equal(await findName(3, ':.eu:events-value'), 'Country');
    assert.equal(await findName(3, ':.shared:events-value'), 'Schema 3 is not in the registry.');
  });

  for (const code of [400, 40301, 40403, 42208]) {
    it(`repeats a lookup without the subject after error ${code}`, async () => {
      mock.reject = (request) => (request.includes('?subject=') ? code : undefined);
      assert.equal(await findName(1, 'events-value'), 'User');
    });
  }

  it('does not repeat a lookup after a failed login', async () => {
    mock.reject = () => 401;
    assert.match((await findName(1, 'users-value')) ?? '', /valid login/);
    assert.equal(mock.requests.length, 1);
  });
});
