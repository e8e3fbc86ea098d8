/** Tests expectations on keys and values that the application has compressed. */
// @slow

import assert from 'node:assert/strict';
import { constants, deflateSync, gzipSync, zstdCompressSync } from 'node:zlib';
import { englishLocalizer as l10n } from '../../../../src/base/localizer.ts';
import type { ReadHandlers } from '../../../../src/client/clusterService.ts';
import { noChoices } from '../../../../src/client/schemas/topicChoices.ts';
import { compressLz4 } from '../../../../src/formats/compression/lz4.ts';
import { compressSnappy } from '../../../../src/formats/compression/snappy.ts';
import { parseKafkaFile } from '../../../../src/formats/kafkaFile/parse.ts';
import type { ActionResult } from '../../../../src/services/run/outcome.ts';
import type { RunContext } from '../../../../src/services/run/runContext.ts';
import { runFile } from '../../../../src/services/run/runFile.ts';
import { createRunVariables } from '../../../../src/services/run/variables.ts';
import { record } from '../../views/dashboard/messages/recordFixtures.ts';

const lost = Buffer.from('{"parcel":31,"state":"lost"}');
const isLost = 'has(value.state) && value.state == "lost"';
const zip = Buffer.concat([Buffer.from('504b0304', 'hex'), Buffer.alloc(30)]);
const warning = 'Warning: Compressed messages that could not be evaluated, and were not counted: 1.';

async function check(
  condition: string,
  count: number | undefined,
  values: readonly Buffer[],
  { key = Buffer.from('a'), property = '' }: { readonly key?: Buffer; readonly property?: string } = {},
): Promise<ActionResult> {
  const partition = { topic: 'parcels', partition: 0 };
  const deliver = async ({ onRecords, onEnd }: ReadHandlers): Promise<void> => {
    await new Promise(setImmediate);
    await onRecords(values.map((value, offset) => ({ ...record(offset, { key, value }), ...partition })));
    onEnd?.(partition);
  };
  // The first request finds the start of the run, and the messages arrive after it.
  const startOffsets = [0];
  const service = {
    profile: { id: 'x', name: 'x', bootstrapServers: [] },
    metadata: async () => ({ topics: [{ name: 'parcels', partitions: [partition] }] }),
    admin: {
      offsetsForTimes: async () => ({
        items: [{ ...partition, offset: startOffsets.pop() ?? values.length }],
        failures: [],
      }),
    },
    read: async (_: unknown, handlers: ReadHandlers) => ({ done: deliver(handlers), close: async () => {} }),
  };
  const { signal } = new AbortController();
  const context = { service, signal, l10n, choices: noChoices, variables: createRunVariables() };
  const countLine = count === undefined ? '' : `-- @expect-count: ${count}\n`;
  const expectation = `-- @expect: ${condition}\n${countLine}-- @within: 1ms`;
  const file = parseKafkaFile(`CONSUMER\ntopic: parcels\n${expectation}\n${property}\n`);
  const [result] = await runFile(file, context as unknown as RunContext);
  assert.ok(result);
  return result;
}

async function summarize(...args: Parameters<typeof check>): Promise<readonly string[]> {
  const { state, warnings = [] } = await check(...args);
  return [state, ...warnings];
}

describe('an expectation among compressed messages', () => {
  const padded = Buffer.concat([lost, Buffer.alloc(400_000, ' ')]);
  const streamParameters = { [constants.ZSTD_c_checksumFlag]: 1, [constants.ZSTD_c_contentSizeFlag]: 0 };
  for (const [name, value] of Object.entries({
    gzip: gzipSync(lost),
    zlib: deflateSync(lost),
    zstd: zstdCompressSync(lost),
    'zstd with several blocks': zstdCompressSync(padded),
    'zstd with a checksum and no size': zstdCompressSync(lost, { params: streamParameters }),
    lz4: compressLz4(lost),
    snappy: compressSnappy(lost),
  })) {
    it(`evaluates the content of ${name}`, async () => {
      assert.deepEqual(await summarize('value.parcel > 40', 0, [value]), ['passed']);
      assert.deepEqual(await summarize(isLost, 2, [lost, value]), ['passed']);
      assert.match((await check(isLost, 0, [value])).text, /none was expected.*"parcel":31/s);
      assert.match((await check(isLost, 1, [lost, value])).text, /^More messages arrived/);
    });
  }

  for (const [name, createValue] of Object.entries({
    ZIP: () => zip,
    'truncated gzip': () => gzipSync(lost).subarray(0, -12),
    'truncated zstd': () => zstdCompressSync(lost).subarray(0, -4),
    'two zstd frames': () => Buffer.concat([zstdCompressSync(' '), zstdCompressSync(lost)]),
    'two zlib streams': () => Buffer.concat([deflateSync(' '), deflateSync(lost)]),
    'data that only starts like zlib': () => Buffer.concat([Buffer.from('789c', 'hex'), zip]),
    'too large content': () => deflateSync(Buffer.alloc(16 * 2 ** 20 + 1, 'a')),
  })) {
    it(`passes a count with a warning for ${name}, but fails if no match is expected`, async () => {
      const values = [lost, createValue()];
      assert.deepEqual(await summarize(isLost, 1, values), ['passed', warning]);
      const { state, text } = await check('has(value.refund)', 0, values);
      assert.equal(state, 'failed');
      assert.match(text, /^The count is unknown.*value is compressed with/s);
    });
  }

  it('needs no content for conditions that do not depend on it', async () => {
    for (const condition of ['value == null', '!(null != value)', 'key == "b" && value == "c"'])
      assert.deepEqual(await summarize(condition, 0, [zip]), ['passed'], condition);
  });

  it('still fails a count that is wrong, or unknown for another reason', async () => {
    assert.deepEqual(await summarize(isLost, 2, [lost, zip]), ['failed', warning]);
    assert.deepEqual(await summarize(isLost, 1, [zip, lost, lost]), ['failed']);
    assert.equal((await check('value.parcel > 1', 1, [lost, zip, Buffer.from('note')])).state, 'failed');
    assert.equal((await check(`${isLost} && 1 / offset == 1`, 1, [zip, lost])).state, 'failed');
  });

  it('passes a count with a warning if the condition does not apply to the content', async () => {
    const values = [lost, gzipSync('a note')];
    assert.deepEqual(await summarize('value.parcel > 1', 1, values), ['passed', warning]);
  });

  it('applies a text function to the text of JSON content', async () => {
    assert.deepEqual(await summarize('value.contains("lost")', 1, [compressLz4(lost)]), ['passed']);
    assert.deepEqual(await summarize('value.contains("found")', 0, [gzipSync(lost)]), ['passed']);
    assert.equal(
      (await check('has(value.state) ? value.weight > 1 : false', 0, [gzipSync(lost)])).state,
      'failed',
    );
    assert.equal((await check('!value.contains("lost")', 1, [gzipSync(lost)])).state, 'failed');
  });

  it('does not read uncompressed JSON or decoded content as text', async () => {
    const condition = 'value.contains("7")';
    const options = { property: 'value-format: msgpack' };
    assert.equal((await check(condition, 0, [lost])).state, 'failed');
    assert.equal((await check(condition, 0, [gzipSync(Buffer.of(7))], options)).state, 'failed');
  });

  it('cannot rule out a field of binary content that has no format', async () => {
    for (const hex of ['81a57374617465a46c6f7374', '0a046c6f7374']) {
      const value = gzipSync(Buffer.from(hex, 'hex'));
      assert.match((await check(isLost, 0, [value])).text, /^The count is unknown.*binary/s);
      assert.equal((await check(isLost, 1, [lost, value])).state, 'passed');
      assert.equal((await check('value == ""', 0, [value])).state, 'failed');
      assert.equal(
        (await check('value == ""', 0, [value], { property: 'value-format: string' })).state,
        'passed',
      );
    }
    assert.equal((await check(isLost, 0, [gzipSync('a note')])).state, 'passed');
  });

  it("unpacks a key, and decodes the content with the block's format", async () => {
    const options = { key: gzipSync('depot-4'), property: 'value-format: msgpack' };
    const values = [gzipSync(Buffer.from('81a16101', 'hex'))];
    assert.deepEqual(await summarize('key == "depot-4" && value.a == 1', 1, values, options), ['passed']);
    assert.deepEqual(await summarize('value.a == 2', 0, values, options), ['passed']);
  });

  it('finds the signature of gzip in the stored bytes', async () => {
    const values = [gzipSync(lost)];
    const condition = 'value.startsWith("\\u001f")';
    assert.deepEqual(await summarize(condition, undefined, values), ['passed']);
    assert.deepEqual(await summarize(`key != "b" && ${condition}`, 1, values), ['passed']);
    assert.equal((await check(condition, 0, values)).state, 'failed');
    assert.equal((await check(`!${condition}`, 1, values)).state, 'failed');
  });

  it('fails with advice if only the stored bytes match', async () => {
    for (const [condition, content] of [
      ['size(value) > 0', '[]'],
      ['size(value) < 100', JSON.stringify(Array(200).fill(1))],
      ['value != ""', ''],
      ['type(value) == string', '{}'],
      ['size(key) == 0 || !value.contains("lost")', 'lost'],
    ] as const) {
      for (const count of [undefined, 1]) {
        const summary = await summarize(condition, count, [gzipSync(content)]);
        assert.match(summary.join(), /^failed,.*only before unpacking: 1\./, condition);
      }
    }
  });

  it('ignores the stored bytes if the content meets the count', async () => {
    const values = [gzipSync('[1]'), gzipSync('[1,2,3]')];
    assert.deepEqual(await summarize('size(value) > 2', 1, values), ['passed']);
  });

  it('fails without advice if the stored bytes meet only some conditions', async () => {
    assert.deepEqual(await summarize('key == "b" && size(value) > 0', 1, [gzipSync('[]')]), ['failed']);
  });

  it('passes with advice if no match is expected, but the stored bytes match', async () => {
    for (const condition of ['size(value) > 10', 'key.id == 1 && value.size() > 10']) {
      const summary = await summarize(condition, 0, [gzipSync(lost)], { key: Buffer.from('{"id":1}') });
      assert.match(summary.join(), /^passed,.*only before unpacking: 1\./, condition);
    }
    assert.deepEqual(await summarize('size(value) > 1000', 0, [gzipSync(lost)]), ['passed']);
  });

  it('gives no advice if the stored bytes match only because they hide the content', async () => {
    for (const condition of [
      '!has(value.state)',
      'value.state != "lost"',
      '!value.contains("lost")',
      'size(value) > 0 && !has(value.state)',
      'value.?state.orValue("") == ""',
    ])
      assert.deepEqual(await summarize(condition, 0, [gzipSync(lost)]), ['passed'], condition);
  });

  it('does not pass because compression hides the content', async () => {
    for (const condition of [
      '!has(value.state)',
      'has(value.state) == false',
      'value.?state.orValue("") == ""',
    ])
      assert.equal((await check(condition, undefined, [gzipSync(lost)])).state, 'failed', condition);
    for (const condition of ['value != "lost"', 'value.contains("lost") == false'])
      assert.equal((await check(condition, undefined, [gzipSync('lost')])).state, 'failed', condition);
  });

  it('compares the stored bytes if the block reads them as hex', async () => {
    const options = { key: gzipSync('depot-4'), property: 'value-format: string(hex)' };
    const condition = 'key == "depot-4" && value.startsWith("1f8b")';
    assert.deepEqual(await summarize(condition, 1, [gzipSync(lost)], options), ['passed']);
  });
});
