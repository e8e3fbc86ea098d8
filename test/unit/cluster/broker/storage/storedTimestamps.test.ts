import assert from 'node:assert/strict';
import { Log } from '../../../../../src/cluster/broker/log/log.ts';
import { defaultLogConfig } from '../../../../../src/cluster/broker/log/logConfig.ts';
import { LogCopies } from '../../../../../src/cluster/broker/storage/logCopies.ts';
import { recoverLog } from '../../../../../src/cluster/broker/storage/logRecovery.ts';
import { segmentName } from '../../../../../src/cluster/broker/storage/segmentFiles.ts';
import type { StoredFiles } from '../../../../../src/cluster/broker/storage/storage.ts';
import { codecs } from '../../../../../src/formats/compression/codecs.ts';
import { noTimestamp, writeLeaderEpoch } from '../../../../../src/formats/protocol/recordBatch.ts';
import { type BatchHeader, encodeBatch } from '../../../../../src/formats/protocol/records.ts';
import { withMaxTimestamp } from '../../../formats/protocol/withMaxTimestamp.ts';
import { allBatches, noon } from '../log/batches.ts';
import { RecordedStorage } from './recordedStorage.ts';

describe('stored batches without a maximum timestamp', () => {
  const batches = [batchAt(0), batchAt(1, { codec: 1 }), batchAt(2)];
  const unset = (): Buffer[] => batches.map((batch) => withMaxTimestamp(batch, noTimestamp));

  it('are found by time on every replica that shares the file', () => {
    const files = toFiles(unset());
    for (const log of [recover(files), recover(files)]) {
      assert.deepEqual(allBatches(log), batches);
      assert.equal(log.offsetForTimestamp(noon + 1, 3)?.offset, 1);
    }
  });

  it('expire by the time of their records, not by the time of their file', () => {
    const log = recover(toFiles(unset()));
    log.enforceRetention(noon + 2 + defaultLogConfig.retentionMs, 3);
    assert.equal(log.logStartOffset, 0);
    log.enforceRetention(noon + 3 + defaultLogConfig.retentionMs, 3);
    assert.equal(log.logStartOffset, 3);
  });

  it('are corrected when they replace a damaged batch', () => {
    const damaged = unset().with(1, Buffer.alloc(80));
    assert.deepEqual(allBatches(recover(toFiles(damaged), toFiles(unset()))), batches);
  });

  it('get a damaged epoch repaired from a copy that is already corrected', () => {
    const damaged = unset();
    writeLeaderEpoch(damaged[2] as Buffer, 0, 64);
    assert.deepEqual(allBatches(recover(toFiles(damaged), toFiles(batches))), batches);
  });

  it('are not confused with batches whose timestamp comes from the broker', () => {
    const emptied = withMaxTimestamp(encodeBatch({ records: [], baseOffset: 1, leaderEpoch: 0 }), noon);
    const stored = [batchAt(0, { logAppendTime: noon - 5 }), emptied];
    assert.deepEqual(allBatches(recover(toFiles(stored))), stored);
  });
});

function batchAt(baseOffset: number, header: BatchHeader = {}): Buffer {
  const records = [{ key: null, value: null, timestamp: noon + baseOffset }];
  return encodeBatch({ ...header, baseOffset, leaderEpoch: 0, records, compression: codecs });
}

function toFiles(batches: readonly Buffer[]): StoredFiles {
  return new Map([[`${segmentName(0)}.log`, { bytes: Buffer.concat(batches), modified: 0 }]]);
}

function recover(files: StoredFiles, ...copies: readonly StoredFiles[]): Log {
  const context = { compression: codecs, copies: new LogCopies(copies) };
  const recovered = recoverLog('t-0', files, new RecordedStorage().withPrefix(''), context);
  return new Log({ configs: defaultLogConfig, recovered });
}
