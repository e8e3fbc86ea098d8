/** Tests which writes after a send belong to a group, and which of them mean a failure. */
import assert from 'node:assert/strict';
import type { ClusterService } from '../../../../src/client/clusterService.ts';
import type { GroupDetail } from '../../../../src/client/model.ts';
import type { TopicPublisher } from '../../../../src/cluster/diagnosis/clientList.ts';
import { OutputWatcher } from '../../../../src/services/outcomes/outputWatcher.ts';

const topic = 'order-error';
const own = { id: 1, pid: 100 };
const other = { id: 2, pid: 200 };

describe('OutputWatcher', () => {
  /** Returns the outputs after one write to the failure topic. */
  async function readAfter(write: Partial<TopicPublisher>, { clientId = 'shop', hasProcess = true } = {}) {
    const old = { clientId, topic: 'invoices', process: own, rate: 0, isConnected: true, lastSentAt: 10 };
    const publishers: TopicPublisher[] = [old];
    const members = hasProcess ? [{ groupId: 'billing', process: own }] : [];
    const offsets = [{ topic, partition: 0, low: 0, high: 4 }];
    const service = {
      eddy: async () => ({ request: async () => ({ publishers, members }) }),
      metadata: async () => ({ topics: [{ name: topic, partitions: [{}] }] }),
      offsets: async () => structuredClone(offsets),
    } as unknown as ClusterService;
    const watcher = new OutputWatcher(service, [topic, 'ordr-error']);
    await watcher.start();
    publishers.push({ clientId, topic, rate: 1, isConnected: true, lastSentAt: 11, ...write });
    offsets[0] = { topic, partition: 0, low: 0, high: 5 };
    const groups = [{ groupId: 'billing', members: [{ clientId }] }] as unknown as GroupDetail[];
    const outputs = await watcher.read(groups);
    assert.deepEqual(outputs.missingTopics, ['ordr-error']);
    offsets.pop();
    await assert.rejects(watcher.read(groups), /failure topic order-error could not be read/);
    return [outputs.writtenTopics.get('billing'), outputs.statedFailures[0]?.first];
  }

  it("lists only the new writes of the group's process, whatever their client ID", async () => {
    assert.deepEqual(await readAfter({ process: own, clientId: 'producer-1' }), [[topic], 4]);
  });

  it('counts the failures that another process or Eddy has written, but not as output', async () => {
    assert.deepEqual(await readAfter({ process: other }), [[], 4]);
    assert.deepEqual(await readAfter({ clientId: 'eddy' }), [[], 4]);
  });

  it('uses the client ID if a process is unknown, unless it is the default of a library', async () => {
    assert.deepEqual(await readAfter({}), [[topic], 4]);
    assert.deepEqual(await readAfter({}, { clientId: 'kafkajs' }), [[], 4]);
  });

  it('does not list the internal topics of Kafka Streams', async () => {
    for (const name of ['billing-totals-changelog', 'audit-KSTREAM-MAP-0000000001-repartition'])
      assert.deepEqual(await readAfter({ process: own, topic: name }), [[], 4]);
  });
});
