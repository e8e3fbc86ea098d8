import assert from 'node:assert/strict';
import { UsageError } from '../../../../../src/base/errors.ts';
import { RegistryError, type RegistryService } from '../../../../../src/client/schemas/registryService.ts';
import { useTemporaryProjects } from '../../../services/project/compose/temporaryProject.ts';
import { listedRegistry, orderSchema } from '../../schemas/listedRegistry.ts';
import { readInput } from '../input/readInput.ts';
import { planEncoders } from './planTopic.ts';

const valueOptions = { 'no-schema-id': false, 'value-schema': 'orders-value' };
const keyAndValueOptions = { ...valueOptions, 'key-schema': 'orders-key' };

async function read(options: Parameters<typeof planEncoders>[0], ...lines: readonly string[]) {
  const encoders = await planEncoders(options, 'orders', listedRegistry);
  return await readInput(`${lines.join('\n')}\n`, { encoders });
}

const hex = (bytes: Uint8Array | null | undefined) => bytes && Buffer.from(bytes).toString('hex');

describe('eddy publish with a schema', () => {
  it('encodes 64-bit integers exactly and stops at the first line that does not match', async () => {
    const { messages, error } = await read(
      valueOptions,
      '{"id":9223372036854775807}',
      '',
      '{"id":true}',
      '{"id":1}',
    );
    assert.deepEqual(
      messages.map(({ value }) => hex(value)),
      ['0000000007feffffffffffffffff01'],
    );
    assert.match(error, /^3 The value cannot be encoded. Character 7: /);
  });

  it('accepts JSON, JSON in a string, and null in the output of eddy read', async () => {
    const { messages } = await read(
      keyAndValueOptions,
      '{"key":"a","value":{"id":1}}',
      '{"value":"{\\"id\\":2}"}',
      '{"key":"[","value":null}',
    );
    assert.deepEqual(
      messages.map(({ key, value }) => [hex(key), hex(value)]),
      [
        ['00000000080261', '000000000702'],
        [undefined, '000000000704'],
        ['0000000008025b', null],
      ],
    );
  });

  it('drops the original bytes and their schema ID header', async () => {
    const headers = [
      ['__value_schema_id', { base64: 'AAAAAAE=' }],
      ['source', 'web'],
    ];
    const [message] = (
      await read(valueOptions, JSON.stringify({ value: { id: 1 }, exactValue: 'old', headers }))
    ).messages;
    assert.equal(hex(message?.value), '000000000702');
    assert.deepEqual(
      message?.headers?.map(({ key }) => key),
      ['source'],
    );
  });

  it('rejects a line whose value eddy read could not decode', async () => {
    const loadSource = async () => ({ kind: 'JSON', text: '{}', references: [] }) as const;
    const encoders = await planEncoders(valueOptions, 'orders', { ...listedRegistry, loadSource });
    const lines = [
      '{"value":{"base64":"AA=="},"exactValue":"old"}',
      '{"value":"[1]","exactValue":"old"}',
      '{"value":{"base64":"AA=="}}',
    ];
    const { messages, error } = await readInput(lines.join('\n'), { encoders });
    assert.deepEqual(
      messages.map(({ value }) => Buffer.from(value ?? []).toString('utf8', 5)),
      ['{"base64":"AA=="}', '"[1]"'],
    );
    assert.match(error, /undecoded bytes/);
  });

  it('suggests --format text for a value that looks like the output of eddy read', async () => {
    assert.match((await read(valueOptions, '{"value":21.5}')).error, /--format text/);
    assert.doesNotMatch(
      (await read(valueOptions, '{"partition":0,"offset":1,"value":21.5}')).error,
      /--format/,
    );
  });

  it('rejects schema options that cannot be applied', async () => {
    await assert.rejects(planEncoders(valueOptions, 'orders', undefined), /requires a schema registry/);
    await assert.rejects(read({ ...valueOptions, 'no-schema-id': true }), /A schema file is required/);
    assert.match((await read(keyAndValueOptions, '{"id":1}')).error, /but there is no key/);
  });
});

describe('eddy publish with a format', () => {
  const formats = (key: string | undefined, value?: string) => ({
    'no-schema-id': false,
    'key-format': key,
    'value-format': value,
  });
  const readHex = async (...args: Parameters<typeof read>) =>
    (await read(...args)).messages.map(({ key, value }) => `${hex(key)} ${hex(value)}`);

  it('encodes numbers, text and JSON', async () => {
    const lines = ['{"key":9007199254740993,"value":{"a":1}}', '{"key":"-1","value":null}'];
    assert.deepEqual(await readHex(formats('long', 'msgpack'), ...lines), [
      '0020000000000001 81a16101',
      'ffffffffffffffff null',
    ]);
    assert.deepEqual(await readHex(formats(undefined, 'string(hex)'), 'ca fe'), ['undefined cafe']);
    assert.deepEqual(await readHex(formats(undefined, 'avro'), '{"id":1}'), ['undefined 000000000702']);
  });

  it('keeps exported bytes unless the decoded value or the format differs', async () => {
    const line = (value: number) =>
      `{"key":{"base64":"AAE="},"value":${value},"exactValue":{"base64":"zQAB"}}`;
    assert.deepEqual(await readHex(formats('short', 'msgpack'), line(1), line(2)), [
      '0001 cd0001',
      '0001 02',
    ]);
    assert.deepEqual(await readHex(formats(undefined, 'short'), line(1)), ['0001 0001']);
  });

  it('reads a string as JSON only if it contains an object or an array', async () => {
    const lines = ['{"value":"1"}', '{"value":"[1]"}', '{"value":"["}'];
    assert.deepEqual(await readHex(formats(undefined, 'msgpack'), ...lines), [
      'undefined a131',
      'undefined 9101',
      'undefined a15b',
    ]);
  });

  it('encodes the text of an export, and names the option that requires keys', async () => {
    assert.deepEqual(await readHex(formats('short'), '{"offset":0,"key":"7","value":null}'), ['0007 null']);
    assert.match((await read(formats('short'), 'text')).error, /^1 .* there is no key\. Send lines such as/);
  });

  it('rejects text that is not entirely a number', async () => {
    for (const [format, text] of [
      ['long', '1.5'],
      ['integer', '12abc'],
      ['double', '1,5'],
      ['short', '70000'],
    ] as const)
      assert.match((await read(formats(undefined, format), text)).error, /^1 The value cannot be encoded/);
  });

  it('rejects an unknown format, and a format that contradicts the schema', async () => {
    await assert.rejects(read(formats('auto')), /--key-format: Unknown format "auto"/);
    await assert.rejects(
      read({ ...valueOptions, 'value-format': 'long' }),
      /use avro, protobuf or json-schema/,
    );
    await assert.rejects(read({ ...valueOptions, 'value-format': 'protobuf' }), /The schema is avro/);
  });
});

describe('eddy publish in a project', () => {
  const createProject = useTemporaryProjects();
  const files = {
    'order.avsc': orderSchema,
    'changed.avsc': orderSchema.replace('Order', 'Changed'),
    '.eddy/schemas.json':
      '{"topics":[{"topic":"counts","key":{"format":"short"}},{"topic":"packed","value":"msgpack"}]}',
  };

  const onWarning = () => {};

  /** Returns the bytes of one value. */
  async function encode(
    topic: string,
    options: Partial<Parameters<typeof planEncoders>[0]>,
    registry?: RegistryService,
  ) {
    const encoders = await planEncoders({ 'no-schema-id': false, ...options }, topic, registry, {
      root: createProject(files),
      onWarning,
    });
    return hex((await readInput('{"id":1}', { encoders })).messages[0]?.value);
  }

  it("uses the topic's format by default", async () => {
    const encoders = await planEncoders({ 'no-schema-id': false }, 'counts', undefined, {
      root: createProject(files),
      onWarning,
    });
    assert.deepEqual([...encoders], [['key', { format: { name: 'short' }, isExplicit: false }]]);
  });

  it("encodes a whole input in the topic's format only if it is JSON", async () => {
    const encoders = await planEncoders({}, 'packed', undefined, { root: createProject(files) });
    const readWhole = async (text: string) =>
      hex((await readInput(text, { encoders, format: 'whole' })).messages[0]?.value);
    assert.equal(await readWhole('{"id":1}'), '81a2696401');
    assert.equal(await readWhole('<a>'), '3c613e');
  });

  it('writes the ID of a schema file, unless there is no registry or --no-schema-id is set', async () => {
    const options = { 'value-schema': 'order.avsc' };
    assert.equal(await encode('orders', options, listedRegistry), '000000000702');
    assert.equal(await encode('orders', options), '02');
    assert.equal(await encode('orders', { ...options, 'no-schema-id': true }, listedRegistry), '02');
    await assert.rejects(encode('other', options, listedRegistry), /Register it first\. .*--no-schema-id\.$/);
  });

  describe('with a schema file and no registry', () => {
    const framed = Buffer.from('000000000702', 'hex');

    async function encodeAfter(recent: readonly Buffer[], omitsId = false, schema = orderSchema) {
      const options = { 'value-schema': 'order.avsc', 'no-schema-id': omitsId };
      const root = createProject({ 'order.avsc': schema });
      const encoders = await planEncoders(options, 'orders', undefined, { root, recent });
      return hex((await readInput('{"id":1}', { encoders })).messages[0]?.value);
    }

    it('needs --no-schema-id if most recent messages have a schema ID', async () => {
      await assert.rejects(encodeAfter([framed]), /have schema IDs.*--schema-registry.*--no-schema-id/);
      assert.equal(await encodeAfter([framed], true), '02');
      assert.equal(await encodeAfter([framed, Buffer.from([2])]), '02');
    });

    it('rejects new data for the file of an entry, unless its frame is none', async () => {
      const readWith = async (value: object) => {
        const entries = JSON.stringify({ topics: [{ topic: 'orders', value }] });
        const root = createProject({ 'order.avsc': orderSchema, '.eddy/schemas.json': entries });
        const encoders = await planEncoders({}, 'orders', undefined, { root, recent: [framed] });
        return await readInput('{"id":1}', { encoders });
      };
      assert.match((await readWith({ file: 'order.avsc' })).error, /no schema registry is selected/);
      assert.equal(hex((await readWith({ file: 'order.avsc', frame: 'none' })).messages[0]?.value), '02');
    });

    it('does not take Avro data that starts with null for a schema ID', async () => {
      const note = '{"name":"note","type":["null","string"],"default":null}';
      const schema = `{"type":"record","name":"Order","fields":[${note},{"name":"id","type":"long"}]}`;
      assert.equal(await encodeAfter([Buffer.from('008080808002', 'hex')], false, schema), '0002');
    });
  });

  it('rejects a schema file that its subject lacks, or that does not exist', async () => {
    const encodeWith = (topic: string, schema: string) =>
      encode(topic, { 'value-schema': schema }, listedRegistry);
    assert.equal(await encodeWith('orders', 'orders-value'), '000000000702');
    await assert.rejects(encodeWith('orders', 'changed.avsc'), /not registered/);
    await assert.rejects(encodeWith('other', 'missing.avsc'), {
      message: /^(?!.*--no-schema-id).*missing\.avsc/,
    });
  });

  it('selects a Protobuf message, and rejects options that lack their schema', async () => {
    const options = { 'value-message': 'Refund' };
    assert.equal(
      await encode('orders', { ...options, 'value-schema': 'shop' }, listedRegistry),
      '000000000902021001',
    );
    await assert.rejects(
      encode('orders', { ...options, 'value-format': 'long' }),
      /A message name requires a schema/,
    );
    await assert.rejects(
      encode('orders', { 'value-format': 'avro', 'no-schema-id': true }),
      /A schema file is required/,
    );
  });

  it('names the message option in an error, if no option selects a schema', async () => {
    const options = { 'value-message': 'Refund' };
    await assert.rejects(encode('other', options, listedRegistry), { message: /^--value-message: / });
    for (const selected of [{ 'value-schema': 'missing' }, { 'value-format': 'protobuf(missing.proto)' }])
      await assert.rejects(encode('other', { ...options, ...selected }, listedRegistry), {
        message: /^--value-schema: /,
      });
  });

  it('does not report a failure of the registry as a usage error', async () => {
    const version = () => Promise.reject(new RegistryError('rejected', 'No access.'));
    await assert.rejects(encode('orders', valueOptions, { ...listedRegistry, version }), RegistryError);
    await assert.rejects(encode('orders', { 'value-schema': 'missing' }, listedRegistry), UsageError);
  });
});
