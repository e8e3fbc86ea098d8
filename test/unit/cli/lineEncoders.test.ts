import assert from 'node:assert/strict';
import { loadLineEncoders } from '../../../src/cli/lineEncoders.ts';
import { LineReader, type ParsedLines } from '../../../src/cli/lineReader.ts';
import { listedRegistry } from '../client/schemas/listedRegistry.ts';

const valueOptions = { 'no-schema-id': false, 'value-schema': 'orders-value' };
const keyAndValueOptions = { ...valueOptions, 'key-schema': 'orders-key' };

async function read(options: typeof valueOptions, ...lines: readonly string[]): Promise<ParsedLines> {
  const encoders = await loadLineEncoders(options, 'orders', listedRegistry);
  return new LineReader(undefined, encoders).read(Buffer.from(`${lines.join('\n')}\n`));
}

const hex = (bytes: Uint8Array | null | undefined) => bytes && Buffer.from(bytes).toString('hex');

describe('eddy publish with a schema', () => {
  it('encodes 64-bit integers exactly and stops at the first line that does not match', async () => {
    const { messages, lineError } = await read(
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
    assert.match(`${lineError?.line} ${lineError?.reason}`, /^3 Character 7: /);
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
    const encoders = await loadLineEncoders(valueOptions, 'orders', { ...listedRegistry, loadSource });
    const lines = [
      '{"value":{"base64":"AA=="},"exactValue":"old"}',
      '{"value":"[1]","exactValue":"old"}',
      '{"value":{"base64":"AA=="}}',
    ];
    const { messages, lineError } = new LineReader(undefined, encoders).read(
      Buffer.from(`${lines.join('\n')}\n`),
    );
    assert.deepEqual(
      messages.map(({ value }) => Buffer.from(value ?? []).toString('utf8', 5)),
      ['{"base64":"AA=="}', '"[1]"'],
    );
    assert.match(lineError?.reason ?? '', /undecoded bytes/);
  });

  it('suggests --format text for a value that looks like the output of eddy read', async () => {
    assert.match(
      (await read(valueOptions, '{"timestamp":1,"value":21.5}')).lineError?.reason ?? '',
      /--format text/,
    );
    assert.doesNotMatch(
      (await read(valueOptions, '{"offset":1,"value":21.5}')).lineError?.reason ?? '',
      /--format/,
    );
  });

  it('rejects schema options that cannot be applied', async () => {
    await assert.rejects(loadLineEncoders(valueOptions, 'orders', undefined), /requires --schema-registry/);
    await assert.rejects(read({ ...valueOptions, 'no-schema-id': true }), /requires a schema file/);
    assert.match(
      (await read(keyAndValueOptions, '{"id":1}')).lineError?.reason ?? '',
      /requires lines with a key/,
    );
  });
});
