/** Tests the compaction of logs that read their batches from real files. */
// @slow

import assert from 'node:assert/strict';
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { findCleanableRange } from '../../../../../src/cluster/broker/log/cleanableRange.ts';
import { CleaningRound } from '../../../../../src/cluster/broker/log/cleaningRound.ts';
import type { Log } from '../../../../../src/cluster/broker/log/log.ts';
import { defaultLogConfig, type LogConfig } from '../../../../../src/cluster/broker/log/logConfig.ts';
import { segmentParts } from '../../../../../src/cluster/broker/log/segment.ts';
import { segmentName } from '../../../../../src/cluster/broker/storage/segmentFiles.ts';
import { Persistence } from '../../../../../src/cluster/server/storage/persistence.ts';
import { isControl } from '../../../../../src/formats/protocol/recordBatch.ts';
import { encodeBatch } from '../../../../../src/formats/protocol/records.ts';
import { smallCacheEnvironment } from '../../../../smallCache.ts';
import {
  allBatches,
  append,
  endTransaction,
  formatRecords,
  noon,
  sequencedBatch,
} from '../../broker/log/batches.ts';
import { startRound } from './cleanOnDisk.ts';
import { temporaryDirectory } from './temporaryDirectory.ts';

/** The recovery treats this topic as compacted without any metadata. */
const topic = { id: 'KhO9arq8kuLj1Hsp48vkng', name: '__consumer_offsets' };
const producer = { id: 1, transactional: true };
const configs: LogConfig = {
  ...defaultLogConfig,
  cleanupPolicy: ['compact', 'delete'],
  segmentBytes: 400_000,
  minCleanableDirtyRatio: 0,
};

describe('the compaction of a log on disk', () => {
  let persistence: Persistence;
  afterEach(async () => {
    for (const name of Object.keys(smallCacheEnvironment)) delete process.env[name];
    await persistence.close();
  });
  const directory = temporaryDirectory();
  const log = (): Log => persistence.disk(1).log(topic.id, 0) ?? assert.fail();
  const firstFile = (suffix: string): string =>
    join(directory(), 'node-1', `${topic.name}-0`, `${segmentName(0)}.${suffix}`);
  const readRecords = (): readonly string[] =>
    formatRecords(allBatches(log()).filter((batch) => !isControl(batch, 0))).map((text) => text.trimEnd());

  async function open(): Promise<void> {
    persistence = await Persistence.open({ directory: directory(), flush: 'os' }, [1], () => {});
    persistence.disk(1).openLog(topic, 0, configs);
  }

  function write(): Promise<void> {
    persistence.startWriting();
    return persistence.written();
  }

  async function compact(afterStep?: (stepCount: number) => void): Promise<void> {
    await write();
    const round = startRound(log());
    for (let stepCount = 1; round.step(); stepCount++) {
      afterStep?.(stepCount);
      await write();
    }
    await write();
  }

  beforeEach(async () => {
    Object.assign(process.env, smallCacheEnvironment);
    await open();
  });

  for (const deletionStep of [1, 2, 3, 4]) {
    it(`retains committed records if retention deletes an abort marker after step ${deletionStep}`, async () => {
      append(log(), createLargeBatch('a'), sequencedBatch(producer, 0));
      endTransaction(log(), producer, 'abort');
      append(log(), createLargeBatch('b'), sequencedBatch(producer, 1));
      endTransaction(log(), producer, 'commit');
      append(log(), sequencedBatch(producer, 2));
      endTransaction(log(), producer, 'abort');
      append(log(), createLargeBatch('c'));
      await compact((stepCount) => {
        if (stepCount === deletionStep) log().advanceLogStartOffset(3);
      });
      assert.deepEqual(readRecords(), ['3:b', '4:s1', '8:c']);
    });
  }

  for (const offset of [1, 2, 3]) {
    it(`opens the files of a release that was killed while it cut a compacted segment at offset ${offset}`, async () => {
      log().updateConfigs({ ...configs, segmentBytes: 4_000_000 });
      append(log(), ...['a', 'b', 'b', 'b'].map(createLargeBatch));
      log().closeActiveSegment();
      await compact();
      const original = readFileSync(firstFile('log'));
      const lastBatch = allBatches(log()).at(-1) ?? assert.fail();
      await persistence.close();
      writeFileSync(join(firstFile('log'), '..', `${segmentName(offset)}.log`), lastBatch);
      await open();
      const batches = log().segments.flatMap((segment) => [...segmentParts(segment)]);
      assert.ok(Buffer.concat(batches).equals(original));
    });
  }

  describe('its saved progress', () => {
    const checkpointFile = (): string => join(firstFile('log'), '..', 'cleaner-checkpoint');

    async function restart(whileStopped?: () => void): Promise<void> {
      await write();
      await persistence.close();
      whileStopped?.();
      await open();
    }

    beforeEach(async () => {
      append(log(), ...['a', 'b', 'a', 'c', 'd'].map(createLargeBatch));
      await write();
    });

    it('leaves no work for the next start, also after retention', async () => {
      await compact();
      await restart();
      assert.equal(findCleanableRange(log(), 5, noon), undefined);
      log().advanceLogStartOffset(2);
      await restart();
      assert.equal(log().firstDirtyOffset, 4);
    });

    it('covers a closed last segment, which receives records again after a restart', async () => {
      append(log(), createLargeBatch('b'));
      log().closeActiveSegment();
      log().updateConfigs({ ...configs, segmentBytes: 4_000_000 });
      append(log(), ...['c', 'c'].map(createLargeBatch));
      log().closeActiveSegment();
      await compact();
      assert.deepEqual(
        log().segments.map(({ baseOffset }) => baseOffset),
        [0, 6],
        'the last segment is not merged',
      );
      await restart();
      assert.equal(log().firstDirtyOffset, 8);
      append(log(), sequencedBatch({ id: 2 }, 0));
      await restart();
      assert.deepEqual(readRecords(), ['2:a', '4:d', '5:b', '7:c', '8:s0']);
    });

    it('continues an unfinished compaction', async () => {
      const range = findCleanableRange(log(), 5, noon) ?? assert.fail();
      const round = new CleaningRound(log(), range, noon, { maxKeys: 2 });
      while (round.step()) await write();
      await restart();
      log().updateConfigs({ ...configs, minCleanableDirtyRatio: 0.9 });
      assert.equal(findCleanableRange(log(), 5, noon)?.firstDirtyOffset, 3);
    });

    it('does not cover other records of the same size after a truncation', async () => {
      await compact();
      log().truncateTo(3);
      append(log(), ...['b', 'd'].map(createLargeBatch));
      await restart();
      assert.equal(log().firstDirtyOffset, 3);
      await compact();
      assert.deepEqual(readRecords(), ['2:a', '3:b', '4:d']);
    });

    it('does not cover a segment that was restored from an earlier copy', async () => {
      const copy = readFileSync(firstFile('log'));
      await compact();
      await restart(() => writeFileSync(firstFile('log'), copy));
      assert.equal(log().firstDirtyOffset, 0);
    });

    it('does not cover a segment that a round has repaired', async () => {
      await compact();
      append(log(), createLargeBatch('e'));
      await restart();
      writeFileSync(join(firstFile('log'), '..', `${segmentName(2)}.log`), 'damaged');
      await compact();
      assert.equal(log().firstDirtyOffset, 2);
    });

    it('is ignored if the file is damaged', async () => {
      await compact();
      const text = readFileSync(checkpointFile(), 'utf8');
      for (const damaged of ['', '0\nx', text.replace('\n4\n', '\n5\n')]) {
        await restart(() => writeFileSync(checkpointFile(), damaged));
        assert.equal(log().firstDirtyOffset, 0);
      }
    });
  });
});

/** The batch fills one step of a cleaning round, and more than half of a segment. */
function createLargeBatch(key: string): Buffer {
  const value = Buffer.from(key.padEnd(300_000));
  return encodeBatch({ records: [{ key: Buffer.from(key), value, timestamp: noon }] });
}
