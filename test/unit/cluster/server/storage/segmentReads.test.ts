/** Tests logs that read their batches from real files, through a cache of a few kilobytes. */
// @slow

import assert from 'node:assert/strict';
import { existsSync, globSync, readFileSync, rmSync, statSync, utimesSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { Disk } from '../../../../../src/cluster/broker/disk.ts';
import { BufferLease } from '../../../../../src/cluster/broker/log/bufferLease.ts';
import type { Log } from '../../../../../src/cluster/broker/log/log.ts';
import { defaultLogConfig } from '../../../../../src/cluster/broker/log/logConfig.ts';
import type { Partition } from '../../../../../src/cluster/broker/replica/partition.ts';
import { MessageCounter } from '../../../../../src/cluster/server/monitor/messageCounter.ts';
import { copyOldSave } from '../../../../../src/cluster/server/storage/copyOldSave.ts';
import { Persistence } from '../../../../../src/cluster/server/storage/persistence.ts';
import { streamSnapshot } from '../../../../../src/cluster/server/storage/snapshotFile.ts';
import { stageRestore } from '../../../../../src/cluster/server/storage/stagedRestore.ts';
import { batchHeaderSize, isControl } from '../../../../../src/formats/protocol/recordBatch.ts';
import { encodeBatch } from '../../../../../src/formats/protocol/records.ts';
import { seededRandom } from '../../../../simulation/seededRandom.ts';
import { smallCacheBytes, smallCacheEnvironment } from '../../../../smallCache.ts';
import { useFileSystemDoubles } from '../../../fileSystemDoubles.ts';
import {
  allBatches,
  allocatedBytes,
  append,
  createLog,
  endTransaction,
  noon,
  sequencedBatch,
} from '../../broker/log/batches.ts';
import { temporaryDirectory } from './temporaryDirectory.ts';

const orders = { id: 'KhO9arq8kuLj1Hsp48vkng', name: 'orders' };
const nodeIds = [1, 2];
const configs = { ...defaultLogConfig, segmentBytes: 8_000 };
/** No other batch fits into a segment with this one. */
const fullSegment = createBatch(7_900);

describe('a log on disk with a small cache', () => {
  const fileSystem = useFileSystemDoubles();
  let persistence: Persistence;
  let lines: string[];
  /** The same batches in memory. */
  let model: Log;
  afterEach(async () => {
    for (const name of Object.keys(smallCacheEnvironment)) delete process.env[name];
    await persistence.close();
  });
  const directory = temporaryDirectory();
  const options = () => ({ directory: directory(), flush: 'os' }) as const;
  const log = (nodeId = 1): Log => persistence.disk(nodeId).openLog(orders, 0, configs).log;
  const listFiles = (suffix: string, nodeId = 1): string[] =>
    globSync(`node-${nodeId}/orders-0/*.${suffix}`, { cwd: directory() })
      .sort()
      .map((path) => join(directory(), path));
  const firstFile = (nodeId = 1): string => listFiles('log', nodeId)[0] ?? '';
  const assertComplete = (): void => assert.deepEqual(allBatches(log()), allBatches(model));

  async function open(): Promise<void> {
    lines = [];
    persistence = await Persistence.open(options(), nodeIds, (line) => {
      if (line.includes('orders-0')) lines.push(line);
    });
  }

  async function restart(whileStopped?: () => unknown): Promise<void> {
    Disk.closeAll(nodeIds.map((nodeId) => persistence.disk(nodeId)));
    await persistence.close();
    await whileStopped?.();
    await open();
  }

  function write(): Promise<void> {
    persistence.startWriting();
    return persistence.written();
  }

  beforeEach(async () => {
    Object.assign(process.env, smallCacheEnvironment);
    await open();
    model = createLog(configs);
    for (const target of [model, log(1), log(2)]) fill(target);
    await write();
  });

  it('releases written batches, and behaves like a log in memory', async () => {
    assert.ok(allocatedBytes(log()) <= smallCacheBytes);
    assert.deepEqual(observe(log(2)), observe(model));
    await restart();
    assert.deepEqual(observe(log()), observe(model));
    for (const offset of [401, 333, 150, 37]) {
      for (const target of [model, log()]) target.truncateTo(offset);
      assert.deepEqual(observe(log()), observe(model));
    }
    assert.deepEqual(lines, []);
  });

  describe('the reuse of buffers', () => {
    async function replaceCache(): Promise<void> {
      for (let count = 0; count < 3; count++) append(log(2), fullSegment);
      await write();
      allBatches(log(2));
    }

    for (const place of ['file', 'memory']) {
      const prepareOffset = (): number => {
        append(log(), createBatch(10));
        return place === 'file' ? 0 : log().logEndOffset - 1;
      };

      it(`waits for the lease of a batch from the ${place}`, async () => {
        const lease = new BufferLease();
        const { records } = log().read(prepareOffset(), 1, Infinity, true, lease);
        const expected = Buffer.concat(records);
        await replaceCache();
        assert.deepEqual(Buffer.concat(records), expected);
        lease.release();
        assert.notDeepEqual(Buffer.concat(records), expected);
      });

      it(`excludes a batch that was read from the ${place} without a lease`, async () => {
        const { records } = log().read(prepareOffset(), 1, Infinity, true);
        const expected = Buffer.concat(records);
        await replaceCache();
        assert.deepEqual(Buffer.concat(records), expected);
      });

      it(`excludes a batch that was located in the ${place}`, async () => {
        const offset = prepareOffset();
        const segment = log().segments.findLast(({ baseOffset }) => baseOffset <= offset);
        assert.ok(segment);
        const location = segment.find(offset);
        const expected = Buffer.from(segment.batch(location));
        await replaceCache();
        assert.deepEqual(segment.batch(location), expected);
      });
    }
  });

  it('skips no batch if a smaller one in the next segment would fit into the read', () => {
    append(log(), fullSegment);
    const start = log().logEndOffset;
    for (const valueBytes of [1, 7_830, 1]) append(log(), createBatch(valueBytes));
    assert.equal(log().segments.at(-1)?.baseOffset, start + 2);
    assert.equal(log().read(start, 500, start + 3, false).bytes, createBatch(1).length);
  });

  it('reads a block that is partly in the file and partly in memory without a repair', async () => {
    for (const target of [model, log(1), log(2)]) {
      append(target, fullSegment);
      append(target, createBatch(1));
    }
    await restart();
    for (const target of [model, log()]) append(target, createBatch(1));
    assertComplete();
    assert.deepEqual(lines, []);
  });

  it('finds a timestamp in a later block if the first match is before the start offset', () => {
    const findBatch = ({ segments: [segment] }: Log, offset: number): Buffer | undefined => {
      assert.ok(segment);
      const location = segment.findTimestamp(noon + 1, offset);
      return segment.isEnd(location) ? undefined : segment.batch(location);
    };
    for (let offset = 0; offset < 100; offset++)
      assert.deepEqual(findBatch(log(), offset), findBatch(model, offset));
  });

  it('reads no segment after a clean stop, and only the last one after a crash', async () => {
    const opened = new Set<string>();
    fileSystem.intercept('open', (call, args) => {
      if (/node-1.orders-0.*log$/.test(String(args[0])) && args[1] === 'r') opened.add(String(args[0]));
      return call(...args);
    });
    await persistence.close();
    await open();
    assert.deepEqual([...opened], listFiles('log').slice(-1));
    opened.clear();
    await restart();
    assert.equal(log().read(0, batchHeaderSize, model.logEndOffset, false).bytes, 0);
    assert.deepEqual([...opened], []);
  });

  it('detects a retry of each of the last five batches after a restart', async () => {
    const batches = Array.from({ length: 8 }, (_, sequence) => sequencedBatch({ id: 0 }, sequence));
    append(log(), ...batches);
    await restart();
    for (const batch of batches.slice(-5))
      assert.ok(log().appendAsLeader(batch, 0, noon, 'client').duplicate);
  });

  it('rebuilds missing and damaged summaries, and removes one without a segment', async () => {
    const [missing = '', damaged = ''] = listFiles('summary');
    const contents = [readFileSync(missing), readFileSync(damaged)];
    const orphan = missing.replace('0.summary', '1.summary');
    await restart(() => {
      rmSync(missing);
      flipBit(damaged, 50, new Date(Date.now() + 60_000));
      writeFileSync(orphan, '');
    });
    await write();
    assert.deepEqual([readFileSync(missing), readFileSync(damaged)], contents);
    assert.equal(existsSync(orphan), false);
    assertComplete();
  });

  it('checks a segment at the start if it is newer than its summary', async () => {
    await restart(() => flipBit(firstFile(), 65, new Date(Date.now() + 60_000)));
    assert.match(lines.join(), /damaged and restored from other brokers/);
    assertComplete();
  });

  it('checks a directory that is smaller than the cache completely', async () => {
    process.env.EDDY_SEGMENT_CACHE_BYTES = '1000000';
    await restart(() => flipBit(firstFile(), 65));
    assert.match(lines.join(), /damaged and restored from other brokers/);
  });

  for (const [field, position] of Object.entries({
    offset: 7,
    length: 11,
    epoch: 15,
    magic: 16,
    record: 65,
  })) {
    it(`repairs a damaged ${field} when it is first read`, async () => {
      await restart(() => flipBit(firstFile(), position));
      assert.equal(lines.length, 0);
      assertComplete();
      assert.match(lines.join(), /0\.log was damaged: repaired/);
      await write();
      assert.deepEqual(readFileSync(firstFile()), readFileSync(firstFile(2)));
    });
  }

  it('combines replicas that are damaged in different batches', () => {
    flipBit(firstFile(1), 65);
    flipBit(firstFile(2), statSync(firstFile(2)).size - 1);
    assertComplete();
    assert.deepEqual(allBatches(log(2)), allBatches(model));
  });

  it('skips and reports a batch that is damaged on all replicas', async () => {
    for (const nodeId of nodeIds) flipBit(firstFile(nodeId), 65);
    const remaining = allBatches(model).slice(1);
    assert.deepEqual(allBatches(log()), remaining);
    assert.equal(log().sizeBytes, Buffer.concat(remaining).length);
    assert.match(lines.join(), /damaged on all brokers, starting at offset 0/);
    await restart();
    assert.deepEqual(allBatches(log()), remaining);
  });

  it('does not reuse the offsets of a lost last batch', async () => {
    await restart();
    for (const path of nodeIds.flatMap((nodeId) => listFiles('log', nodeId).slice(-1)))
      flipBit(path, statSync(path).size - 1);
    for (const nodeId of nodeIds) assert.ok(isControl(allBatches(log(nodeId)).at(-1) as Buffer, 0));
    await restart();
    assert.equal(log().logEndOffset, model.logEndOffset);
  });

  it('restores a deleted file, but discards nothing while no copy is readable', () => {
    rmSync(firstFile());
    const endFailures = fileSystem.fail('open', /node-2.orders-0/, 'EIO');
    assert.throws(() => allBatches(log()), /^StorageError: A file with messages cannot be read: ENOENT/);
    assert.throws(() => allBatches(log()));
    assert.deepEqual(lines, []);
    endFailures();
    assertComplete();
  });

  it('copies a lost replica in steps at the start', async () => {
    await restart();
    await restart(() => rmSync(join(directory(), 'node-1/orders-0'), { recursive: true }));
    assert.ok(allocatedBytes(log()) < model.sizeBytes / 2);
    assertComplete();
  });

  it('stores replicas once in a snapshot, and restores it only if it fits', async () => {
    const file = join(directory(), 'snapshots', 'saved');
    const conversion = { to: 'file', file, directory: directory() } as const;
    const restore = (limitBytes: number): Promise<void> =>
      streamSnapshot(file, { nodeIds, limitBytes, log: () => {} }, ({ nodes }) =>
        stageRestore(options(), nodes, 'cluster'),
      );
    await restart(async () => {
      await copyOldSave(conversion, () => {});
    });
    assert.ok(statSync(file).size < model.sizeBytes * 1.5);
    for (const nodeId of nodeIds) log(nodeId).truncateTo(10);
    await assert.rejects(
      restore(model.sizeBytes / 2 - 1),
      /the cluster is unchanged.*exceed the cluster's limit/,
    );
    await restore(model.sizeBytes / 2);
    await restart();
    assertComplete();
    fileSystem.intercept('statfs', () => ({ bavail: 1, bsize: model.sizeBytes }));
    await assert.rejects(restore(model.sizeBytes), /The disk has 0 MiB free, but 1 MiB are needed/);
    assert.equal(existsSync(join(directory(), '.eddy-restore')), false);
  });
});

function createBatch(valueBytes: number): Buffer {
  return encodeBatch({ records: [{ key: null, value: Buffer.alloc(valueBytes), timestamp: noon }] });
}

/** Appends interleaved transactions, and batches with unordered timestamps. Every call appends the same. */
function fill(log: Log): void {
  const random = seededRandom(1);
  const sequences = new Map<number, number>();
  for (let step = 0; step < 400; step++) {
    const id = Math.floor(random() * 4);
    const producer = { id, transactional: true };
    const sequence = sequences.get(id) ?? 0;
    if (id === 0 || step > 380) {
      const timestamp = noon + step + Math.floor(random() * 50);
      append(log, encodeBatch({ records: [{ key: null, value: Buffer.from(`${step}`), timestamp }] }));
    } else if (random() < 0.3) endTransaction(log, producer, random() < 0.2 ? 'abort' : 'commit', step);
    else {
      append(log, sequencedBatch(producer, sequence, 2));
      sequences.set(id, sequence + 2);
    }
  }
}

/** Returns the results of all kinds of reads. */
function observe(log: Log): unknown {
  const end = log.logEndOffset;
  const partition = { log, lastStableOffset: log.lastStableOffset(end) } as Partition;
  const counter = new MessageCounter(Number.POSITIVE_INFINITY);
  const reads = [];
  for (let offset = 0; offset < end; offset += 7) {
    reads.push({
      bytes: Buffer.concat(log.read(offset, offset * 3, offset + 20, offset % 2 === 0).records),
      aborted: log.producers
        .abortedTransactions(offset, offset + 20)
        .map(({ firstOffset, lastOffset }) => [firstOffset, lastOffset]),
      byTime: log.offsetForTimestamp(noon + offset, end),
      count: counter.count(partition, offset),
    });
  }
  return {
    reads,
    stable: partition.lastStableOffset,
    producers: log.producers.activeProducers(),
    sizeBytes: log.sizeBytes,
    firstTimestamps: log.segments.map(({ firstTimestamp }) => firstTimestamp),
  };
}

/** By default, the file does not appear to have changed. */
function flipBit(path: string, position: number, modified = new Date(noon)): void {
  const bytes = readFileSync(path);
  bytes.writeUInt8(bytes.readUInt8(position) ^ 1, position);
  writeFileSync(path, bytes);
  utimesSync(path, modified, modified);
}
