/** Tests searches by time and retention for batches with unusual timestamps. */
import assert from 'node:assert/strict';
import { noTimestamp } from '../../../../../src/formats/protocol/recordBatch.ts';
import { encodeBatch } from '../../../../../src/formats/protocol/records.ts';
import { withMaxTimestamp } from '../../../formats/protocol/withMaxTimestamp.ts';
import { append, createBatch, createLog, noon } from './batches.ts';

describe('the timestamps of an appended batch', () => {
  it('finds a record by time if its producer left the maximum timestamp unset', () => {
    const log = createLog();
    append(log, withMaxTimestamp(createBatch('a'), noTimestamp));
    assert.equal(log.offsetForTimestamp(noon, 1)?.offset, 0);
  });

  it('expires a record with timestamp 0 by that time, not by the time of its append', () => {
    const log = createLog();
    append(log, encodeBatch({ records: [{ key: null, value: null, timestamp: 0 }] }));
    log.enforceRetention(noon, 1);
    assert.equal(log.logStartOffset, 1);
  });
});
