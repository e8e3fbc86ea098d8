/**
 * Tests subject lookup, comparison and registration of a local schema against the routes of the embedded
 * registry.
 */
import assert from 'node:assert/strict';
import { hash } from 'node:crypto';
import { once } from 'node:events';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { text } from 'node:stream/consumers';
import { lookUpSource, registerSource } from '../../../../src/client/schemas/registerSource.ts';
import { getRegistrationStatus } from '../../../../src/client/schemas/registrationStatus.ts';
import { RegistryClient } from '../../../../src/client/schemas/registryClient.ts';
import { chosenSubjects, SubjectSearch } from '../../../../src/client/schemas/subjectSearch.ts';
import { parseTopicChoices } from '../../../../src/client/schemas/topicChoices.ts';
import type { RegistryApiError } from '../../../../src/cluster/registry/registryApiError.ts';
import { RegistryStore } from '../../../../src/cluster/registry/registryStore.ts';
import { handleRegistryRequest } from '../../../../src/cluster/registry/routes.ts';
import * as kinds from '../../../../src/formats/schema/kinds.ts';
import type { SchemaReference, SchemaSource } from '../../../../src/formats/schema/schema.ts';

function record(
  name: string,
  type: string,
  ...references: SchemaReference[]
): SchemaSource & SchemaReference {
  return {
    kind: 'AVRO',
    name,
    text: JSON.stringify({ type: 'record', name, fields: [{ name: 'total', type }] }),
    references,
  };
}

describe('registration status of a local schema', () => {
  const subject = 'orders-value';
  const tools = { kinds, digest: (content: string) => hash('sha256', content) };
  let store: RegistryStore;
  let registry: RegistryClient;
  const server = createServer(async (incoming, outgoing) => {
    const [path = '', query] = incoming.url?.split('?') ?? [];
    const request = {
      method: incoming.method ?? '',
      path,
      query: new Map(new URLSearchParams(query)),
      body: await text(incoming),
    };
    try {
      const { response, records = [] } = handleRegistryRequest(request, store, tools);
      for (const stored of records) store.replay(stored);
      outgoing.end(JSON.stringify(response));
    } catch (error) {
      const { code, status, message } = error as RegistryApiError;
      outgoing.writeHead(status).end(JSON.stringify({ error_code: code, message }));
    }
  });
  before(() => once(server.listen(0, '127.0.0.1'), 'listening'));
  after(() => void server.close());
  beforeEach(() => {
    store = new RegistryStore();
    registry = new RegistryClient({ url: `http://127.0.0.1:${(server.address() as AddressInfo).port}` });
  });

  it('reports a schema as new, compatible, registered or incompatible', async () => {
    const statusFor = (type: string) => getRegistrationStatus(registry, subject, record('Order', type));
    assert.equal((await statusFor('int')).state, 'new');
    await registerSource(registry, subject, record('Order', 'int'));
    assert.equal((await statusFor('long')).state, 'compatible');
    await registerSource(registry, subject, record('Order', 'long'));
    assert.deepEqual(await statusFor('int'), { subject, state: 'registered', version: 1, latest: 2 });
    const rejected = await statusFor('string');
    assert.ok(rejected.state === 'incompatible');
    assert.deepEqual(
      rejected.reasons.map(({ range }) => record('Order', 'string').text.slice(range?.start, range?.end)),
      ['"total"'],
    );
  });

  it('keeps the subject of a reference and registers nothing during a status check', async () => {
    await registerSource(registry, 'money', record('Money', 'int'));
    await registry.register(subject, {
      ...record('Order', 'Money'),
      references: [{ name: 'Money', subject: 'money', version: 1 }],
    });
    const changed = record('Order', 'Money', record('Money', 'long'));
    assert.deepEqual(await getRegistrationStatus(registry, subject, changed), {
      subject,
      state: 'unlinked',
      version: 1,
      missing: ['money'],
    });
    assert.deepEqual(await registry.versions('money'), [1]);
    await registerSource(registry, subject, changed);
    assert.deepEqual((await lookUpSource(registry, subject, changed))?.references, [
      { name: 'Money', subject: 'money', version: 2 },
    ]);
  });

  it('rejects a reference cycle', async () => {
    await assert.rejects(
      registerSource(registry, subject, record('A', 'B', record('B', 'A'), record('A', 'B'))),
      /cycle/,
    );
    assert.deepEqual(await registry.subjects(), []);
  });

  it('finds the subject by the type name', async () => {
    await registerSource(registry, 'sales-value', record('Order', 'Money', record('Money', 'int')));
    assert.deepEqual(await new SubjectSearch(registry).find(record('Order', 'long'), 'a.avsc'), [
      'sales-value',
    ]);
  });

  it('finds the subjects chosen in schemas.json', () => {
    const topics = [
      { topic: 'a', key: 'a.avsc' },
      { topic: 'b*', value: 'a.avsc' },
      { topic: 'c', value: { file: 'a.avsc', subject } },
    ];
    const choices = parseTopicChoices(JSON.stringify({ topics }), '/shop');
    assert.deepEqual(chosenSubjects(choices, '/shop/a.avsc'), ['a-key', subject]);
    assert.equal(chosenSubjects(choices, '/shop/b.avsc'), undefined);
  });
});
