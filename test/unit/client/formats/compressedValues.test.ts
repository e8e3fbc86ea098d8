/** Tests the compressions that only the dashboard detects. */
import assert from 'node:assert/strict';
import { deflateSync, zstdCompressSync } from 'node:zlib';
import { englishLocalizer } from '../../../../src/base/localizer.ts';
import { createTopicDecoder } from '../../../../src/client/formats/createTopicDecoder.ts';
import type { DetectionOptions } from '../../../../src/client/formats/fieldFormat.ts';
import { readTopicChoices } from '../../../../src/client/schemas/topicChoices.ts';
import { compressLz4 } from '../../../../src/formats/compression/lz4.ts';
import { compressSnappy } from '../../../../src/formats/compression/snappy.ts';
import { findUnsearchedPart } from '../../../../src/formats/messages/filter/findUnsearchedPart.ts';
import { unpackableCompressions } from '../../../../src/formats/messages/formats/detectCompression.ts';
import type { StoredRecord } from '../../../../src/formats/messages/message.ts';
import { toProducerText } from '../../../../src/formats/messages/producerForm.ts';
import { writeRecords } from '../../../../src/views/dashboard/messages/exportRecords.ts';
import { record } from '../../views/dashboard/messages/recordFixtures.ts';

async function decode(
  stored: StoredRecord,
  detection: DetectionOptions = { compressions: unpackableCompressions },
  others: readonly StoredRecord[] = [],
): Promise<StoredRecord> {
  const teamChoices = await readTopicChoices([]);
  const options = {
    registry: undefined,
    teamChoices,
    l10n: englishLocalizer,
    detects: true,
    skipsLarge: true,
  };
  const [decoded] = await createTopicDecoder('orders', { ...options, ...detection }).decode([
    stored,
    ...others,
  ]);
  assert.ok(decoded);
  return decoded;
}

async function listOutputs(stored: StoredRecord): Promise<readonly unknown[]> {
  const outputs: unknown[] = [toProducerText(stored)];
  for (const format of ['json', 'jsonl', 'csv'] as const)
    await writeRecords([stored], format, { write: async (text) => void outputs.push(text) }, () => undefined);
  return outputs;
}

describe('compressed values in the dashboard', () => {
  const json = '{"status":"PAID"}';
  const codecs = { zlib: deflateSync, zstd: zstdCompressSync, lz4: compressLz4, snappy: compressSnappy };
  for (const [format, compress] of Object.entries(codecs)) {
    it(`are unpacked from ${format}, except for scripts, exports and resending`, async () => {
      const stored = record(0, { value: compress(Buffer.from(json)) });
      const shown = await decode(stored);
      assert.deepEqual(shown.decoded?.value, { json, format, isDetected: true });
      assert.deepEqual(await listOutputs(shown), await listOutputs(stored));
      assert.equal((await decode(stored, {})).decoded, undefined);
    });
  }

  it('are reported as not searched if they are too large or truncated, and exported unchanged', async () => {
    for (const [value, reason] of [
      [deflateSync(Buffer.alloc(16 * 2 ** 20 + 1)), /zlib data unpacks to more than 16 MiB/],
      [deflateSync('a'.repeat(100_000)), /Too large to decode in a list/],
      [deflateSync(json).subarray(0, -5), /compressed with zlib/],
    ] as const) {
      const shown = await decode(record(0, { value }));
      assert.match(findUnsearchedPart(shown, ['value'])?.reason ?? '', reason);
      assert.deepEqual(await listOutputs(shown), await listOutputs(record(0, { value })));
    }
  });

  it('do not include a windowed key that starts like zlib', async () => {
    const withKey = (start: string) =>
      record(0, { key: Buffer.from(`${start}1c0e8a4b4c1d9e2f3a6b7c8d9e0f000001941f297c00`, 'hex') });
    const others = ['119c', '229c', '339c', '449c', '559c'].map(withKey);
    const { decoded } = await decode(withKey('789c'), undefined, others);
    assert.match(decoded?.key?.json ?? '', /789c1c0e-8a4b/);
  });

  it('do not include a hash that starts like zlib', async () => {
    const key = Buffer.from(`789c${'ff'.repeat(30)}`, 'hex');
    assert.equal((await decode(record(0, { key }))).decoded, undefined);
  });
});
