import assert from 'node:assert/strict';
import { Log } from '../../../../../src/cluster/broker/log/log.ts';
import { defaultLogConfig } from '../../../../../src/cluster/broker/log/logConfig.ts';
import { LogMemory } from '../../../../../src/cluster/broker/log/logMemory.ts';
import { Segment } from '../../../../../src/cluster/broker/log/segment.ts';
import { recoverLog } from '../../../../../src/cluster/broker/storage/logRecovery.ts';
import { PartitionDirectory } from '../../../../../src/cluster/broker/storage/partitionDirectory.ts';
import { allBatches, append, createBatch } from '../log/batches.ts';
import { filesUnder, RecordedStorage } from './recordedStorage.ts';

describe('PartitionDirectory', () => {
  it('writes the indexes of a segment when it is rolled', () => {
    const storage = new RecordedStorage();
    const files = new PartitionDirectory(storage.withPrefix(''), 't-0', undefined, () => {});
    const log = new Log({ configs: { ...defaultLogConfig, segmentBytes: 100 }, files });
    append(log, createBatch('a'), createBatch('b'));
    assert.deepEqual([...filesUnder(storage.files(), 't-0/').keys()].sort(), [
      '00000000000000000000.index',
      '00000000000000000000.log',
      '00000000000000000000.timeindex',
      '00000000000000000001.log',
      'leader-epoch-checkpoint',
    ]);
  });

  it('keeps every retained record after a crash at any point of a segment replacement', () => {
    const storage = new RecordedStorage();
    const files = new PartitionDirectory(storage.withPrefix(''), 't-0', undefined, () => {});
    const log = new Log({ configs: { ...defaultLogConfig, segmentBytes: 100 }, files });
    append(log, ...['a', 'b', 'c', 'd'].map((value) => createBatch(value)));
    const before = storage.length;
    const [, retained, , active] = allBatches(log);
    assert.ok(retained !== undefined && active !== undefined);
    const cleaned = new Segment(0, 0, new LogMemory());
    cleaned.append(retained, 0);
    files.replaced(log.segments.slice(0, 3), cleaned);
    for (let count = before; count <= storage.length; count++) {
      const recovered = recoverLog(
        't-0',
        filesUnder(storage.files(count), 't-0/'),
        new RecordedStorage().withPrefix(''),
        { isCompacted: true },
      );
      const batches = recovered.segments.flatMap((segment) => segment.batch(segment.first()));
      assert.ok(batches.some((batch) => batch.equals(retained)));
      assert.ok(batches.some((batch) => batch.equals(active)));
      assert.equal(recovered.logEndOffset, 4);
    }
    const names = [...filesUnder(storage.files(), 't-0/').keys()].filter((name) => name.endsWith('.log'));
    assert.deepEqual(names.sort(), ['00000000000000000000.log', '00000000000000000003.log']);
  });

  it('never reports a record that compaction removed as lost', () => {
    const storage = new RecordedStorage();
    const files = new PartitionDirectory(storage.withPrefix(''), 't-0', undefined, () => {});
    const log = new Log({ configs: { ...defaultLogConfig, segmentBytes: 150 }, files });
    append(log, createBatch('a'), createBatch('b'), createBatch('c'));
    assert.equal(log.segments.length, 2);
    const [retained = Buffer.alloc(0)] = allBatches(log);
    const before = storage.length;
    const cleaned = new Segment(0, 0, new LogMemory());
    cleaned.append(retained, 0);
    files.replaced(log.segments.slice(0, 1), cleaned);
    for (let count = before; count <= storage.length; count++) {
      const remaining = filesUnder(storage.files(count), 't-0/');
      const { repairs } = recoverLog('t-0', remaining, new RecordedStorage().withPrefix(''), {
        isCompacted: true,
      });
      assert.deepEqual(repairs, { repairedCount: 0, lostRanges: [] });
    }
  });
});
