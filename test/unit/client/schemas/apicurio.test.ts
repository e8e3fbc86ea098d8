/** Decodes Apicurio's frames with a mock registry, in which content IDs and global IDs differ. */
import assert from 'node:assert/strict';
import { once } from 'node:events';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { englishLocalizer } from '../../../../src/base/localizer.ts';
import { withApicurioId } from '../../../../src/cli/common/withApicurioId.ts';
import { RegistryClient } from '../../../../src/client/schemas/registryClient.ts';
import { SchemaDecoder } from '../../../../src/client/schemas/schemaDecoder.ts';
import { listDecodingWarnings } from '../../../../src/formats/messages/decoded.ts';
import type { RecordHeader } from '../../../../src/formats/schema/wire.ts';
import { importCluster } from '../../../../src/services/savedClusters/import/clientProperties.ts';
import { importRegistry } from '../../../../src/services/savedClusters/import/importRegistry.ts';

const avro = (name: string, type = 'int'): string =>
  JSON.stringify({ type: 'record', name: name.toUpperCase(), fields: [{ name, type }] });
const responses: Readonly<Record<string, unknown>> = {
  '/apis/ccompat/v7/schemas/ids/5': { schema: avro('seat') },
  '/apis/ccompat/v7/schemas/ids/5/versions': [{ subject: 'seats-value', version: 1 }],
  '/apis/ccompat/v7/subjects/gates-value/versions/latest': {
    subject: 'gates-value',
    version: 1,
    id: 1,
    schema: avro('gate'),
  },
  '/apis/registry/v2/groups/default/artifacts/gates-value/meta': { contentId: 1, globalId: 5 },
  '/apis/registry/v2/ids/globalIds/5': avro('gate'),
  '/apis/registry/v2/ids/globalIds/6': avro('exit', 'GATE'),
  '/apis/registry/v2/ids/globalIds/6/references': [
    { name: 'GATE', groupId: 'air', artifactId: 'g', version: '1.0.0' },
  ],
  '/apis/registry/v2/groups/air/artifacts/g/versions/1.0.0': avro('gate'),
  '/apis/ccompat/v7/schemas/ids/8': { schema: avro('seat') },
  '/apis/registry/v2/ids/globalIds/8': avro('city', 'string'),
  '/apis/ccompat/v7/schemas/ids/9': {
    schemaType: 'PROTOBUF',
    schema: 'syntax = "proto3"; message A { int32 a = 1; }',
  },
  '/apis/registry/v2/ids/globalIds/9': 'syntax = "proto3"; message B { int32 b = 2; }',
  '/apis/ccompat/v7/schemas/ids/10': { schema: avro('seat') },
  '/apis/registry/v2/ids/globalIds/10': avro('broken', 'Missing'),
  '/apis/ccompat/v7/schemas/ids/11': { schema: avro('seat') },
  '/apis/registry/v2/ids/globalIds/11': avro('seat', 'long'),
  '/apis/registry/v2/ids/globalIds/7':
    'syntax = "proto3"; package air; message A { int32 a = 1; } message B { int32 b = 1; }',
};

describe('Apicurio', () => {
  let url: string;
  const server = createServer((request, response) => {
    const body = responses[new URL(request.url ?? '', url).pathname];
    response.writeHead(body === undefined ? 404 : 200, { connection: 'close' });
    response.end(typeof body === 'string' ? body : JSON.stringify(body ?? { error_code: 40403 }));
  });

  before(async () => {
    await once(server.listen(0, '127.0.0.1'), 'listening');
    url = `http://127.0.0.1:${(server.address() as AddressInfo).port}/apis/ccompat/v7`;
  });
  after(() => void server.close());

  const connect = (option?: string) => new RegistryClient(withApicurioId({ url }, option) ?? assert.fail());

  async function decode(
    topic: string,
    hex: string,
    option?: string,
    headers: RecordHeader[] = [],
  ): Promise<string> {
    const decoder = new SchemaDecoder({ registry: connect(option), choices: {}, l10n: englishLocalizer });
    const decoded = await decoder.decode(
      { topic, key: null, value: Buffer.from(hex, 'hex'), headers },
      'value',
    );
    const text = decoded?.json ?? JSON.stringify(decoded);
    const warnings = listDecodingWarnings([{ decoded: { value: decoded } }]);
    assert.equal(decoder.ambiguity, warnings[0]);
    return [text, ...warnings].join(' ');
  }

  it("takes the kind of a 4-byte ID from the topic's subject, or reports that it is ambiguous", async () => {
    assert.equal(await decode('seats', '000000000502'), '{"seat":1}');
    assert.equal(await decode('gates', '000000000502'), '{"gate":1}');
    assert.match(await decode('other', '000000000502'), /^{"seat":1} Schema ID 5 is ambiguous/);
  });

  it('uses the only schema that decodes the whole message', async () => {
    assert.equal(await decode('other', '000000000802'), '{"seat":1}');
    assert.equal(await decode('other', '00000000080241'), '{"city":"A"}');
    assert.equal(await decode('other', '0000000009000801'), '{"a":1}');
    assert.equal(await decode('other', '0000000009001001'), '{"b":1}');
    assert.equal(await decode('other', '000000000a02'), '{"seat":1}');
  });

  it('does not warn if both schemas give the same result', async () => {
    assert.equal(await decode('other', '000000000b02'), '{"seat":1}');
  });

  it('gives a prefilter no schema for an ID that has two', async () => {
    const decoder = new SchemaDecoder({ registry: connect(), choices: {}, l10n: englishLocalizer });
    const value = Buffer.from('00000000080241', 'hex');
    await decoder.decode({ topic: 'other', key: null, value, headers: [] }, 'value');
    assert.equal(decoder.peekSources('other', 'value', value), undefined);
  });

  it('reads the selected kind and size', async () => {
    assert.equal(await decode('gates', '000000000502', 'content-4'), '{"seat":1}');
    assert.equal(await decode('seats', '000000000502', 'global-4'), '{"gate":1}');
    assert.equal(await decode('gates', '00000000000000000502', 'content-8'), '{"seat":1}');
  });

  it('publishes the selected kind', async () => {
    const version = (await connect().version('gates-value', 'latest')) ?? assert.fail();
    assert.equal(await connect('global-4').findFrameId(version), 5);
    assert.equal(await connect('content-8').findFrameId(version), 1);
  });

  it('detects an 8-byte ID, and follows a reference to another group', async () => {
    assert.equal(await decode('exits', '00000000000000000602'), '{"exit":{"gate":1}}');
  });

  it('uses the Protobuf type in the header, and never another one', async () => {
    const decodeAs = (type: string) =>
      decode('other', '0801', undefined, [
        { key: 'apicurio.value.globalId', value: Buffer.from('0000000000000007', 'hex') },
        { key: 'apicurio.protobuf.type', value: Buffer.from(type) },
      ]);
    assert.equal(await decodeAs('B'), '{"b":1}');
    assert.match(await decodeAs('Missing'), /reason.*Missing/);
  });

  it('rejects an invalid --apicurio-id, and one for another registry', () => {
    assert.throws(() => connect('global'), /expected content-4/);
    assert.throws(() => withApicurioId({ url: 'http://127.0.0.1' }, 'global-8'), /requires Apicurio/);
  });

  it('imports the kind and size from properties, and reports an unknown value', () => {
    const importKind = (kind: string) => {
      const settings = new Map([
        ['schema.registry.url', url],
        ['apicurio.registry.id-handler', 'io.apicurio.registry.serde.Legacy8ByteIdHandler'],
        ['apicurio.registry.use-id', kind],
      ]);
      return importRegistry(settings, importCluster(settings));
    };
    assert.deepEqual(importKind('globalId').connection, { url, idBytes: 8, idKind: 'globalId' });
    assert.deepEqual(importKind('x').notes, [{ kind: 'unsupported', keys: ['apicurio.registry.use-id'] }]);
  });
});
