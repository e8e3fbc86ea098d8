/**
 * Tests the registry's REST API without a port or a broker. The records of each request are replayed
 * immediately.
 */
import assert from 'node:assert/strict';
import { hash } from 'node:crypto';
import * as fc from 'fast-check';
import type { JsonFields } from '../../../../src/cluster/registry/model.ts';
import type { RegistryRecord } from '../../../../src/cluster/registry/records.ts';
import { RegistryApiError } from '../../../../src/cluster/registry/registryApiError.ts';
import { RegistryStore } from '../../../../src/cluster/registry/registryStore.ts';
import { handleRegistryRequest, needsSchemaTools } from '../../../../src/cluster/registry/routes.ts';
import * as kinds from '../../../../src/formats/schema/kinds.ts';
import { scaleRuns } from '../../../shortRun.ts';

const tools = { kinds, digest: (text: string) => hash('sha256', text) };
let store: RegistryStore;
let log: RegistryRecord[];

function reset(): void {
  store = new RegistryStore();
  log = [];
}

/** @param line The method and path, such as `GET /subjects`. */
function send(line: string, body: unknown = {}): JsonFields {
  const [method = '', path = '', query] = line.split(/[ ?]/);
  const request = { method, path, query: new URLSearchParams(query), body: JSON.stringify(body) };
  const { response, records = [] } = handleRegistryRequest(
    request,
    store,
    needsSchemaTools(request) ? tools : undefined,
  );
  for (const record of records) assert.ok(store.replay(record));
  log.push(...records);
  return response as JsonFields;
}

function sendForCode(line: string, body?: unknown): number {
  try {
    send(line, body);
    return 200;
  } catch (error) {
    if (error instanceof RegistryApiError) return error.code;
    throw error;
  }
}

const register = (subject: string, body: unknown): JsonFields =>
  send(`POST /subjects/${subject}/versions`, body);
const order = (...fields: readonly object[]) => ({
  schema: JSON.stringify({ type: 'record', name: 'Order', fields }),
});
const proto = (text: string) => ({ schemaType: 'PROTOBUF', schema: `syntax = "proto3"; ${text}` });
const json = (schema: object) => ({ schemaType: 'JSON', schema: JSON.stringify(schema) });
const note = { name: 'note', type: 'string' };
const optionalNote = { ...note, default: '' };

describe('registering schemas', () => {
  beforeEach(reset);

  it('assigns the same ID to a schema regardless of whitespace and subject', () => {
    const first = register('a', order());
    assert.deepEqual(first, { subject: 'a', version: 1, id: 1, guid: first.guid, ...order() });
    const spaced = { schema: order().schema.replaceAll(',', ', '), references: null };
    assert.deepEqual(register('a', spaced), first);
    assert.equal(log.length, 1);
    assert.deepEqual(register('b%2Fc', spaced), { ...first, subject: 'b/c' });
    assert.deepEqual(send('POST /subjects/a?deleted=False', spaced), first);
    assert.deepEqual(send(`GET /schemas/guids/${first.guid}`), first);
    assert.deepEqual(send('GET /schemas/ids/1/subjects'), ['a', 'b/c']);
    assert.deepEqual(send('GET //subjects/?subjectPrefix=b'), ['b/c']);
    assert.equal(send('GET /schemas/ids/1?subject=b%2Fc').subject, 'b/c');
    assert.equal(send('GET /subjects/a/versions/latest/schema'), order().schema);
  });

  it('creates a new version when a default or a doc changes', () => {
    const fields = [note, optionalNote, { ...optionalNote, doc: 'For the driver' }];
    assert.deepEqual(
      fields.map((field) => register('a', order(field)).version),
      [1, 2, 3],
    );
  });

  it('accepts and returns Protobuf as text or as a descriptor', () => {
    register('a', proto('message Order { int64 id = 1; }'));
    const descriptor = {
      schemaType: 'PROTOBUF',
      schema: send('GET /schemas/ids/1?format=serialized').schema,
    };
    assert.match(String(descriptor.schema), /^[\w+/]+=*$/);
    assert.equal(register('a', descriptor).version, 1);
    reset();
    register('a', descriptor);
    assert.match(String(send('GET /schemas/ids/1').schema), /int64 id = 1;/);
  });

  it('distinguishes the text and descriptor forms of a schema with a map, and looks up either', () => {
    const text = proto('message Order { map<string, int32> items = 1; }');
    const { guid } = register('a', text);
    const descriptor = { ...text, schema: send('GET /schemas/ids/1?format=serialized').schema };
    assert.equal(send('POST /subjects/a', descriptor).id, 1);
    assert.notEqual(register('a', descriptor).guid, guid);
    assert.deepEqual(
      [text, descriptor].map((body) => send('POST /subjects/a', body).id),
      [1, 2],
    );
  });

  it('resolves nested references, and does not delete referenced schemas', () => {
    const references = (subject: string, version = 1) => [{ name: `${subject}.proto`, subject, version }];
    register('a', proto('message A {}'));
    register('b', { ...proto('import "a.proto"; message B { A a = 1; }'), references: references('a') });
    const c = proto('import "b.proto"; message C { B b = 1; }');
    assert.equal(sendForCode('POST /subjects/c/versions', c), 42201);
    assert.equal(sendForCode('POST /subjects/c/versions', { ...c, references: references('b', 2) }), 42201);
    assert.deepEqual(register('c', { ...c, references: references('b', -1) }).references, references('b'));
    assert.deepEqual(send('GET /subjects/b/versions/1/referencedby'), [3]);
    assert.equal(sendForCode('DELETE /subjects/b'), 42206);
    send('DELETE /subjects/c');
    send('DELETE /subjects/b');
    assert.equal(sendForCode('DELETE /subjects/b?permanent=true'), 42206);
    assert.equal(sendForCode('GET /schemas/ids/3?format=serialized'), 200);
  });

  for (const [line, body, code] of [
    ['GET /associations/resources/-/orders', {}, 404],
    ['PUT /subjects', {}, 405],
    ['GET /subjects/%zz/versions', {}, 400],
    ['GET /subjects/b/versions', {}, 40401],
    ['GET /subjects/a/versions/2', {}, 40402],
    ['GET /subjects/a/versions/0', {}, 42202],
    ['GET /schemas/ids/2', {}, 40403],
    ['GET /config/a', {}, 40408],
    ['PUT /config', { compatibility: 'SIDEWAYS' }, 42203],
    ['POST /subjects/a', { schema: '"int"' }, 40403],
    ['POST /subjects/b/versions', [], 400],
    ['POST /subjects/b/versions', { schema: { type: 'int' } }, 42201],
    ['POST /subjects/b/versions', { schema: '"integer"' }, 42201],
    ['POST /subjects/b/versions', { schema: '"int"', schemaType: 'XML' }, 42201],
    ['POST /subjects/b/versions', { schema: '"int"', references: [null] }, 42201],
    ['POST /subjects/b/versions', { schema: '"int"', id: 7 }, 42205],
    ['POST /subjects/b/versions', { schema: '"int"', ruleSet: { domainRules: [{}] } }, 42201],
    ['POST /subjects/%0A/versions', { schema: '"int"' }, 42208],
  ] as const) {
    it(`responds to ${line} ${JSON.stringify(body)} with ${code}`, () => {
      register('a', order());
      assert.equal(sendForCode(line, body), code);
    });
  }
});

describe('compatibility levels', () => {
  beforeEach(reset);
  const histories = {
    added: [order(), order(note)],
    removed: [order(note), order()],
    addedInSteps: [order(), order(optionalNote), order(note)],
    removedInSteps: [order(note), order(optionalNote), order()],
  };

  for (const [compatibility, rejected] of Object.entries({
    NONE: [],
    BACKWARD: ['added'],
    FORWARD: ['removed'],
    FULL: ['added', 'removed'],
    BACKWARD_TRANSITIVE: ['added', 'addedInSteps'],
    FORWARD_TRANSITIVE: ['removed', 'removedInSteps'],
    FULL_TRANSITIVE: Object.keys(histories),
  })) {
    it(`${compatibility} rejects these changes to a required field: ${rejected.join(', ') || 'none'}`, () => {
      send('PUT /config', { compatibility });
      const incompatible = Object.entries(histories).flatMap(([subject, history]) => {
        for (const body of history.slice(0, -1)) register(subject, body);
        const { is_compatible } = send(`POST /compatibility/subjects/${subject}/versions`, history.at(-1));
        assert.equal(
          sendForCode(`POST /subjects/${subject}/versions`, history.at(-1)),
          is_compatible ? 200 : 409,
        );
        return is_compatible ? [] : [subject];
      });
      assert.deepEqual(incompatible, rejected);
    });
  }

  for (const [description, first, next, reason] of [
    ['Avro', order(), order(note), /note/],
    ['Protobuf', proto('message A { int32 n = 1; }'), proto('message A { string n = 1; }'), /int32/],
    ['JSON Schema', json({ type: 'string' }), json({ type: 'string', not: { const: '' } }), /"not"/],
    ['different schema type', order(), proto('message A {}'), /Protobuf/i],
  ] as const) {
    it(`explains an incompatible change (${description}), and accepts it once the subject's level is NONE`, () => {
      const check = 'POST /compatibility/subjects/a/versions/latest?verbose=True';
      assert.deepEqual(send(check, first), { is_compatible: true, messages: [] });
      register('a', first);
      assert.match(String(send(check, next).messages), reason);
      assert.throws(() => register('a', next), reason);
      send('PUT /config/a', { compatibility: 'none' });
      assert.equal(register('a', next).version, 2);
      assert.deepEqual(send('DELETE /config/a'), { compatibilityLevel: 'NONE' });
      assert.deepEqual(send('GET /config/a?defaultToGlobal=true'), { compatibilityLevel: 'BACKWARD' });
    });
  }
});

describe('deleting schemas', () => {
  beforeEach(reset);

  for (const [path, notSoftDeletedCode, alreadyDeletedCode] of [
    ['/subjects/a', 40405, 40404],
    ['/subjects/a/versions/1', 40407, 40406],
  ] as const) {
    it(`deletes ${path} softly, then permanently`, () => {
      register('a', order());
      assert.equal(sendForCode(`DELETE ${path}?permanent=true`), notSoftDeletedCode);
      send(`DELETE ${path}`);
      assert.equal(sendForCode(`DELETE ${path}`), alreadyDeletedCode);
      assert.deepEqual([send('GET /subjects'), send('GET /subjects?deleted=true')], [[], ['a']]);
      assert.equal(sendForCode('GET /schemas/ids/1'), 200);
      send(`DELETE ${path}?permanent=true`);
      assert.equal(sendForCode('GET /schemas/ids/1'), 40403);
      assert.partialDeepStrictEqual(register('a', order(note)), { id: 2, version: 1 });
    });
  }

  it('reuses the ID of a soft-deleted schema for a new version', () => {
    register('a', order());
    send('DELETE /subjects/a');
    assert.partialDeepStrictEqual(register('a', order()), { id: 1, version: 2 });
    assert.deepEqual(send('GET /subjects/a/versions'), [2]);
  });

  it('restores the same state from the compacted log', async () => {
    const deletions = ['', '/versions/1', '/versions/latest'].flatMap((end) => [
      `DELETE /subjects/a${end}`,
      `DELETE /subjects/a${end}?permanent=true`,
    ]);
    const line = fc.oneof(fc.constant('POST /subjects/a/versions'), fc.constantFrom(...deletions));
    const step = fc.tuple(line, fc.constantFrom(order(), order(note), order(optionalNote)));
    const property = fc.property(fc.array(step, { minLength: 10 }), (steps) => {
      reset();
      for (const [request, body] of steps) sendForCode(request, body);
      const compacted = new RegistryStore();
      for (const record of log)
        if (record.value !== null && log.findLast(({ key }) => key === record.key) === record)
          compacted.replay(record);
      assert.deepEqual([compacted.all, compacted.highestId], [store.all, store.highestId]);
    });
    await fc.assert(property, { seed: 1, numRuns: scaleRuns(100) });
  });
});

describe('listing schemas', () => {
  before(() => {
    reset();
    register('b', order());
    register('b', order(optionalNote));
    register('b', order(optionalNote, { ...optionalNote, name: 'tag' }));
    register('ab', order());
    register('a', proto('message A {}'));
    for (const name of ['c', 'd'])
      register(name, {
        ...proto(`import "a"; message ${name} { A a = 1; }`),
        references: [{ name: 'a', subject: 'a', version: 1 }],
      });
    send('DELETE /subjects/b/versions/3');
  });

  it('returns each schema in the same form as the route of its version', () => {
    assert.deepEqual(send('GET /schemas?subjectPrefix=c'), [send('GET /subjects/c/versions/1')]);
  });

  for (const [query, expected] of [
    ['', 'a1 ab1 b1 b2 c1 d1'],
    ['subjectPrefix=a', 'a1 ab1'],
    ['subjectPrefix=:*:b&deleted=true', 'b1 b2 b3'],
    ['subjectPrefix=b&latestOnly=true', 'b2'],
    ['subjectPrefix=b&latestOnly=true&deleted=true', 'b3'],
    ['offset=1&limit=2', 'ab1 b1'],
    ['offset=4&limit=-1', 'c1 d1'],
    ['offset=9', ''],
  ]) {
    it(`responds to GET /schemas?${query}`, () => {
      const versions = Object.values(send(`GET /schemas?${query}`)) as readonly JsonFields[];
      assert.equal(versions.map(({ subject, version }) => `${subject}${version}`).join(' '), expected);
    });
  }

  for (const [path, second] of [
    ['/subjects', ['ab']],
    ['/subjects/b/versions', [2]],
    ['/subjects/a/versions/1/referencedby', [6]],
    ['/schemas/ids/1/subjects', ['b']],
    ['/schemas/ids/1/versions', [{ subject: 'ab', version: 1 }]],
    ['/contexts', []],
  ] as const) {
    it(`applies offset and limit to ${path}`, () => {
      assert.deepEqual(send(`GET ${path}?offset=1&limit=1`), second);
      assert.equal(send(`GET ${path}?limit=1`).length, 1);
      assert.deepEqual(
        [sendForCode(`GET ${path}?offset=-1`), sendForCode(`GET ${path}?limit=x`)],
        [400, 400],
      );
    });
  }
});

describe('updating a config', () => {
  beforeEach(reset);

  it('changes only the settings in the request', () => {
    send('PUT /config/a', { compatibility: 'FULL' });
    assert.deepEqual(send('PUT /config/a', { normalize: true }), { compatibility: 'FULL', normalize: true });
    send('PUT /config/a', { compatibility: 'NONE' });
    assert.deepEqual(send('GET /config/a'), { compatibilityLevel: 'NONE', normalize: true });
    assert.deepEqual(send('PUT /config/a', { normalize: null }), { compatibility: 'NONE' });
  });

  it('uses the global level for a subject whose config has no level', () => {
    assert.deepEqual(send('PUT /config/a', { normalize: true }), { normalize: true });
    send('PUT /config', { compatibility: 'NONE' });
    assert.deepEqual(send('GET /config/a'), { compatibilityLevel: 'NONE', normalize: true });
    register('a', order());
    assert.equal(register('a', order(note)).version, 2);
  });

  it('rejects rules and a level with the wrong name', () => {
    assert.equal(
      sendForCode('PUT /config', { defaultRuleSet: { domainRules: [{ name: 'encrypt' }] } }),
      42205,
    );
    assert.equal(sendForCode('PUT /config', { compatibilityLevel: 'NONE' }), 42203);
  });

  it('reads a stored config that has only a level', () => {
    const key = '{"keytype":"CONFIG","subject":"a","magic":0}';
    assert.ok(store.replay({ key, value: '{"compatibilityLevel":"FORWARD"}' }));
    assert.deepEqual(send('GET /config/a'), { compatibilityLevel: 'FORWARD' });
  });
});

describe('schema metadata', () => {
  const withProperties = (properties: object) => ({ ...order(), metadata: { properties } });

  beforeEach(() => {
    reset();
    register('a', withProperties({ major: '1', team: 'x' }));
    register('a', withProperties({ major: '2', team: 'x' }));
  });

  it('assigns an ID to each combination of text and metadata', () => {
    assert.equal(register('a', withProperties({ team: 'x', major: 1 })).id, 1);
    assert.equal(send('POST /subjects/a', withProperties({ major: '1', team: 'x' })).id, 1);
    assert.equal(sendForCode('POST /subjects/a', withProperties({ major: '3' })), 40403);
    assert.equal(register('b', order()).id, 3);
  });

  it('uses the metadata of the latest version for a request without any', () => {
    assert.deepEqual([register('a', order()).version, send('POST /subjects/a', order()).version], [2, 2]);
    assert.deepEqual(register('a', order(optionalNote)).metadata, { properties: { major: '2', team: 'x' } });
  });

  it('finds the latest version that has all requested properties', () => {
    const find = (query: string) => send(`GET /subjects/a/metadata?${query}`).version;
    assert.deepEqual([find('key=team&value=x'), find('key=major&value=1&key=team&value=x')], [2, 1]);
    send('DELETE /subjects/a/versions/2');
    assert.deepEqual([find('key=team&value=x'), find('key=team&value=x&deleted=true')], [1, 2]);
    assert.equal(sendForCode('GET /subjects/a/metadata?key=major&value=3'), 40403);
    assert.equal(sendForCode('GET /subjects/b/metadata?key=major&value=1'), 40401);
  });

  it('stores the rules of a version, and gives them to the next one unless it has its own', () => {
    const ruleSet = { domainRules: [{ name: 'encrypt', kind: 'TRANSFORM', type: 'ENCRYPT' }] };
    const reordered = {
      migrationRules: [],
      domainRules: [{ type: 'ENCRYPT', kind: 'TRANSFORM', name: 'encrypt' }],
    };
    register('b', order());
    assert.equal(register('b', { ...order(), ruleSet }).version, 2);
    assert.deepEqual(send('GET /subjects/b/versions/2').ruleSet, ruleSet);
    assert.equal(send('POST /subjects/b', { ...order(), ruleSet: reordered }).version, 2);
    assert.deepEqual(register('b', order(optionalNote)).ruleSet, ruleSet);
    assert.deepEqual(register('b', { ...order(optionalNote), ruleSet: {} }).ruleSet, {});
  });

  it('rejects malformed metadata', () => {
    for (const metadata of ['x', { properties: { a: {} } }, { tags: { a: 'x' } }, { sensitive: [1] }])
      assert.equal(sendForCode('POST /subjects/a/versions', { ...order(), metadata }), 42201);
  });
});
