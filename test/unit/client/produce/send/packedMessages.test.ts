/** Tests that packed messages yield the same batches and partitions as the messages themselves. */
import assert from 'node:assert/strict';
import * as fc from 'fast-check';
import { PackedMessages } from '../../../../../src/client/produce/send/packedMessages.ts';
import { hashKey } from '../../../../../src/client/produce/send/partitioner.ts';
import { encodeBatch } from '../../../../../src/formats/protocol/records.ts';

const nowMs = 1_790_000_000_000;
const bytes = fc.uint8Array({ maxLength: 200, size: 'max' });
const optional = <Value>(value: fc.Arbitrary<Value>) => fc.option(value, { nil: undefined });
const message = fc.record({
  partition: optional(fc.nat(5)),
  key: optional(bytes),
  value: fc.option(bytes),
  headers: optional(fc.array(fc.record({ key: fc.string({ unit: 'binary' }), value: fc.option(bytes) }))),
  timestamp: optional(fc.oneof(fc.constantFrom(-1, 0, 1.5), fc.integer({ min: 0, max: 2 * nowMs }))),
  isSelected: fc.boolean(),
});

describe('PackedMessages', () => {
  it('encodes any selection of its messages like encodeBatch', async () => {
    const property = fc.property(fc.array(message, { minLength: 1 }), (messages) => {
      const packed = new PackedMessages();
      for (const added of messages) packed.add(added, added.partition);
      assert.deepEqual(
        messages.map((_, index) => [packed.partitionAt(index), packed.keyHashAt(index)]),
        messages.map(({ partition, key }) => [partition, key && hashKey(key)]),
      );
      const selected = [...messages.entries()].filter(([, { isSelected }]) => isSelected);
      fc.pre(selected.length > 0);
      const records = selected.map(([, { key = null, value, headers, timestamp = nowMs }]) => {
        return { key, value, headers, timestamp: Math.trunc(timestamp) };
      });
      const indexes = selected.map(([index]) => index);
      const producer = { producerId: 7, producerEpoch: 1, baseSequence: 30 };
      assert.deepEqual(packed.encodeBatch(indexes, nowMs, producer), encodeBatch({ records, ...producer }));
    });
    await fc.assert(property);
  });

  it('counts the data and 40 bytes per message as its memory', () => {
    const packed = new PackedMessages();
    for (const size of [10, 20]) packed.add({ value: Buffer.alloc(size) }, undefined);
    assert.equal(packed.sizeBytes, packed.sizeAt(0) + packed.sizeAt(1) + 80);
  });
});
