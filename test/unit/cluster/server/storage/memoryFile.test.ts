/**
 * Tests the file that saves an in-memory cluster, and what is omitted when the size or time limit is reached.
 */
import assert from 'node:assert/strict';
import { readdirSync } from 'node:fs';
import { join } from 'node:path';
import { Disk } from '../../../../../src/cluster/broker/disk.ts';
import { defaultLogConfig } from '../../../../../src/cluster/broker/log/logConfig.ts';
import { type ExportedDisk, exportDisk } from '../../../../../src/cluster/broker/storage/exportDisk.ts';
import {
  readMemoryFile,
  type WriteBudget,
  writeMemoryFile,
} from '../../../../../src/cluster/server/storage/memoryFile.ts';
import { encodeBatch } from '../../../../../src/formats/protocol/records.ts';
import { noon } from '../../broker/log/batches.ts';
import { temporaryDirectory } from './temporaryDirectory.ts';

const orders = { id: 'KhO9arq8kuLj1Hsp48vkng', name: 'orders' };
const payments = { id: 'KhO9arq8kuLj1Hsp48vknQ', name: 'payments' };
const unlimited: WriteBudget = { isOutOfTime: () => false, bytes: Number.POSITIVE_INFINITY };
const segmentBytes = 1_000;

describe('writeMemoryFile', () => {
  const directory = temporaryDirectory();
  const file = (): string => join(directory(), 'saved');
  let disks: readonly Disk[];

  beforeEach(() => {
    disks = [new Disk({}), new Disk({})];
  });

  /** Appends a message that fills a segment, on both nodes. */
  function append(topic: typeof orders, minute: number): void {
    const record = { key: null, value: Buffer.alloc(segmentBytes - 100), timestamp: noon + minute * 60_000 };
    const [leader, follower] = disks.map((disk) =>
      disk.openLog(topic, 0, { ...defaultLogConfig, segmentBytes }),
    );
    leader?.log.appendAsLeader(encodeBatch({ records: [record] }), 0, noon, 'client');
    const offset = follower?.log.logEndOffset ?? 0;
    follower?.log.appendAsFollower(leader?.log.read(offset, segmentBytes, offset + 1, true).records ?? []);
  }

  function write(budget: WriteBudget): void {
    const exportNode = (disk: Disk, index: number): ExportedDisk =>
      exportDisk(disk, { clusterId: 'c', nodeId: index + 1, directoryId: 'd' }, [1, 2]);
    writeMemoryFile(
      file(),
      new Map(disks.map((disk, index) => [index + 1, exportNode(disk, index)])),
      budget,
    );
  }

  /** Returns the topic and base offset of each non-empty segment that is restored for a node. */
  function readSegments(node: number): readonly string[] {
    const files = [...(readMemoryFile(file())?.nodes.get(node) ?? [])];
    const logs = files.filter(([path, { bytes }]) => path.endsWith('.log') && bytes.length > 0);
    return logs.map(([path]) => path.replace(/-0\/0+(?=\d)/, ' ')).sort();
  }

  it('stores data that replicas share only once', () => {
    append(orders, 0);
    write(unlimited);
    assert.deepEqual([readSegments(1), readSegments(2)], [['orders 0.log'], ['orders 0.log']]);
    const path = 'orders-0/00000000000000000000.log';
    const [first, second] = [...(readMemoryFile(file())?.nodes.values() ?? [])].map((files) =>
      files.get(path),
    );
    assert.ok(first);
    assert.equal(first, second);
  });

  it('keeps the newest messages within the size limit, as a contiguous tail of each log', () => {
    append(orders, 0);
    append(payments, 1);
    append(orders, 2);
    // This timestamp is wrong. The message after it still counts as newer.
    append(payments, 9);
    append(payments, 3);
    write({ ...unlimited, bytes: 4 * segmentBytes });
    assert.deepEqual(readSegments(1), ['orders 1.log', 'payments 1.log', 'payments 2.log']);
    assert.deepEqual(readSegments(2), readSegments(1));
    assert.deepEqual(
      readMemoryFile(file())?.missing,
      new Map([
        ['payments', 1],
        ['orders', 1],
      ]),
    );
  });

  it('writes a valid file if the deadline passes in the middle of a segment', () => {
    append(payments, 1);
    const batches = [0, 1].map((baseOffset) => {
      const records = [{ key: null, value: Buffer.alloc(10_000), timestamp: noon }];
      return encodeBatch({ records, baseOffset });
    });
    disks[0]?.openLog(orders, 0, defaultLogConfig).log.appendAsFollower(batches);
    // There is time for two buffers: payments and half of orders.
    let writeCount = 0;
    write({ ...unlimited, isOutOfTime: () => writeCount++ >= 2 });
    assert.deepEqual(readSegments(1), ['payments 0.log']);
    assert.deepEqual(readMemoryFile(file())?.missing, new Map([['orders', 2]]));
  });

  it('leaves no file if writing fails', () => {
    append(orders, 0);
    const broken = {
      ...unlimited,
      get bytes(): number {
        throw new Error('the disk is gone');
      },
    };
    assert.throws(() => write(broken), /the disk is gone/);
    assert.deepEqual(readdirSync(directory()), []);
  });
});
