/** Tests that a cluster distinguishes Eddy's messages from the application's for as long as it stores them. */
import assert from 'node:assert/strict';
import { cpSync } from 'node:fs';
import { basename, join } from 'node:path';
import { ClusterClient } from '../../../../src/client/clusterClient.ts';
import { ConnectionPool } from '../../../../src/client/connection/connectionPool.ts';
import { detectPartitioner } from '../../../../src/client/produce/send/detectPartitioner.ts';
import { type PartitionerName, partitionForKey } from '../../../../src/client/produce/send/partitioner.ts';
import { copyOldSave } from '../../../../src/cluster/server/storage/copyOldSave.ts';
import { writeSnapshot } from '../../../../src/cluster/server/storage/snapshotFile.ts';
import { alterPartitionReassignmentsApi } from '../../../../src/formats/protocol/messages/alterPartitionReassignments.ts';
import { eventually } from '../../../conformance/support.ts';
import { useFolderFixture } from '../../cli/ui/folderFixture.ts';

describe("Eddy's own messages", () => {
  const { startEddy, folder, defer } = useFolderFixture();
  const topic = 'orders';
  const first = [{ partition: 0, start: 0, end: 1 }];
  const inFolder = (name: string): string => join(folder.root, name);
  const startOnDisk = (name: string) => startEddy({ storage: { directory: inFolder(name), flush: 'os' } });
  const publish = (client: ClusterClient) =>
    client.produce([{ topic, partition: 0, value: Buffer.from('a') }]);

  it('are known after a restart, and in the files that a crash leaves', async () => {
    const { client, close } = await startOnDisk('stopped');
    await publish(client);
    const filter = (path: string): boolean => !/^\.lock|\.tmp$/.test(basename(path));
    cpSync(inFolder('stopped'), inFolder('crashed'), { recursive: true, filter });
    await close();
    for (const name of ['stopped', 'crashed']) {
      const restarted = await startOnDisk(name);
      assert.deepEqual(await restarted.client.listOwnRanges(topic), first, name);
    }
  });

  it('are saved with a cluster in memory', async () => {
    const { client, server } = await startEddy();
    await publish(client);
    const file = inFolder('saved/cluster');
    writeSnapshot(file, server.exportData());
    await copyOldSave({ to: 'directory', file, directory: inFolder('data') }, () => {});
    assert.deepEqual(await (await startOnDisk('data')).client.listOwnRanges(topic), first);
  });

  it('are known to the next leader', async () => {
    const { client, server } = await startEddy({ ports: [0, 0, 0], defaultReplicationFactor: 3 });
    await publish(client);
    const { topics } = await client.metadata([topic]);
    await server.stopNode(topics.find(({ name }) => name === topic)?.partitions[0]?.leader ?? assert.fail());
    assert.deepEqual(
      await eventually('the new leader', () => server.ownMessages.listRanges(topic)[0]),
      first[0],
    );
  });

  for (const replicationFactor of [1, 3])
    it(`survive the removal of the leader among ${replicationFactor} replicas, and a restart`, async () => {
      const storage = { directory: inFolder('data'), flush: 'os' } as const;
      const options = { ports: [0, 0, 0], defaultReplicationFactor: replicationFactor, storage };
      const { client, profile, close } = await startEddy(options);
      await publish(client);
      assert.deepEqual(await client.listOwnRanges(topic), first);
      const findLeader = async () => (await client.metadata([topic])).topics[0]?.partitions[0]?.leader;
      const target = (await findLeader()) === 1 ? 2 : 1;
      const pool = new ConnectionPool(profile, { clientId: 'admin' });
      defer(async () => pool.close());
      const topics = [{ name: topic, partitions: [{ partitionIndex: 0, replicas: [target] }] }];
      await pool.request(alterPartitionReassignmentsApi, 'any', { topics, timeoutMs: 10_000 });
      await eventually('the new leader', async () => (await findLeader()) === target || undefined);
      assert.deepEqual(await client.listOwnRanges(topic), first);
      await close();
      assert.deepEqual(await (await startEddy(options)).client.listOwnRanges(topic), first);
    });

  it('do not change the detected partitioner after a restart', async () => {
    const { client, server, profile, close } = await startOnDisk('data');
    await server.createTopics([{ name: 'keyed', partitions: 6 }]);
    const createRecords = (length: number, partitioner: PartitionerName) =>
      Array.from({ length }, (_, index) => {
        const key = Buffer.from(`${partitioner}-${index}`);
        return { topic: 'keyed', key, value: key, partition: partitionForKey(key, 6, partitioner) };
      });
    // The ID of an application can start like Eddy's.
    const application = new ClusterClient({ profile, clientId: 'eddy-orders' });
    defer(() => application.close());
    await application.produce(createRecords(10, 'crc32'));
    await client.produce(createRecords(40, 'murmur2'));
    await close();
    const { partitioner } = await detectPartitioner((await startOnDisk('data')).client, 'keyed', 6);
    assert.equal(partitioner, 'crc32');
  });

  it('are removed by a reset, and with their topic', async () => {
    const { client, server } = await startOnDisk('data');
    await publish(client);
    await server.resetMessages();
    assert.deepEqual(await client.listOwnRanges(topic), []);
    await publish(client);
    assert.deepEqual(await client.listOwnRanges(topic), [{ partition: 0, start: 1, end: 2 }]);
    await client.deleteTopics([topic]);
    await server.createTopics([{ name: topic, partitions: 1 }]);
    await publish(client);
    assert.deepEqual(await client.listOwnRanges(topic), first);
  });
});
