import assert from 'node:assert/strict';
import type { SchemaTarget } from '../../../../../src/client/produce/encoding/exportedSchemas.ts';
import { RegistryError, type RegistryService } from '../../../../../src/client/schemas/registryService.ts';
import type { SchemaInfo } from '../../../../../src/formats/messages/decoded.ts';
import type { MessageOverrides } from '../../../../../src/formats/messages/input/messageOverrides.ts';
import { writeJsonLine } from '../../../../../src/formats/messages/jsonLines/jsonLine.ts';
import { listedRegistry } from '../../schemas/listedRegistry.ts';
import { readInput } from '../input/readInput.ts';
import { planEncoders } from './planTopic.ts';

const record = (name: string, field = 'cents', ...more: readonly object[]): string =>
  JSON.stringify({ type: 'record', name, fields: [{ name: field, type: 'int' }, ...more] });
const proto = 'syntax="proto3"; message Created { int32 id=1; } message Cancelled { int32 id=1; }';

/** Each subject has one version. The IDs start at 1. */
function createRegistry(subjects: Readonly<Record<string, string>>): RegistryService {
  const schemas = Object.entries(subjects).map(([subject, text], index) => {
    const kind = text.startsWith('syntax') ? 'PROTOBUF' : 'AVRO';
    return { subject, text, kind, id: index + 1, version: 1, references: [] } as const;
  });
  return {
    ...listedRegistry,
    versions: async (subject) => (subject in subjects ? [1] : []),
    version: async (subject) => schemas.find((schema) => schema.subject === subject),
    lookUp: async (subject) => schemas.find((schema) => schema.subject === subject),
    findSchema: async (name) => schemas.find(({ id }) => name.type === 'id' && id === name.id),
  };
}

function exportLine(hex: string, json: string, schema: SchemaInfo | undefined): string {
  const position = { partition: 0, offset: 0, timestamp: 1, key: null, headers: [] };
  return writeJsonLine({ ...position, value: Buffer.from(hex, 'hex'), decoded: { value: { json, schema } } });
}

const payment = exportLine('00000000010e', '{"cents":7}', { kind: 'AVRO', name: 'Payment', id: 1 });
/** Its last two bytes are an unknown field. */
const cancelled = exportLine('00000000090008077801', '{"id":7}', {
  kind: 'PROTOBUF',
  name: 'Cancelled',
  id: 9,
});

/** Reads the line twice, so that a repeated warning fails the test. */
async function publish(line: string, registry: RegistryService, mapsSchemaIds?: boolean, options = {}) {
  const encoders = await planEncoders({ ...options, 'no-schema-id': false }, 't', registry);
  const schemaTarget = { topic: 't', registry, mapsSchemaIds };
  const { messages, warnings, error } = await readInput(`${line}\n${line}\n`, { encoders, schemaTarget });
  assert.ok(warnings.length <= 1, warnings.join());
  return [Buffer.from(messages[1]?.value ?? []).toString('hex'), ...warnings, error].join(' ').trim();
}

describe('the type of an exported message', () => {
  const encode = (line: string, subjects: Record<string, string>, options = {}): Promise<string> =>
    publish(line, createRegistry(subjects), false, { 'value-schema': 't-value', ...options });

  it('selects the Protobuf message', async () => {
    assert.equal(await encode(cancelled, { 't-value': proto }), '000000000102020807');
  });

  it('selects the subject or the union branch of an Avro record', async () => {
    assert.equal(
      await encode(payment, { 't-value': record('Refund'), 't-Payment': record('Payment') }),
      '00000000020e',
    );
    assert.equal(
      await encode(payment, { 't-value': `[${record('Refund')},${record('Payment')}]` }),
      '0000000001020e',
    );
  });

  it('does not replace a schema file that an option names', async () => {
    const file = 'test/releases/files/loan.avsc';
    // The fake registry resolves any file to the version in the topic's subject.
    const subjects = { 't-value': record('Renamed'), 't-Payment': record('Payment') };
    assert.match(await encode(payment, subjects, { 'value-schema': file }), /^00000000010e .*as Payment/);
  });

  it('selects a union branch that refers to a named type', async () => {
    const refund = record('Refund', 'cents', { name: 'payment', type: JSON.parse(record('Payment')) });
    assert.equal(await encode(payment, { 't-value': `[${refund},"Payment"]` }), '0000000001020e');
  });

  it('stops if the export does not name its Protobuf message', async () => {
    const unnamed = exportLine('000000000102020807', '{"id":7}', undefined);
    assert.match(await encode(unnamed, { 't-value': proto }), /^1 .*no type name.*--value-message/);
    assert.equal(
      await encode(unnamed, { 't-value': proto }, { 'value-message': 'Cancelled' }),
      '000000000102020807',
    );
  });

  it("is not changed by the topic's schema after an edit", async () => {
    const edited = payment.replace('"cents":7', '"cents":8');
    assert.equal(
      await publish(edited, createRegistry({ 't-value': record('Refund') })),
      '1 "value" was exported as Payment, but the topic has no schema of that type. To select a schema, add --value-schema. To send it unchanged, add --value-format string.',
    );
  });

  it('warns if the target lacks the type, or if an option selects another one', async () => {
    assert.match(
      await encode(payment, { 't-value': record('Refund') }),
      /^00000000010e .*as Payment, .* as Refund/,
    );
    assert.match(
      await encode(cancelled, { 't-value': proto }, { 'value-message': 'Created' }),
      /^0000000001000807 .*as Cancelled/,
    );
  });
});

describe('the schema ID of an exported message', () => {
  const foreign = createRegistry({ stock: record('Stock', 'shelf'), 't-value': record('Payment') });

  it('is unchanged in its own registry', async () => {
    const registry = createRegistry({ payments: record('Payment'), 't-value': record('Payment') });
    for (const mode of [false, true, undefined])
      assert.equal(await publish(payment, registry, mode), '00000000010e');
  });

  it('is unchanged if several subjects share a JSON Schema without a title', async () => {
    const schema = { kind: 'JSON', text: '{}', id: 1, version: 1, references: [] } as const;
    const registry: RegistryService = {
      ...createRegistry({}),
      findSchema: async (_name, subject) => ({
        ...schema,
        subject: subject === 'second' ? subject : 'first',
      }),
    };
    const publishFrom = (subject: string): Promise<string> =>
      publish(exportLine('00000000017b7d', '{}', { kind: 'JSON', id: 1, subject }), registry);
    assert.equal(await publishFrom('second'), '00000000017b7d');
    assert.match(await publishFrom('foreign'), /different schema/);
  });

  it('is not reported after a tool has formatted the JSON', async () => {
    const registry = createRegistry({ 't-value': record('Payment').replace('"int"', '"long"') });
    const hex = '0000000001feffffffffffffffff01';
    assert.equal(
      await publish(exportLine(hex, '{ "cents": 9223372036854775807 }', undefined), registry),
      hex,
    );
  });

  it('is not reported for a long integer that MCP has quoted', async () => {
    const registry = createRegistry({ 't-value': record('Payment').replace('"int"', '"long"') });
    const hex = '0000000001feffffffffffffffff01';
    assert.equal(await publish(exportLine(hex, '{"cents":"9223372036854775807"}', undefined), registry), hex);
  });

  it('is mapped by default, and kept on request', async () => {
    assert.match(await publish(payment, foreign), /^00000000020e Line 1: .* are replaced/);
    assert.equal(await publish(payment, foreign, false), '00000000010e');
  });

  it('is rejected if no schema matches', async () => {
    assert.match(
      await publish(payment, createRegistry({ stock: record('Stock') })),
      /^1 .*: Stock\. Register/,
    );
    assert.match(await publish(payment, createRegistry({})), /^1 .*does not exist/);
    const older = createRegistry({ 't-value': record('Payment', 'euros') });
    assert.match(await publish(payment, older), /^1 .*different schema/);
  });

  it('drops unknown Protobuf fields only on request', async () => {
    const registry = createRegistry({ 't-value': proto.replaceAll('id=1', 'id=2') });
    assert.match(await publish(cancelled, registry), /^1 .*can lose Protobuf fields/);
    assert.equal(await publish(cancelled, registry, true), '000000000102021007');
  });

  it('is not mapped to a schema that encrypts', async () => {
    const ruleSet = { domainRules: [{ name: 'mask', type: 'ENCRYPT', kind: 'TRANSFORM', mode: 'WRITE' }] };
    const version: RegistryService['version'] = async (...args) => {
      const found = await foreign.version(...args);
      return found && { ...found, ruleSet };
    };
    assert.match(await publish(payment, { ...foreign, version }), /^1 .*the rule "mask"/);
  });

  it('is mapped, also without a type name as in CSV', async () => {
    assert.equal(await publish(payment, foreign, true), '00000000020e');
    assert.equal(
      await publish(exportLine('00000000010e', '{"cents":7}', undefined), foreign, true),
      '00000000020e',
    );
  });

  it('is mapped with the message index, and keeps unknown Protobuf fields', async () => {
    assert.equal(
      await publish(cancelled, createRegistry({ 't-value': proto }), true),
      '0000000001020208077801',
    );
  });

  it('is mapped to a newer version by encoding the JSON', async () => {
    const newer = record('Payment', 'cents', { name: 'fee', type: 'int', default: 1 });
    assert.equal(await publish(payment, createRegistry({ 't-value': newer }), true), '00000000010e02');
  });

  it('prevents publishing if it cannot be checked, unless it is kept', async () => {
    const denied = {
      ...foreign,
      findSchema: () => Promise.reject(new RegistryError('unauthorized', 'Denied.')),
    };
    for (const registry of [denied, createRegistry({ 't-value': record('Refund') })]) {
      assert.match(await publish(payment, registry), /^1 .*(Denied|Register)/);
      assert.equal(await publish(payment, registry, false), '00000000010e');
    }
  });
});

describe('the key of an exported message', () => {
  const tombstone = writeJsonLine({
    partition: 0,
    offset: 0,
    timestamp: 1,
    key: Buffer.from('00000000010e', 'hex'),
    value: null,
    headers: [],
    decoded: { key: { json: '{"cents":7}', schema: { kind: 'AVRO', name: 'Payment', id: 1 } } },
  });

  async function mapKey(line: string, firstSchema: string, overrides?: MessageOverrides): Promise<string> {
    const registry = createRegistry({ other: firstSchema, 't-key': record('Payment') });
    const schemaTarget: SchemaTarget = { topic: 't', registry, mapsSchemaIds: true };
    const { messages, warnings, error } = await readInput(line, { schemaTarget, overrides });
    assert.deepEqual([warnings, error], [[], '']);
    return Buffer.from(messages[0]?.key ?? []).toString('hex');
  }

  it('is unchanged if it has no schema ID', async () => {
    assert.equal(await mapKey('{"key":"a","value":null}', record('Stock')), '61');
  });

  it('keeps its schema ID in its own registry', async () => {
    assert.equal(await mapKey(tombstone, record('Payment')), '00000000010e');
  });

  it('is mapped in a tombstone, to which a key field does not apply', async () => {
    assert.equal(await mapKey(tombstone, record('Stock'), { keyField: 'id' }), '00000000020e');
  });
});
