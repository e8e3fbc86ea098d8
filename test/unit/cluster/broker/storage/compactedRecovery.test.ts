import assert from 'node:assert/strict';
import { Log } from '../../../../../src/cluster/broker/log/log.ts';
import { defaultLogConfig } from '../../../../../src/cluster/broker/log/logConfig.ts';
import { LogCopies } from '../../../../../src/cluster/broker/storage/logCopies.ts';
import { recoverLog } from '../../../../../src/cluster/broker/storage/logRecovery.ts';
import { PartitionDirectory } from '../../../../../src/cluster/broker/storage/partitionDirectory.ts';
import type { Storage, StoredFiles } from '../../../../../src/cluster/broker/storage/storage.ts';
import { selectCases } from '../../../../shortRun.ts';
import { allBatches, noon } from '../log/batches.ts';
import { appendKeyed, clean, keyedBatch, readKeyedRecords } from '../log/compactionHelpers.ts';
import { filesUnder, RecordedStorage } from './recordedStorage.ts';

const configs = {
  ...defaultLogConfig,
  cleanupPolicy: ['compact'] as const,
  minCleanableDirtyRatio: 0,
  deleteRetentionMs: 0,
};

/** Creates a log with a partition directory. By default, each batch gets its own segment. */
function createStoredLog(segmentBytes = 1): {
  readonly log: Log;
  readonly files: () => StoredFiles;
  readonly reopen: () => Log;
} {
  const storage = new RecordedStorage();
  const directory = new PartitionDirectory(storage.withPrefix(''), 't-0', undefined, () => {});
  const log = new Log({ configs: { ...configs, segmentBytes }, files: directory });
  const files = (): StoredFiles => filesUnder(storage.files(), 't-0/');
  return { log, files, reopen: () => openLog(files(), new RecordedStorage().withPrefix('')) };
}

/** @param copies The copies of the log on other nodes. */
function openLog(files: StoredFiles, repairs: Storage, copies = new LogCopies()): Log {
  const recovered = recoverLog('t-0', files, repairs, { isCompacted: true, copies });
  return new Log({ configs, recovered, startOffset: recovered.logStartOffset });
}

function offsetRange(log: Log): { readonly start: number; readonly end: number } {
  return { start: log.logStartOffset, end: log.logEndOffset };
}

describe('recovery of a compacted log', () => {
  it('preserves the log start offset, even if the first segment is empty', () => {
    const { log, reopen } = createStoredLog();
    appendKeyed(log, keyedBatch('k:1'), keyedBatch('k:2'), keyedBatch('j:3'), keyedBatch('j:4'));
    clean(log);
    assert.deepEqual(readKeyedRecords(log), ['1 k:2', '2 j:3', '3 j:4']);
    assert.equal(log.segments[0]?.sizeBytes, 0);
    assert.deepEqual(offsetRange(reopen()), offsetRange(log));
    assert.deepEqual(readKeyedRecords(reopen()), readKeyedRecords(log));
    const offsets = (source: Log) =>
      source.segments.map(({ baseOffset, nextOffset }) => [baseOffset, nextOffset]);
    assert.deepEqual(offsets(reopen()), offsets(log));
  });

  it('preserves the log start offset of a replica that never received the compacted first records', () => {
    const leader = createStoredLog().log;
    appendKeyed(leader, keyedBatch('k:1'), keyedBatch('k:2'), keyedBatch('j:3'));
    clean(leader);
    const { log, reopen } = createStoredLog();
    log.appendAsFollower(allBatches(leader));
    assert.deepEqual(offsetRange(log), { start: 0, end: 3 });
    assert.deepEqual(offsetRange(reopen()), offsetRange(log));
  });

  it('restores a truncated or missing segment from another node', () => {
    const { log, files } = createStoredLog();
    appendKeyed(log, ...['a:1', 'b:2', 'a:3', 'c:4', 'd:5', 'd:6'].map((pairs) => keyedBatch(pairs)));
    clean(log);
    log.updateConfigs({ ...log.configs, segmentBytes: 1000 });
    appendKeyed(log, ...['e:7', 'f:8', 'e:9'].map((pairs) => keyedBatch(pairs)));
    log.updateConfigs({ ...log.configs, segmentBytes: 1 });
    appendKeyed(log, keyedBatch('g:10'));
    clean(log, noon, 6);
    const intactFiles = files();
    const copies = new LogCopies([intactFiles]);
    const closed = [...intactFiles].filter(([name]) => name.endsWith('.log')).slice(0, -1);
    assert.ok(closed.length > 2);
    for (const [name, { bytes }] of closed) {
      for (const size of selectCases([-1, ...bytes.keys()])) {
        const damagedFiles = new Map(intactFiles);
        damagedFiles.delete(name);
        if (size >= 0) damagedFiles.set(name, { bytes: bytes.subarray(0, size), modified: 0 });
        const repairs = new RecordedStorage(
          new Map([...damagedFiles].map(([path, file]) => [`t-0/${path}`, file])),
        );
        openLog(damagedFiles, repairs.withPrefix(''), copies);
        for (let count = 0; count <= repairs.length; count++) {
          const others = count === repairs.length ? undefined : copies;
          const recovered = openLog(
            filesUnder(repairs.files(count), 't-0/'),
            new RecordedStorage().withPrefix(''),
            others,
          );
          assert.deepEqual(
            readKeyedRecords(recovered),
            readKeyedRecords(log),
            `${name} cut off at ${size}, after ${count} repairs`,
          );
        }
      }
    }
  });

  it('ends at its last batch after truncation into a compaction gap, and returns the former end offset', () => {
    const { log, files, reopen } = createStoredLog();
    appendKeyed(log, ...['k:1', 'j:2', 'k:', 'i:4', 'h:5'].map((pairs) => keyedBatch(pairs)));
    clean(log);
    appendKeyed(log, keyedBatch('g:6'));
    clean(log, noon + 1);
    assert.deepEqual(readKeyedRecords(log), ['1 j:2', '3 i:4', '4 h:5', '5 g:6']);
    log.truncateTo(3);
    assert.deepEqual(offsetRange(log), { start: 0, end: 3 });
    const repairs = new RecordedStorage(new Map([...files()].map(([path, file]) => [`t-0/${path}`, file])));
    const recoverEnds = (): readonly number[] => {
      const stored = filesUnder(repairs.files(), 't-0/');
      const recovered = recoverLog('t-0', stored, repairs.withPrefix(''), { isCompacted: true });
      return [recovered.logEndOffset, recovered.formerEndOffset];
    };
    assert.deepEqual(recoverEnds(), [2, 3]);
    assert.deepEqual(recoverEnds(), [2, 0]);
    appendKeyed(log, keyedBatch('k:7'));
    assert.deepEqual(readKeyedRecords(reopen()), ['1 j:2', '3 k:7']);
    assert.deepEqual(offsetRange(reopen()), offsetRange(log));
  });

  it('preserves the log end offset after a second truncation into the previous segment', () => {
    const { log, reopen } = createStoredLog(1000);
    appendKeyed(log, keyedBatch('k:1'), keyedBatch('j:2'));
    log.updateConfigs({ ...log.configs, segmentBytes: 1 });
    appendKeyed(log, keyedBatch('i:3'));
    log.truncateTo(2);
    log.truncateTo(1);
    assert.deepEqual(offsetRange(reopen()), { start: 0, end: 1 });
  });
});
