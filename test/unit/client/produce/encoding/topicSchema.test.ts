import assert from 'node:assert/strict';
import { setTimeout as sleep } from 'node:timers/promises';
import { brokerError } from '../../../../../src/client/errors.ts';
import { EncodingError, encodeValue } from '../../../../../src/client/produce/encoding/payloadEncoders.ts';
import { type PublishChoices, planPublishing } from '../../../../../src/client/produce/planPublishing.ts';
import { RegistryError, type RegistryService } from '../../../../../src/client/schemas/registryService.ts';
import { errorCodes } from '../../../../../src/formats/protocol/errors.ts';
import { useTemporaryProjects } from '../../../services/project/compose/temporaryProject.ts';
import { listedRegistry, orderSchema } from '../../schemas/listedRegistry.ts';
import { readInput } from '../input/readInput.ts';
import { createTarget, planEncoders, type TopicState } from './planTopic.ts';

const line = '{"id":1}';
const plain = Buffer.from(line).toString('hex');
const order = '000000000702';
const fromHex = (...values: readonly string[]): Buffer[] => values.map((hex) => Buffer.from(hex, 'hex'));

const fail = () => Promise.reject(new RegistryError('unauthorized', 'Denied.'));
const failingRegistry: RegistryService = {
  ...listedRegistry,
  version: fail,
  versions: fail,
  findSchema: fail,
};

function withRules(ruleSet: object): RegistryService {
  return {
    ...listedRegistry,
    async version(subject, version) {
      const found = await listedRegistry.version(subject, version);
      return found && { ...found, ruleSet };
    },
  };
}

/** Returns the value as hex, or else the error. */
async function publish(
  topic: string,
  registry: RegistryService | undefined,
  { input = line, options = {}, ...state }: TopicState & { input?: string; options?: PublishChoices } = {},
): Promise<string> {
  const encoders = await planEncoders(options, topic, registry, state);
  const { messages, error } = await readInput(input, { encoders });
  return error || Buffer.from(messages[0]?.value ?? []).toString('hex');
}

describe('the schema of new JSON', () => {
  const createProject = useTemporaryProjects();
  const withEntry = (value: unknown): string =>
    createProject({
      'order.avsc': orderSchema,
      '.eddy/schemas.json': JSON.stringify({ topics: [{ topic: '*', value }] }),
    });

  it("is the topic's subject, or its entry", async () => {
    assert.equal(await publish('orders', listedRegistry), order);
    assert.equal(await publish('other', listedRegistry), plain);
    assert.equal(await publish('other', undefined, { root: withEntry('order.avsc') }), '02');
    assert.equal(await publish('orders', listedRegistry, { root: withEntry('string') }), plain);
    assert.equal(await publish('orders', listedRegistry, { root: withEntry({ frame: 'none' }) }), plain);
  });

  it('is bypassed by the format string, even for bytes that are not text', async () => {
    const encoders = await planEncoders({ 'value-format': 'string' }, 'orders', listedRegistry);
    const { messages } = await readInput(Buffer.from('fffd0a', 'hex'), { encoders, format: 'text' });
    assert.deepEqual(messages[0]?.value, Buffer.from('fffd', 'hex'));
  });

  it('follows the subject and the Protobuf message of recent messages', async () => {
    assert.equal(await publish('other', listedRegistry, { recent: fromHex(order) }), order);
    const refund = '000000000902021001';
    assert.equal(await publish('other', listedRegistry, { recent: fromHex(refund) }), refund);
  });

  it('is not guessed among several types, or without a registry', async () => {
    const recent = fromHex(order, '000000000902021001');
    assert.match(await publish('other', listedRegistry, { recent }), /several types/);
    assert.match(await publish('other', undefined, { recent }), /no schema registry/);
    assert.match(await publish('other', listedRegistry, { recent: fromHex('000000006302') }), /cannot find/);
  });

  it('is not assumed for longs, or for a few framed messages among others', async () => {
    assert.equal(await publish('other', listedRegistry, { recent: fromHex('0000018b00000001') }), plain);
    assert.equal(await publish('other', undefined, { recent: fromHex('000000000000002a') }), plain);
    assert.equal(await publish('other', undefined, { recent: fromHex(order, plain, plain) }), plain);
  });

  it('is unknown without a registry if 8 bytes can be a long or have a schema ID', async () => {
    const recent = fromHex('0000000007a09c01');
    assert.match(
      await publish('other', undefined, { recent }),
      /longs or have schema IDs.*--value-format long/,
    );
    const mixed = [...recent, ...fromHex(order)];
    assert.match(await publish('other', undefined, { recent: mixed }), /messages have schema IDs/);
  });

  it('is not applied if the applications send text in spite of the subject', async () => {
    const recent = fromHex(plain, plain, plain, plain, plain);
    assert.equal(await publish('orders', listedRegistry, { recent }), plain);
    assert.equal(await publish('orders', listedRegistry, { recent, isOwn: true }), order);
    assert.match(await publish('orders', listedRegistry, { recent: recent.slice(1) }), /have no schema/);
    assert.equal(await publish('orders', listedRegistry, { recent: [...recent, ...fromHex(order)] }), order);
  });

  it('needs a working registry unless the recent messages are plain', async () => {
    const warnings: string[] = [];
    const onWarning = (text: string) => warnings.push(text);
    assert.equal(await publish('orders', failingRegistry, { recent: fromHex(plain), onWarning }), plain);
    assert.equal(warnings.length, 0);
    assert.equal(await publish('orders', failingRegistry, { recent: fromHex(plain), isOwn: true }), plain);
    assert.match(await publish('orders', failingRegistry), /is unknown\. Denied/);
    assert.match(await publish('orders', failingRegistry, { recent: fromHex(order) }), /Denied/);
    assert.match(await publish('orders', failingRegistry, { root: withEntry('order.avsc') }), /Denied/);
  });

  it('gets no ID if the applications send binary data without one, unless that is intended', async () => {
    const root = createProject({ 'order.avsc': orderSchema });
    const state = { recent: fromHex('04', '06', '000000006302'), root };
    const stop = /recent values of orders are binary.* add --no-schema-id .* add --schema-id\./;
    const file = { 'value-schema': 'order.avsc' };
    assert.match(await publish('orders', listedRegistry, state), stop);
    assert.match(await publish('orders', listedRegistry, { ...state, root: withEntry('order.avsc') }), stop);
    for (const options of [file, { 'value-schema': 'orders-value' }, { 'value-format': 'avro' }])
      await assert.rejects(publish('orders', listedRegistry, { ...state, options }), stop);
    const plan = await planPublishing(await createTarget('orders', listedRegistry, state), {});
    assert.match((await readInput(`{"value":${line},"value-format":"avro"}`, plan)).error, stop);
    assert.equal(
      await publish('orders', listedRegistry, { ...state, options: { ...file, 'no-schema-id': true } }),
      '02',
    );
    for (const change of [
      { options: { 'schema-id': true } },
      { root: withEntry({ file: 'order.avsc', frame: 'confluent' }) },
      { options: file, isOwn: true },
      { options: file, recent: fromHex('04', '06', order) },
      { options: file, recent: fromHex('04', plain) },
    ])
      assert.equal(await publish('orders', listedRegistry, { ...state, ...change }), order);
  });

  it('gets no ID if the data without one only resembles a frame or text', async () => {
    const fields = [
      { name: 'note', type: ['null', 'string'], default: null },
      { name: 'city', type: 'string', default: '' },
      { name: 'id', type: 'long' },
    ];
    const withSchema = (text: string): RegistryService => ({
      ...listedRegistry,
      loadSource: async () => ({ kind: 'AVRO', text, references: [] }),
    });
    const registry = withSchema(JSON.stringify({ type: 'record', name: 'shop.Order', fields }));
    const stop = /recent values of orders are binary data without one/;
    const bare = `000a${Buffer.from('Porto').toString('hex')}02`;
    assert.match(await publish('orders', registry, { recent: fromHex(bare) }), stop);
    const fromOldRegistry = fromHex(`0000000063${bare}`);
    assert.equal(await publish('orders', registry, { recent: fromOldRegistry }), '0000000007000002');
    // The length of 36 characters is the letter H.
    const state = {
      recent: [Buffer.from(`H${'a'.repeat(36)}`)],
      options: { 'value-schema': 'orders-value' },
    };
    await assert.rejects(publish('orders', withSchema('"string"'), state), stop);
  });

  it('keeps the schema ID of the recent keys after a soft delete of its version', async () => {
    const registry: RegistryService = {
      ...listedRegistry,
      version: async (subject, version, withDeleted) =>
        version === 'latest' || withDeleted
          ? await listedRegistry.version(subject.replace('-key', '-value'), version)
          : undefined,
    };
    const key = Buffer.from('000000000602', 'hex');
    const encoders = await planEncoders({}, 'orders', registry, { recent: fromHex(order), key });
    const { messages } = await readInput(`{"key":${line},"value":null}`, { encoders });
    assert.deepEqual(Buffer.from(messages[0]?.key ?? []), key);
  });

  it('keeps the schema ID of the recent keys, although the subject has a newer version', async () => {
    const registry: RegistryService = {
      ...listedRegistry,
      version: (subject, version) => listedRegistry.version(subject.replace('-key', '-value'), version),
    };
    const key = Buffer.from('000000000602', 'hex');
    const encoders = await planEncoders({}, 'orders', registry, { recent: fromHex(order), key });
    const { messages } = await readInput(`{"key":${line},"value":null}`, { encoders });
    assert.deepEqual(Buffer.from(messages[0]?.key ?? []), key);
  });

  it('rejects a detected XML document, but not a payload that is binary or selected as a whole', async () => {
    const xml = '<?xml version="1.0"?>\n<a>\n</a>\n';
    assert.match(await publish('orders', listedRegistry, { input: xml }), /cannot be encoded/);
    const encoders = await planEncoders({}, 'orders', listedRegistry);
    const binary = Buffer.from(order, 'hex');
    assert.deepEqual((await readInput(binary, { encoders })).messages[0]?.value, binary);
    assert.equal(String((await readInput(xml, { encoders, format: 'whole' })).messages[0]?.value), xml);
  });

  it('names a subject that the registry has found in another context', async () => {
    const registry: RegistryService = {
      ...listedRegistry,
      async version(subject, version) {
        const found = await listedRegistry.version(subject, version);
        return found && { ...found, subject: `:.eu:${subject}` };
      },
    };
    const warnings: string[] = [];
    assert.equal(await publish('orders', registry, { onWarning: (text) => warnings.push(text) }), order);
    assert.match(warnings.join(), /:\.eu:orders-value is from another context/);
  });

  it('is the one that a line states, unless an option selects another', async () => {
    const root = createProject({
      'order.avsc': orderSchema,
      'changed.avsc': orderSchema.replace('"id"', '"id","doc":"x","default":0'),
      '.eddy/schemas.json': '{"topics":[{"topic":"listed","value":"order.avsc"}]}',
    });
    const send = async (topic: string, registry: RegistryService | undefined, file: string, options = {}) => {
      const plan = await planPublishing(await createTarget(topic, registry, { root }), options);
      const schemaField = file && `,"value-schema":"${file}"`;
      const input = `{"value":${line},"value-format":"avro"${schemaField}}`;
      const { messages, error } = await readInput(input, plan);
      return error || Buffer.from(messages[0]?.value ?? []).toString('hex');
    };
    assert.equal(await send('orders', listedRegistry, 'order.avsc'), order);
    assert.equal(await send('orders', listedRegistry, 'changed.avsc'), order);
    assert.match(await send('other', listedRegistry, 'order.avsc'), /eddy schema register other-value order/);
    assert.match(await send('other', undefined, 'order.avsc'), /Add --schema-registry URL/);
    assert.equal(await send('other', undefined, 'order.avsc', { 'no-schema-id': true }), '02');
    assert.equal(await send('listed', listedRegistry, '', { 'no-schema-id': true }), '02');
    assert.match(
      await send('orders', listedRegistry, '', { 'no-schema-id': true }),
      /requires a schema file/,
    );
    const omitted = await send('orders', listedRegistry, 'orders-value', { 'no-schema-id': true });
    assert.match(omitted, /requires a schema file, but this line states a subject.*--value-schema/);
    assert.equal(await send('other', undefined, 'order.avsc', { 'value-format': 'string' }), plain);
  });

  it('names the option that sends text if the registry fails', async () => {
    const encoders = await planEncoders({}, 'orders', failingRegistry, { recent: fromHex(order) });
    assert.throws(
      () => encodeValue(Buffer.from(line), encoders, 1),
      (error: EncodingError) => error.remedies.some(({ value }) => value === 'string'),
    );
  });

  it('suggests no option that would bypass a rule', async () => {
    const registry = withRules({ domainRules: [{ name: 'mask', type: 'ENCRYPT' }] });
    const encoders = await planEncoders({}, 'orders', registry);
    assert.throws(
      () => encodeValue(Buffer.from(line), encoders, 1),
      (error) => error instanceof EncodingError && error.remedies.length === 0,
    );
  });

  it('is not needed for a tombstone or for bytes', async () => {
    const recent = fromHex(order);
    assert.equal(await publish('orders', failingRegistry, { recent, input: '{"key":"a","value":null}' }), '');
    const input = '{"value":{"base64":"AAE="}}';
    assert.equal(await publish('orders', failingRegistry, { recent, input }), '0001');
  });

  it('is rejected if a rule transforms written data', async () => {
    const rule = { name: 'mask', type: 'ENCRYPT', kind: 'TRANSFORM', mode: 'WRITEREAD' };
    for (const ruleSet of [{ domainRules: [rule] }, { encodingRules: [{ ...rule, mode: 'WRITE' }] }]) {
      assert.match(await publish('orders', withRules(ruleSet)), /the rule "mask" \(ENCRYPT\)/);
      const options = { 'value-schema': 'orders-value' };
      await assert.rejects(publish('orders', withRules(ruleSet), { options }), /the rule "mask"/);
    }
    for (const change of [{ disabled: true }, { kind: 'CONDITION' }, { mode: 'READ' }, { mode: 'UPGRADE' }])
      assert.equal(await publish('orders', withRules({ domainRules: [{ ...rule, ...change }] })), order);
  });

  it("does not apply to an export's text, but to the decoded data of another tool", async () => {
    const input = JSON.stringify({ partition: 0, offset: 3, key: null, value: line });
    assert.equal(await publish('orders', listedRegistry, { input }), plain);
    const kcat = { topic: 'a', partition: 0, offset: 3, tstype: 'create', ts: 1, broker: 1, key: null };
    const decoded = JSON.stringify({ ...kcat, payload: { id: 1 }, value_schema_id: 7 });
    assert.equal(await publish('orders', listedRegistry, { input: decoded }), order);
  });
});

describe('a slow registry', () => {
  it('is awaited, although the applications send text', async () => {
    const registry = withRules({ domainRules: [{ name: 'mask', type: 'ENCRYPT' }] });
    // The test is only of use if the response takes real time.
    const version: RegistryService['version'] = (...args) => sleep(600).then(() => registry.version(...args));
    const recent = fromHex(plain, plain, plain, plain, plain);
    assert.match(await publish('orders', { ...registry, version }, { recent }), /the rule "mask"/);
  });
});

describe('a login without the Read permission', () => {
  it('gets a warning that the schema was not checked, with or without a subject', async () => {
    for (const topic of ['orders', 'other']) {
      const warnings: string[] = [];
      const onWarning = (text: string) => warnings.push(text);
      const target = await createTarget(topic, listedRegistry, { recent: fromHex(plain), onWarning });
      target.service.read = () => Promise.reject(brokerError(errorCodes.TOPIC_AUTHORIZATION_FAILED));
      await planPublishing(target, {});
      assert.match(warnings.join(), /recent messages.* could not be read/);
    }
  });

  it('follows the subject, and does not repeat the read', async () => {
    const target = await createTarget('orders', listedRegistry, { recent: fromHex(plain) });
    let readCount = 0;
    target.service.read = () => {
      readCount++;
      return Promise.reject(brokerError(errorCodes.TOPIC_AUTHORIZATION_FAILED));
    };
    const { encoders, sendSettings } = await planPublishing(target, {});
    await sendSettings.choosePartitioner?.('orders', 2);
    const { messages } = await readInput(line, { encoders });
    assert.equal(Buffer.from(messages[0]?.value ?? []).toString('hex'), order);
    assert.equal(readCount, 1);
  });
});
