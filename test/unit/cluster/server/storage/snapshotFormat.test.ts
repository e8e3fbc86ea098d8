/** Tests the writing of a snapshot's file. */
import assert from 'node:assert/strict';
import { readdirSync } from 'node:fs';
import { join } from 'node:path';
import { Disk } from '../../../../../src/cluster/broker/disk.ts';
import { defaultLogConfig } from '../../../../../src/cluster/broker/log/logConfig.ts';
import { type ExportedDisk, exportDisk } from '../../../../../src/cluster/broker/storage/exportDisk.ts';
import { saveCompleteFile } from '../../../../../src/cluster/server/storage/snapshotFormat.ts';
import { encodeBatch } from '../../../../../src/formats/protocol/records.ts';
import { useFileSystemDoubles } from '../../../fileSystemDoubles.ts';
import { noon } from '../../broker/log/batches.ts';
import { readSnapshotFile } from './readSnapshotFile.ts';
import { temporaryDirectory } from './temporaryDirectory.ts';

const orders = { id: 'KhO9arq8kuLj1Hsp48vkng', name: 'orders' };
const segmentBytes = 1_000;

describe('saveCompleteFile', () => {
  const fileSystem = useFileSystemDoubles();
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

  function write(): void {
    const exportNode = (disk: Disk, index: number): ExportedDisk =>
      exportDisk(disk, { clusterId: 'c', nodeId: index + 1, directoryId: 'd' }, [1, 2]);
    saveCompleteFile(file(), new Map(disks.map((disk, index) => [index + 1, exportNode(disk, index)])));
  }

  /** Returns the topic and base offset of each non-empty segment that is restored for a node. */
  function readSegments(node: number): readonly string[] {
    const files = [...(readSnapshotFile(file())?.nodes.get(node) ?? [])];
    const logs = files.filter(([path, { bytes }]) => path.endsWith('.log') && bytes.length > 0);
    return logs.map(([path]) => path.replace(/-0\/0+(?=\d)/, ' ')).sort();
  }

  it('stores data that replicas share only once', () => {
    append(orders, 0);
    write();
    assert.deepEqual([readSegments(1), readSegments(2)], [['orders 0.log'], ['orders 0.log']]);
    const path = 'orders-0/00000000000000000000.log';
    const [first, second] = [...(readSnapshotFile(file())?.nodes.values() ?? [])].map((files) =>
      files.get(path),
    );
    assert.ok(first);
    assert.equal(first, second);
  });

  it('leaves no file if writing fails', () => {
    append(orders, 0);
    fileSystem.fail('rename', /saved/, 'EIO');
    assert.throws(write, { code: 'EIO' });
    assert.deepEqual(readdirSync(directory()), []);
  });
});
