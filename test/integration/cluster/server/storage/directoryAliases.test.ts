/** Tests a data directory with topics whose names differ only in case, or are reserved on Windows. */
import assert from 'node:assert/strict';
import { existsSync, mkdirSync, readdirSync, renameSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { defaultLogConfig } from '../../../../../src/cluster/broker/log/logConfig.ts';
import { readNodeFiles } from '../../../../../src/cluster/server/storage/dataDirectory.ts';
import { Persistence } from '../../../../../src/cluster/server/storage/persistence.ts';
import { completeRestore, stageRestore } from '../../../../../src/cluster/server/storage/stagedRestore.ts';
import { type StoredCluster, startStoredCluster } from '../../../../storedData/startStoredCluster.ts';
import { createBatch, noon } from '../../../../unit/cluster/broker/log/batches.ts';
import { temporaryDirectory } from '../../../../unit/cluster/server/storage/temporaryDirectory.ts';
import { useFileSystemDoubles } from '../../../../unit/fileSystemDoubles.ts';

const longName = 'x'.repeat(249);
const names = ['Orders', 'orders', 'ORDERS', 'aux.log', 'NUL.', 'con', longName, longName.toUpperCase()];
const topicId = (name: string): string => Buffer.alloc(16, names.indexOf(name) + 1).toString('base64url');

describe('directory aliases', () => {
  const fileSystem = useFileSystemDoubles();
  const directory = temporaryDirectory();
  const listDirectories = (): readonly string[] =>
    readdirSync(join(directory(), 'node-1'))
      .filter((name) => /^[^_]{1,20}-0$/.test(name))
      .sort();
  const openLog = (persistence: Persistence, name: string) =>
    persistence.disk(1).openLog({ id: topicId(name), name }, 0, defaultLogConfig).log;

  /** Opens the data directory, and closes it after the action. */
  async function run<Result>(action: (persistence: Persistence) => Result): Promise<Result> {
    const errors: unknown[] = [];
    const options = { directory: directory(), flush: 'os' } as const;
    const persistence = await Persistence.open(options, [1], () => {});
    persistence.setListener({ onDrain: () => {}, onError: (error) => errors.push(error) });
    const result = action(persistence);
    await persistence.close();
    assert.deepEqual(errors, []);
    return result;
  }

  /** Appends one message for each mention of a topic. */
  const append = (...topics: readonly string[]): Promise<void> =>
    run((persistence) => {
      for (const name of topics)
        openLog(persistence, name).appendAsLeader(createBatch(name), 0, noon, 'client');
    });
  const readEndOffsets = (...topics: readonly string[]): Promise<readonly number[]> =>
    run((persistence) => topics.map((name) => openLog(persistence, name).logEndOffset));

  it("retains Kafka's names on a case-sensitive disk", async function () {
    if (existsSync(directory().toUpperCase())) this.skip();
    await append('Orders', 'orders', 'orders', 'aux.log');
    assert.deepEqual(listDirectories(), ['Orders-0', 'aux.log-0', 'orders-0']);
    assert.deepEqual(await readEndOffsets('Orders', 'orders', 'aux.log'), [1, 2, 1]);
  });

  describe('on a case-insensitive disk', () => {
    beforeEach(() => fileSystem.ignoreCase(directory()));

    it('keeps the topics apart across restarts', async () => {
      await append('Orders', 'orders', 'orders');
      await append('ORDERS', 'orders', 'ORDERS');
      assert.deepEqual(await readEndOffsets('Orders', 'orders', 'ORDERS'), [1, 3, 2]);
      assert.deepEqual(listDirectories(), ['ORDERS+2-0', 'Orders-0', 'orders+1-0']);
    });

    it('avoids the names that Windows reserves', async () => {
      await append('aux.log', 'NUL.', 'con');
      assert.deepEqual(await readEndOffsets('aux.log', 'NUL.', 'con'), [1, 1, 1]);
      assert.deepEqual(listDirectories(), ['NUL+1.-0', 'aux+1.log-0', 'con-0']);
    });

    it('deletes only the deleted topic, and reuses its name', async () => {
      await append(...names);
      await run((persistence) => {
        for (const name of ['Orders', 'ORDERS', 'aux.log', 'NUL.', longName.toUpperCase()])
          persistence.disk(1).deleteLog(topicId(name), 0);
        openLog(persistence, 'ORDERS');
      });
      assert.deepEqual(listDirectories(), ['ORDERS-0', 'con-0', 'orders+1-0']);
      assert.deepEqual(await readEndOffsets('orders', 'ORDERS', longName), [1, 0, 1]);
    });

    it('does not use the empty directory of another topic', async () => {
      await append();
      mkdirSync(join(directory(), 'node-1', 'Orders-0'));
      await append('orders');
      assert.deepEqual(listDirectories(), ['Orders-0', 'orders+1-0']);
    });

    it('separates two topics that shared a directory in version 0.1, and reports it', async () => {
      const withCluster = async (action: (cluster: StoredCluster) => Promise<void>): Promise<void> => {
        const cluster = await startStoredCluster(directory());
        await action(cluster).finally(cluster.close);
      };
      await withCluster(async ({ wire }) => {
        for (const name of ['Orders', 'orders']) await wire.createTopic(name, {});
        await wire.produce('Orders', ['a']);
        assert.deepEqual(await wire.read('orders'), []);
      });
      for (const node of ['node-1', 'node-2', 'node-3']) {
        const path = (name: string): string => join(directory(), node, name);
        renameSync(path('orders+1-0/partition.metadata'), path('Orders-0/partition.metadata'));
        rmSync(path('orders+1-0'), { recursive: true });
      }
      await withCluster(async ({ wire, lines }) => {
        assert.match(lines.join(), /Orders-0 was shared with the topic orders/);
        await wire.produce('orders', ['b']);
      });
      await withCluster(async ({ wire }) => {
        assert.deepEqual([await wire.read('Orders'), await wire.read('orders')], [['0:a'], ['0:b']]);
      });
    });

    it('restores a snapshot with such topics', async () => {
      await append('Orders', 'orders', 'orders', 'aux.log');
      const files = [...((await readNodeFiles(directory(), [1])).get(1) ?? [])];
      const copies = new Map(files.map(([path, { bytes, modified }]) => [path, { bytes, modified }]));
      const snapshot = new Map([[1, copies]]);
      await append('orders');
      writeFileSync(join(directory(), '.lock'), '');
      await stageRestore({ directory: directory() }, snapshot, 'cluster');
      await completeRestore(directory());
      assert.deepEqual(await readEndOffsets('Orders', 'orders', 'aux.log'), [1, 2, 1]);
    });
  });
});
