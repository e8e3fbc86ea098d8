/** Tests what a cluster on disk flushes over several processes, and what a power failure then leaves. */
// @slow

import assert from 'node:assert/strict';
import { Persistence } from '../../../../../src/cluster/server/storage/persistence.ts';
import type { FlushPolicy } from '../../../../../src/cluster/server/storage/storageOptions.ts';
import { useFileSystemDoubles } from '../../../fileSystemDoubles.ts';
import { deleteTopic, nodes, produce, readValues } from '../../broker/storage/storedNodes.ts';
import { TestCluster } from '../../broker/testCluster.ts';
import { ForgetfulDisk, survivingNames, writeImage } from './forgetfulDisk.ts';
import { temporaryDirectory } from './temporaryDirectory.ts';

type Ending = 'stop' | 'kill';
const endings = ['stop', 'kill'] as const;

describe('the flushes of a cluster on disk', () => {
  const fileSystem = useFileSystemDoubles();
  const directory = temporaryDirectory();
  const recoveryDirectory = temporaryDirectory();
  let disk: ForgetfulDisk;
  before(function () {
    // Windows cannot flush a directory.
    if (process.platform === 'win32') this.skip();
  });
  beforeEach(() => {
    disk = new ForgetfulDisk(directory(), fileSystem);
  });
  afterEach(() => disk.stop());

  /** Runs one process, and returns its numbers of flushes. */
  async function run(ending: Ending, action?: (test: TestCluster) => void, flush: FlushPolicy = 'os') {
    disk.flushCount = 0;
    const persistence = await Persistence.open({ directory: directory(), flush }, nodes, assert.fail);
    const test = TestCluster.started({ openDisk: (nodeId) => persistence.disk(nodeId) });
    action?.(test);
    persistence.startWriting();
    await persistence.written();
    const startCount = disk.flushCount;
    if (ending === 'stop') test.cluster.close();
    await persistence.close();
    return { startCount, closeCount: disk.flushCount - startCount };
  }

  /** Recovers each result of a power failure. No recovery may report a loss or a stray directory. */
  async function afterPowerFailure(check: (test: TestCluster, persistence: Persistence) => void) {
    const images = survivingNames.map((surviving) => disk.cutPower(surviving));
    for (const image of images) {
      writeImage(recoveryDirectory(), image);
      const options = { directory: recoveryDirectory(), flush: 'os' } as const;
      const persistence = await Persistence.open(options, nodes, (line, loss) => assert.ok(!loss, line));
      try {
        check(TestCluster.started({ openDisk: (nodeId) => persistence.disk(nodeId) }), persistence);
      } finally {
        await persistence.abandon();
      }
    }
  }

  function createTopics(test: TestCluster, count: number, prefix: string): void {
    for (let index = 0; index < count; index++) test.createTopic(`${prefix}${index}`, [nodes]);
  }

  function assertFlushedTopicId(topic: string): void {
    const image = disk.cutPower('none');
    for (const nodeId of nodes)
      assert.match(String(image.get(`node-${nodeId}/${topic}-0/partition.metadata`)), /topic_id/);
  }

  it('flushes no partition without records', async () => {
    const { closeCount } = await run('stop', (test) => {
      createTopics(test, 30, 'topic');
      produce(test, 'topic0', 'a');
    });
    assert.ok(closeCount <= 40, `${closeCount} flushes`);
    await afterPowerFailure((test) => {
      assert.deepEqual(readValues(test, 'topic0'), ['a']);
      produce(test, 'topic1', 'b');
      assert.deepEqual(readValues(test, 'topic1'), ['b']);
    });
  });

  it('starts and stops without a flush for each topic', async () => {
    await run('stop', (test) => {
      createTopics(test, 20, 'topic');
      for (let index = 0; index < 20; index++) produce(test, `topic${index}`, 'a');
    });
    const { startCount, closeCount } = await run('stop', (test) => test.advance(30_000));
    assert.ok(startCount <= 20, `${startCount} flushes`);
    assert.ok(closeCount <= 25, `${closeCount} flushes`);
    await afterPowerFailure((test) => assert.deepEqual(readValues(test, 'topic19'), ['a']));
  });

  for (const ending of endings) {
    for (const earlierValues of [[], ['a']]) {
      const situation = `after a ${ending} with ${earlierValues.length} records`;
      const runEarlierProcess = () =>
        run(ending, (test) => {
          test.createTopic('orders', [nodes]);
          for (const value of earlierValues) produce(test, 'orders', value);
        });

      it(`flushes the topic ID and the directory with the next record ${situation}`, async () => {
        await runEarlierProcess();
        await run('stop', (test) => produce(test, 'orders', 'b'));
        assertFlushedTopicId('orders');
        await afterPowerFailure((test) =>
          assert.deepEqual(readValues(test, 'orders'), [...earlierValues, 'b']),
        );
      });

      it(`retains an acknowledged record with flush=always ${situation}`, async () => {
        await runEarlierProcess();
        await run('kill', (test) => produce(test, 'orders', 'b'), 'always');
        assertFlushedTopicId('orders');
        await afterPowerFailure((test) =>
          assert.deepEqual(readValues(test, 'orders'), [...earlierValues, 'b']),
        );
      });
    }
  }

  for (const offset of [1, 2]) {
    it(`does not restore the records that were deleted up to offset ${offset} before a stop`, async () => {
      await run('stop', (test) => {
        test.createTopic('orders', [nodes]);
        for (const value of ['a', 'b']) produce(test, 'orders', value);
      });
      disk.writeBack();
      await run('stop', (test) => {
        readValues(test, 'orders');
        for (const nodeId of nodes) test.replica(nodeId, 'orders').log.advanceLogStartOffset(offset);
      });
      await afterPowerFailure((test) => {
        const offsets = nodes.map((nodeId) => test.replica(nodeId, 'orders').log.logStartOffset);
        assert.deepEqual(offsets, [offset, offset, offset]);
      });
    });
  }

  it('defers no flush with flush=always, not even for an empty topic', async () => {
    await run('kill', (test) => test.createTopic('orders', [nodes]), 'always');
    assertFlushedTopicId('orders');
  });

  it('flushes the topic ID of a topic that was recreated after a flush', async () => {
    const create = (test: TestCluster, value: string): void => {
      test.createTopicOn(1, 'orders', [nodes], []);
      test.advance(1000);
      produce(test, 'orders', value);
    };
    await run('stop', (test) => {
      create(test, 'old');
      test.cluster.disk(1).saveCleanShutdown(1);
      test.cluster.disk(1).saveCleanShutdown(undefined);
      deleteTopic(test, 'orders');
      create(test, 'new');
    });
    assertFlushedTopicId('orders');
    await afterPowerFailure((test) => assert.deepEqual(readValues(test, 'orders'), ['new']));
  });

  it('reports no stray directory for an empty topic that was deleted while a broker was down', async () => {
    await run('stop', (test) => {
      test.createTopic('orders', [nodes]);
      test.cluster.stopNode(3);
      test.advance(30_000);
      deleteTopic(test, 'orders');
    });
    assert.equal(disk.cutPower('all').get('node-3/orders-0/partition.metadata')?.length, 0);
    await afterPowerFailure((_, persistence) => assert.deepEqual([...persistence.disk(3).partitions], []));
  });
});
