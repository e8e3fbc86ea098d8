/** Tests which Avro schemas the registry accepts as new, and how it treats those that it already stores. */
import assert from 'node:assert/strict';
import { hash } from 'node:crypto';
import type { JsonFields } from '../../../../src/cluster/registry/model.ts';
import { versionRecord } from '../../../../src/cluster/registry/records.ts';
import { RegistryStore } from '../../../../src/cluster/registry/registryStore.ts';
import { handleRegistryRequest } from '../../../../src/cluster/registry/routes.ts';
import * as kinds from '../../../../src/formats/schema/kinds.ts';

const tools = { kinds, digest: (text: string) => hash('sha256', text) };
const invalid = '{"type":"record","name":"R","fields":[{"name":"a","type":"string","default":null}]}';

describe('Avro schemas in the registry', () => {
  let store: RegistryStore;
  beforeEach(() => {
    store = new RegistryStore();
  });

  function post(path: string, schema: string): JsonFields {
    const request = { method: 'POST', path, query: new Map(), body: JSON.stringify({ schema }) };
    return handleRegistryRequest(request, store, tools).response as JsonFields;
  }

  it('rejects a new schema with an invalid default', () => {
    for (const path of ['/subjects/a/versions', '/compatibility/subjects/a/versions'])
      assert.throws(() => post(path, invalid), { code: 42201, message: /default null of the field a/ });
  });

  it('still finds such a schema if it is stored, and accepts a repaired version', () => {
    const version = { subject: 'a', version: 1, id: 7, guid: '', deleted: false };
    store.replay(versionRecord({ ...version, schemaType: 'AVRO', schema: invalid, references: [] }));
    assert.equal(post('/subjects/a', invalid).id, 7);
    assert.equal(post('/subjects/a/versions', invalid).id, 7);
    assert.throws(() => post('/subjects/b/versions', invalid), { code: 42201 });
    assert.equal(post('/subjects/a/versions', invalid.replace('null', '""')).version, 2);
  });

  it('stores a schema without its comments', () => {
    assert.equal(post('/subjects/a/versions', '/* ID */"long"').schema, '"long"');
  });
});
