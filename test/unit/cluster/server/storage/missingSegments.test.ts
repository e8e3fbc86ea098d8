/** Tests the start of a log whose segments were deleted together with their indexes and summaries. */
// @slow

import assert from 'node:assert/strict';
import { globSync, readFileSync, rmSync, truncateSync, utimesSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Log } from '../../../../../src/cluster/broker/log/log.ts';
import { segmentName } from '../../../../../src/cluster/broker/storage/segmentFiles.ts';
import {
  encodeJournalEntry,
  segmentJournalName,
} from '../../../../../src/cluster/broker/storage/segmentJournal.ts';
import { Persistence } from '../../../../../src/cluster/server/storage/persistence.ts';
import { smallCacheEnvironment } from '../../../../smallCache.ts';
import { useFileSystemDoubles } from '../../../fileSystemDoubles.ts';
import {
  appendKeyed,
  compactedLog,
  keyedBatch,
  readKeyedRecords,
} from '../../broker/log/compactionHelpers.ts';
import { cleanOnDisk } from './cleanOnDisk.ts';
import { temporaryDirectory } from './temporaryDirectory.ts';

const { configs } = compactedLog();
const pairs = ['a:1', 'b:1', 'c:1', 'b:2', 'd:1', 'e:1'];
const records = pairs.map((pair, offset) => `${offset} ${pair}`);

// The recovery treats the second topic as compacted without any metadata.
for (const name of ['orders', '__consumer_offsets']) {
  describe(`a missing segment of ${name}`, () => {
    const fileSystem = useFileSystemDoubles();
    let persistence: Persistence;
    let lines: string[];
    afterEach(async () => {
      for (const variable of Object.keys(smallCacheEnvironment)) delete process.env[variable];
      await persistence.close();
    });
    const directory = temporaryDirectory();
    const topic = { id: 'KhO9arq8kuLj1Hsp48vkng', name };
    const log = (nodeId = 1): Log => persistence.disk(nodeId).openLog(topic, 0, configs).log;
    const toPath = (file: string, nodeId = 1): string =>
      join(directory(), `node-${nodeId}`, `${name}-0`, file);

    function deleteSegments(nodeId: number, ...baseOffsets: readonly number[]): void {
      const patterns = baseOffsets.map((base) => `${segmentName(base)}.*`);
      for (const file of globSync(patterns, { cwd: toPath('', nodeId) })) rmSync(toPath(file, nodeId));
    }

    async function open(): Promise<void> {
      lines = [];
      persistence = await Persistence.open({ directory: directory(), flush: 'os' }, [1, 2], (line) => {
        if (line.startsWith(`broker 1: ${name}-0`)) lines.push(line);
      });
    }

    async function restart(whileStopped?: () => unknown): Promise<void> {
      await persistence.close();
      await whileStopped?.();
      await open();
    }

    beforeEach(async () => {
      Object.assign(process.env, smallCacheEnvironment);
      await open();
      for (const nodeId of [1, 2]) appendKeyed(log(nodeId), ...pairs.map((pair) => keyedBatch(pair)));
    });

    it('is copied from another replica', async () => {
      await restart(() => deleteSegments(1, 0, 2, 3));
      assert.match(lines.join(), /3 messages were damaged and restored/);
      await restart();
      assert.deepEqual([readKeyedRecords(log()), lines], [records, []]);
    });

    it('is reported once if no replica has it', async () => {
      await restart(() => {
        deleteSegments(1, 2, 3);
        deleteSegments(2, 2);
      });
      assert.match(lines.join(), /1 message was damaged on all brokers, starting at offset 2/);
      await restart();
      assert.deepEqual([readKeyedRecords(log()), lines], [records.toSpliced(2, 1), []]);
    });

    it('is detected in the data of an older release after one start', async () => {
      await restart(() => rmSync(toPath(segmentJournalName)));
      await restart(() => deleteSegments(1, 2));
      assert.deepEqual(readKeyedRecords(log()), records);
    });

    it('is detected with a journal that lists only the closed segments', async () => {
      await restart(() => rmSync(toPath(segmentJournalName)));
      await restart();
      const entries = [0, 1, 2, 3, 4].map((base) => encodeJournalEntry(base, base + 1));
      assert.deepEqual(readFileSync(toPath(segmentJournalName)), Buffer.concat(entries));
    });

    for (const suffix of ['index', 'timeindex']) {
      it(`is not reported for an empty .${suffix} file, which is rebuilt`, async () => {
        // A start trusts the summaries only if the logs exceed the cache.
        appendKeyed(log(), keyedBatch(`f:${'x'.repeat(300_000)}`));
        await restart();
        const file = toPath(`${segmentName(2)}.${suffix}`);
        const bytes = readFileSync(file);
        await restart(() => truncateSync(file));
        assert.deepEqual(lines, []);
        await restart();
        assert.deepEqual(readFileSync(file), bytes);
      });
    }

    it('is not reported after a truncation', async () => {
      log().truncateTo(3);
      log().truncateFullyAndStartAt(10);
      appendKeyed(log(), keyedBatch('f:1'));
      await restart();
      assert.deepEqual(lines, []);
    });

    it('is repaired in parts, and an interrupted repair continues', async () => {
      const large = keyedBatch(`k:${'x'.repeat(8 * 1024 * 1024)}`);
      for (const replica of [log(1), log(2)]) {
        replica.updateConfigs({ ...configs, maxMessageBytes: large.length });
        appendKeyed(replica, large, large, ...pairs.map((pair) => keyedBatch(pair)));
      }
      await restart(async () => {
        deleteSegments(1, 6, 7, 8, 9, 10);
        const endFailures = fileSystem.fail('open', /node-2.*010\.log$/, 'EIO');
        await assert.rejects(open());
        endFailures();
        assert.equal(readFileSync(toPath(`${segmentName(6)}.log`)).length, 2 * large.length);
      });
      assert.equal(log().sizeBytes, log(2).sizeBytes);
    });

    if (name === 'orders') return;

    it('is not confused with a segment whose removal has not reached the journal', async () => {
      await restart(() => {
        deleteSegments(1, 1);
        // The compaction wrote only the segments from the key's newer value on.
        utimesSync(toPath(`${segmentName(0)}.log`), 1, 1);
        utimesSync(toPath(segmentJournalName), 2, 2);
      });
      assert.deepEqual([readKeyedRecords(log()), lines], [records.toSpliced(1, 1), []]);
    });

    for (const journal of ['current', 'torn', 'outdated']) {
      it(`is not confused with a gap from compaction if the journal is ${journal}`, async () => {
        await restart();
        const path = toPath(segmentJournalName);
        const before = readFileSync(path);
        log().updateConfigs({ ...configs, segmentBytes: 150 });
        await cleanOnDisk(log(), persistence);
        await restart(() => {
          if (journal === 'current') return;
          if (journal === 'torn') return truncateSync(path, before.length + 5);
          writeFileSync(path, before);
          utimesSync(path, 1, 1);
        });
        assert.deepEqual([readKeyedRecords(log()), lines], [records.toSpliced(1, 1), []]);
      });
    }
  });
}
