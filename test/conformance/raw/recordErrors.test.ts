/** A Produce response names the invalid records of a batch, so that a producer fails only those (KIP-467). */
import assert from 'node:assert/strict';
import { errorByCode } from '../../../src/formats/protocol/errors.ts';
import { encodeBatch, type NewRecord } from '../../../src/formats/protocol/records.ts';
import { cleanUp } from '../support.ts';
import { connectLeader, createRawTopic, produce } from './topics.ts';

const hourMs = 3_600_000;

describe('record errors of Produce', () => {
  const clean = cleanUp();
  const valid = (): NewRecord => ({ key: Buffer.from('k'), value: Buffer.from('v'), timestamp: Date.now() });
  const withoutKey = (): NewRecord => ({ ...valid(), key: null });
  const shiftedBy = (ms: number): NewRecord => ({ ...valid(), timestamp: Date.now() + ms });

  it('name a record without a key on a compacted topic', async () => {
    const result = await produceInvalid({ 'cleanup.policy': 'compact' }, [valid(), withoutKey(), valid()]);
    assert.deepEqual(result, ['INVALID_RECORD', 1]);
  });

  it('name a record that is too old, in the middle of its batch', async () => {
    const configs = { 'message.timestamp.before.max.ms': String(hourMs) };
    const result = await produceInvalid(configs, [valid(), shiftedBy(-2 * hourMs), valid()]);
    assert.deepEqual(result, ['INVALID_TIMESTAMP', 1]);
  });

  it('name the records that are too far in the future', async () => {
    const result = await produceInvalid({}, [valid(), shiftedBy(2 * hourMs), shiftedBy(3 * hourMs)]);
    assert.deepEqual(result, ['INVALID_TIMESTAMP', 1, 2]);
  });

  it('name both kinds, and report the timestamp as the error', async () => {
    const configs = { 'cleanup.policy': 'compact', 'message.timestamp.before.max.ms': String(hourMs) };
    const result = await produceInvalid(configs, [withoutKey(), valid(), shiftedBy(-2 * hourMs)]);
    assert.deepEqual(result, ['INVALID_TIMESTAMP', 0, 2]);
  });

  /** Returns the error and the indexes of the invalid records. */
  async function produceInvalid(configs: Readonly<Record<string, string>>, records: readonly NewRecord[]) {
    const topic = await createRawTopic(clean, 1, configs);
    const leader = await connectLeader(clean, topic);
    const { errorCode, recordErrors } = await produce(leader, topic, encodeBatch({ records }));
    return [errorByCode(errorCode).name, ...recordErrors.map(({ batchIndex }) => batchIndex)];
  }
});
