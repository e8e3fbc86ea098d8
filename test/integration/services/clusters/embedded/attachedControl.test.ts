/** Tests the control of an Eddy cluster that another process runs, with brokers on real ports. */
import assert from 'node:assert/strict';
import { Kafka, logLevel, Partitioners } from 'kafkajs';
import { englishLocalizer } from '../../../../../src/base/localizer.ts';
import { ClusterClient } from '../../../../../src/client/clusterClient.ts';
import { KafkaError } from '../../../../../src/client/errors.ts';
import type { ClientList } from '../../../../../src/cluster/diagnosis/clientList.ts';
import { rules } from '../../../../../src/cluster/diagnosis/ruleTable.ts';
import type { KafkaServer } from '../../../../../src/cluster/server/server.ts';
import { startCluster } from '../../../../../src/cluster/server/startCluster.ts';
import { errorCodes } from '../../../../../src/formats/protocol/errors.ts';
import { AttachedControl } from '../../../../../src/services/clusters/embedded/attachedControl.ts';
import { ClientWatcher } from '../../../../../src/services/clusters/embedded/clientWatcher.ts';
import { statusBarView } from '../../../../../src/services/clusters/embedded/clusterStatus.ts';

const silent = { onChange: () => {}, onError: assert.fail };

describe('AttachedControl', () => {
  let server: KafkaServer;
  let bootstrapServers: string[];
  let service: ClusterClient;
  let control: AttachedControl;
  let changeCount: number;

  beforeEach(async () => {
    const defaults = { autoCreateTopics: true, defaultPartitions: 1, defaultReplicationFactor: 3 };
    const options = { ...defaults, memoryLimitMebibytes: 64, disabledRules: rules.map(({ id }) => id) };
    server = await startCluster(
      { ...options, ports: [0, 0, 0], topics: [{ name: 'orders', partitions: 1 }] },
      { onFailure: assert.ifError, log: () => {}, memoryChanged: () => {} },
    );
    bootstrapServers = server.nodes.map(({ port }) => `127.0.0.1:${port}`);
    service = new ClusterClient({ profile: { id: 'attached', name: 'Attached', bootstrapServers } });
    changeCount = 0;
    control = new AttachedControl(service, { ...silent, onChange: () => changeCount++ });
    await control.refreshNodes();
  });

  afterEach(async () => {
    control.dispose();
    await service.close();
    await server.close();
  });

  it('stops brokers and starts them again, even without a majority', async () => {
    await control.changeNode({ type: 'killNode', nodeId: 1 });
    await control.changeNode({ type: 'killNode', nodeId: 2 });
    const status = { kind: 'attached', owner: 'eddy broker', bootstrapServers, services: control } as const;
    assert.equal(statusBarView(status, englishLocalizer).text, '$(warning) Kafka: 1 of 3 brokers');
    await control.changeNode({ type: 'startNode', nodeId: 1 });
    assert.deepEqual(
      control.nodes.map(({ state }) => state),
      ['running', 'killed', 'running'],
    );
    assert.equal(changeCount, 4);
  });

  it('lists a KafkaJS producer while all rules are off and a fault is injected', async () => {
    await control.changeNode({ type: 'slowNode', nodeId: 3, delayMs: 1 });
    const kafka = new Kafka({ clientId: 'shop', brokers: bootstrapServers, logLevel: logLevel.NOTHING });
    const producer = kafka.producer({ createPartitioner: Partitioners.DefaultPartitioner });
    await producer.connect();
    await producer.send({ topic: 'orders', acks: 1, messages: [{ value: 'a' }, { value: 'b' }] });
    await producer.disconnect();
    const [shop] = (await control.listClients()).clients;
    const { topic, messageCount, batchCount, acks, isIdempotent } = shop?.writes[0] ?? {};
    assert.deepEqual([shop?.clientId, shop?.lastError], ['shop', undefined]);
    assert.deepEqual([topic, messageCount, batchCount, acks, isIdempotent], ['orders', 2, 1, 1, false]);
  });

  it('reads replicas on a read-only connection, without raising the request counts', async () => {
    const reader = new ClusterClient({ profile: { ...service.profile, readOnly: true } });
    const readOnly = new AttachedControl(reader, silent);
    try {
      const counts = await readOnly.refreshNodes();
      const partitions = await readOnly.readReplicas('orders', [-1, 0, 1]);
      assert.deepEqual(
        partitions?.map(({ replicas }) => replicas.map(({ endOffset }) => endOffset)),
        [[0, 0, 0]],
      );
      assert.deepEqual(await readOnly.readReplicas('unknown', [0]), []);
      assert.deepEqual(server.requests, counts);
    } finally {
      readOnly.dispose();
      await reader.close();
    }
  });

  for (const [name, isRepeated] of [
    ['CLUSTER_AUTHORIZATION_FAILED', false],
    ['BROKER_NOT_AVAILABLE', true],
  ] as const) {
    it(`${isRepeated ? 'repeats' : 'pauses'} the query for replicas after ${name}`, async () => {
      let queryCount = 0;
      const request = async ({ type }: { readonly type: string }): Promise<never> => {
        if (type === 'readReplicas') queryCount++;
        throw new KafkaError({ code: errorCodes[name], name, retriable: false, message: name });
      };
      const failing = new AttachedControl(
        { eddy: async () => ({ request }) },
        { ...silent, onError: () => {} },
      );
      const results = [await failing.readReplicas('orders', [0]), await failing.readReplicas('orders', [0])];
      failing.dispose();
      assert.deepEqual(results, [undefined, undefined]);
      assert.equal(queryCount, isRepeated ? 2 : 1);
    });
  }

  it('reports no nodes for Apache Kafka', async () => {
    const kafka = new AttachedControl({ eddy: async () => undefined }, silent);
    assert.deepEqual([await kafka.refreshNodes(), kafka.nodes], [undefined, []]);
    kafka.dispose();
  });
});

describe('ClientWatcher', () => {
  const list: ClientList = { clients: [], omittedCount: 7 };

  it('retains the last list after a failure', async () => {
    const watcher = new ClientWatcher();
    await watcher.refresh({ listClients: async () => list });
    assert.equal(await watcher.refresh({ listClients: () => Promise.reject(new Error('down')) }), false);
    assert.equal(watcher.list, list);
  });

  it('discards the response of a cluster that is no longer selected', async () => {
    const watcher = new ClientWatcher();
    const refresh = watcher.refresh({ listClients: async () => list });
    watcher.clear();
    assert.deepEqual([await refresh, watcher.list.omittedCount], [false, 0]);
  });
});
