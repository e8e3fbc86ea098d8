/** Tests that a power failure at any point destroys no data that was already on the disk. */
// @slow

import assert from 'node:assert/strict';
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { replaceFile } from '../../../../../src/base/files/replaceFile.ts';
import { Log } from '../../../../../src/cluster/broker/log/log.ts';
import { recoverLog } from '../../../../../src/cluster/broker/storage/logRecovery.ts';
import { segmentName } from '../../../../../src/cluster/broker/storage/segmentFiles.ts';
import type { Storage } from '../../../../../src/cluster/broker/storage/storage.ts';
import { StorageQueue } from '../../../../../src/cluster/broker/storage/storageQueue.ts';
import { FileStorage } from '../../../../../src/cluster/server/storage/fileStorage.ts';
import { Persistence } from '../../../../../src/cluster/server/storage/persistence.ts';
import {
  exportRunningCluster,
  writeSnapshot,
} from '../../../../../src/cluster/server/storage/snapshotFile.ts';
import { completeRestore, stageRestore } from '../../../../../src/cluster/server/storage/stagedRestore.ts';
import { useFileSystemDoubles } from '../../../fileSystemDoubles.ts';
import { allBatches } from '../../broker/log/batches.ts';
import {
  appendKeyed,
  compactedLog,
  keyedBatch,
  readKeyedRecords,
} from '../../broker/log/compactionHelpers.ts';
import { filesUnder, RecordedStorage } from '../../broker/storage/recordedStorage.ts';
import { deleteTopic } from '../../broker/storage/storedNodes.ts';
import { TestCluster } from '../../broker/testCluster.ts';
import { cleanOnDisk } from './cleanOnDisk.ts';
import { type DiskImage, ForgetfulDisk, writeImage } from './forgetfulDisk.ts';
import { readSnapshotFile } from './readSnapshotFile.ts';
import { temporaryDirectory } from './temporaryDirectory.ts';

const topic = { id: 'KhO9arq8kuLj1Hsp48vkng', name: '__consumer_offsets' };
const logDirectory = 'node-1/__consumer_offsets-0/';
const { configs } = compactedLog();

describe('a power failure with flush=os', () => {
  const fileSystem = useFileSystemDoubles();
  const directory = temporaryDirectory();
  before(function () {
    // Windows cannot flush a directory.
    if (process.platform === 'win32') this.skip();
  });

  async function withLog(action?: (log: Log, persistence: Persistence) => unknown): Promise<void> {
    const persistence = await Persistence.open({ directory: directory(), flush: 'os' }, [1], () => {});
    await action?.(persistence.disk(1).openLog(topic, 0, configs).log, persistence);
    await persistence.close();
  }

  async function withStorage(action: (storage: Storage) => void): Promise<void> {
    const queue = new StorageQueue();
    action(queue.forDirectory('node-1'));
    await new FileStorage(directory(), queue, 'os', { onWritten: () => {}, onError: assert.ifError }).close();
  }

  async function cutPowerDuring(action: () => Promise<void>): Promise<readonly DiskImage[]> {
    const disk = new ForgetfulDisk(directory(), fileSystem).writeBack().startRecording();
    await action();
    const images = disk.stop();
    assert.ok(images.length > 1);
    return images;
  }

  for (const segmentBytes of [1, 250]) {
    it(`loses no key during a compaction into segments of ${segmentBytes} bytes`, async () => {
      await withLog((log) =>
        appendKeyed(log, ...['a:1', 'b:1 c:1', 'd:1', 'e:1'].map((pairs) => keyedBatch(pairs))),
      );
      const images = await cutPowerDuring(() =>
        withLog(async (log, persistence) => {
          log.updateConfigs(configs);
          appendKeyed(log, keyedBatch('a:2 b:2'), keyedBatch('e:2'));
          log.updateConfigs({ ...configs, segmentBytes });
          await cleanOnDisk(log, persistence);
          assert.equal(readKeyedRecords(log)[0], '2 c:1');
        }),
      );
      for (const image of images) assert.deepEqual(recoverKeys(image), { keys: 'abcde', lostRanges: [] });
    });
  }

  it('flushes the segments of a killed process before it replaces an older one', async () => {
    await withStorage((storage) => storage.append('t-0/0.log', Buffer.from('a:1')));
    const images = await cutPowerDuring(async () => {
      await withStorage((storage) => storage.append('t-0/1.log', Buffer.from('a:2')));
      await withStorage((storage) => storage.replace('t-0/0.log', Buffer.alloc(0)));
    });
    for (const image of images) assert.match([...image.values()].join(), /a:/);
  });

  for (const code of ['ENOENT', 'EACCES']) {
    it(`repairs unflushed segments that fail with ${code}`, async () => {
      const queue = new StorageQueue();
      const storage = queue.forDirectory('node-1');
      const files = new FileStorage(directory(), queue, 'os', {
        onWritten: () => {},
        onError: assert.ifError,
      });
      const paths = ['t-0/0.log', 't-0/1.log'];
      for (const path of paths) storage.append(path, Buffer.from('old'));
      await files.close();
      const endFailures = fileSystem.fail('open', /\.log$/, code);
      for (const path of paths) storage.replace(path, Buffer.from('new'));
      await files.close();
      endFailures();
      for (const path of paths) assert.equal(readFileSync(join(directory(), 'node-1', path), 'utf8'), 'new');
    });
  }

  it('retains the intact batches of a segment during its repair', async () => {
    await withLog((log) => {
      log.updateConfigs({ ...configs, segmentBytes: 1_000 });
      appendKeyed(log, keyedBatch('a:1'), keyedBatch('b:1'), keyedBatch('c:1'));
    });
    const file = join(directory(), logDirectory, `${segmentName(0)}.log`);
    writeFileSync(file, readFileSync(file).fill(0, 0, 30));
    for (const image of await cutPowerDuring(withLog)) assert.equal(recoverKeys(image).keys, 'bc');
  });

  for (const name of [
    'meta.properties',
    'log-start-offset-checkpoint',
    'm-0/quorum-state',
    'm-0/1.checkpoint',
  ]) {
    it(`leaves the old or the new ${name}`, async () => {
      const replace = (text: string) => withStorage((storage) => storage.replace(name, Buffer.from(text)));
      await replace('old');
      for (const image of await cutPowerDuring(() => replace('new')))
        assert.match(String(image.get(`node-1/${name}`)), /^(old|new)$/);
    });
  }

  it('leaves the old or the new contents of a file outside the cluster', async () => {
    const file = join(directory(), 'draft');
    writeFileSync(file, 'old');
    for (const image of await cutPowerDuring(() => replaceFile(file, 'new')))
      assert.match(String(image.get('draft')), /^(old|new)$/);
  });

  it('does not undo a removal before a write barrier', async () => {
    await withStorage((storage) => storage.replace('marker', Buffer.from('clean')));
    const disk = new ForgetfulDisk(directory(), fileSystem).writeBack();
    await withStorage((storage) => {
      storage.remove('marker');
      storage.sync('names');
    });
    const image = disk.cutPower('none');
    disk.stop();
    assert.deepEqual([...image.keys()], []);
  });

  it('retains the messages and the topic ID after a write barrier, which skips the index', async () => {
    const names = ['0.log', 'partition.metadata', '0.index'];
    await withStorage((storage) => storage.append('marker', Buffer.from('x')));
    const disk = new ForgetfulDisk(directory(), fileSystem).writeBack();
    await withStorage((storage) => {
      for (const name of names) storage.append(`t-0/${name}`, Buffer.from('x'));
      storage.sync();
    });
    const image = disk.cutPower('none');
    disk.stop();
    assert.deepEqual(
      names.map((name) => String(image.get(`node-1/t-0/${name}`))),
      ['x', 'x', ''],
    );
  });

  it('retains the commit of a restore instead of the old logs after a clean stop', async () => {
    const persistence = await Persistence.open({ directory: directory(), flush: 'os' }, [1], () => {});
    const test = TestCluster.started({ nodes: 1, openDisk: (nodeId) => persistence.disk(nodeId) });
    test.createTopic('orders', [[1]]);
    persistence.startWriting();
    await persistence.written();
    const disk = new ForgetfulDisk(directory(), fileSystem).writeBack();
    test.produce(1, 'orders', ['old']);
    const files = new Map([['t-0/0.log', { bytes: Buffer.from('new'), modified: 0 }]]);
    await stageRestore({ directory: directory() }, new Map([[1, files]]), 'cluster');
    test.cluster.close();
    await persistence.close();
    const image = disk.cutPower('none');
    disk.stop();
    assert.equal(String(image.get('.eddy-restore/node-1/t-0/0.log')), 'new');
    assert.equal(image.get(`node-1/orders-0/${segmentName(0)}.log`), undefined);
  });

  describe('after the restore of a snapshot', () => {
    let source: TestCluster;
    const snapshotDirectory = temporaryDirectory();

    beforeEach(() => {
      source = TestCluster.started();
      source.createTopic('orders', [[1, 2, 3]]);
      source.produce(1, 'orders', ['a', 'b']);
    });

    async function restoreAndCutPower(): Promise<DiskImage> {
      const file = join(snapshotDirectory(), 'saved');
      writeSnapshot(file, exportRunningCluster(source.cluster));
      const { nodes } = readSnapshotFile(file) ?? assert.fail();
      const disk = new ForgetfulDisk(directory(), fileSystem).writeBack();
      await stageRestore({ directory: directory() }, nodes, source.cluster.clusterId);
      await completeRestore(directory());
      const image = disk.cutPower('none');
      disk.stop();
      return image;
    }

    it('loses only files that the next start rebuilds', async () => {
      const image = await restoreAndCutPower();
      assert.equal(image.get('node-3/orders-0/leader-epoch-checkpoint')?.length, 0);
      writeImage(directory(), image);
      const persistence = await Persistence.open({ directory: directory(), flush: 'os' }, [1, 2, 3], (line) =>
        assert.fail(line),
      );
      await persistence.close();
      const expected = source.replica(1, 'orders').log;
      for (const nodeId of [1, 2, 3]) {
        const log = persistence.disk(nodeId).log(source.topicId('orders'), 0) ?? assert.fail();
        assert.deepEqual(allBatches(log), allBatches(expected));
        assert.deepEqual(log.epochs.entries, expected.epochs.entries);
      }
    });

    it('does not add the messages of a stopped broker to a recreated topic', async () => {
      const stoppedFiles = [...(await restoreAndCutPower())].filter(([path]) => path.startsWith('node-3/'));
      source.network.isCut = (from, to) => from === 3 || to === 3;
      source.advance(30_000);
      deleteTopic(source, 'orders');
      source.createTopicOn(1, 'orders', [[1, 2, 3]], []);
      source.advance(1000);
      const runningFiles = [...(await restoreAndCutPower())].filter(([path]) => !path.startsWith('node-3/'));
      writeImage(directory(), new Map([...runningFiles, ...stoppedFiles]));
      const persistence = await Persistence.open(
        { directory: directory(), flush: 'os' },
        [1, 2, 3],
        () => {},
      );
      await persistence.close();
      const logs = [1, 2, 3].map((nodeId) => persistence.disk(nodeId).log(source.topicId('orders'), 0));
      assert.deepEqual(
        logs.map((log) => log?.logEndOffset ?? 0),
        [0, 0, 0],
      );
    });
  });

  it('leaves the old data or the snapshot on all brokers during a restore', async () => {
    const restore = async (text: string): Promise<void> => {
      const files = new Map([['t-0/0.log', { bytes: Buffer.from(text), modified: 0 }]]);
      await stageRestore(
        { directory: directory() },
        new Map([1, 2].map((nodeId) => [nodeId, files])),
        'cluster',
      );
      await completeRestore(directory());
    };
    await restore('old');
    for (const image of await cutPowerDuring(() => restore('new'))) {
      writeImage(directory(), image);
      await completeRestore(directory());
      const texts = ['node-1', 'node-2'].map((node) => readFileSync(join(directory(), node, 't-0/0.log')));
      assert.match(texts.join(), /^(old,old|new,new)$/);
    }
  });
});

function recoverKeys(image: DiskImage) {
  const files = new Map([...image].map(([path, bytes]) => [path, { bytes, modified: 0 }]));
  const repairs = new RecordedStorage().withPrefix('');
  const recovered = recoverLog('t-0', filesUnder(files, logDirectory), repairs, { isCompacted: true });
  const keys = readKeyedRecords(new Log({ configs, recovered })).map((record) => record.split(/[ :]/)[1]);
  return { keys: [...new Set(keys)].sort().join(''), lostRanges: recovered.repairs.lostRanges };
}
