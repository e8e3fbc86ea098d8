/** Tests that a changed cluster file reaches a cluster with data only as far as the user has confirmed it. */
import assert from 'node:assert/strict';
import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { englishLocalizer } from '../../../../../src/base/localizer.ts';
import { ClusterClient } from '../../../../../src/client/clusterClient.ts';
import type { KafkaServer } from '../../../../../src/cluster/server/server.ts';
import { startCluster } from '../../../../../src/cluster/server/startCluster.ts';
import {
  applyComparison,
  type RestartableCluster,
} from '../../../../../src/services/clusters/embedded/applyComparison.ts';
import { compareClusterFile } from '../../../../../src/services/clusters/embedded/compareClusterFile.ts';
import {
  executePreparation,
  planPreparation,
} from '../../../../../src/services/clusters/embedded/preparation.ts';
import type { RestartReason } from '../../../../../src/services/clusters/embedded/startPlan.ts';
import type { ClusterFile } from '../../../../../src/services/project/clusterFile.ts';
import { pendingChangeNodes } from '../../../../../src/views/sidebar/pendingChangeItems.ts';
import { temporaryDirectory } from '../../../../unit/cluster/server/storage/temporaryDirectory.ts';

const options = {
  ports: [0],
  autoCreateTopics: false,
  defaultPartitions: 1,
  defaultReplicationFactor: 1,
  memoryLimitMebibytes: 64,
  topics: [{ name: 'orders', partitions: 1, configs: { 'retention.ms': '600000' } }],
};
const withRetention = (retentionMs: number): ClusterFile => ({
  topics: { orders: { configs: { 'retention.ms': retentionMs } } },
});

describe('a changed cluster file', () => {
  const directory = temporaryDirectory();
  let server: KafkaServer;
  let service: ClusterClient;

  const toFile = (content: ClusterFile) => ({
    path: join(directory(), '.eddy/cluster.json'),
    root: directory(),
    content,
  });

  async function readRetention(): Promise<number> {
    const { values } = await service.admin.describeTopicConfigs(['orders']);
    return Number(values.get('orders')?.find(({ name }) => name === 'retention.ms')?.value);
  }

  beforeEach(async () => {
    server = await startCluster(options, {
      onFailure: assert.ifError,
      log: () => {},
      memoryChanged: () => {},
    });
    const bootstrapServers = server.nodes.map(({ port }) => `127.0.0.1:${port}`);
    service = new ClusterClient({ profile: { id: 'test', name: 'test', bootstrapServers } });
  });

  afterEach(async () => {
    await service.close();
    await server.close();
  });

  describe('executePreparation', () => {
    const countMessages = async () => (await service.offsets(['orders']))[0]?.high;

    async function prepare(content: ClusterFile, previous: ClusterFile | undefined): Promise<string> {
      await writeFile(join(directory(), 'seed.kafka'), 'PRODUCER\ntopic: orders\nhello\n');
      const plan = planPreparation(toFile({ ...content, seed: ['seed.kafka'] }), options, undefined);
      return await executePreparation(
        { ...plan, previous },
        { service },
        new AbortController().signal,
        () => {},
      );
    }

    it('seeds a new cluster', async () => {
      assert.equal(await prepare(withRetention(600_000), undefined), 'prepared');
      assert.equal(await countMessages(), 1);
    });

    it('neither changes nor seeds a cluster with data while a change is pending', async () => {
      assert.equal(await prepare(withRetention(900_000), withRetention(600_000)), 'pending');
      assert.deepEqual([await readRetention(), await countMessages()], [600_000, 0]);
    });
  });

  it('stays pending in the side bar while an attached cluster has no registry for its schemas', async () => {
    const listRows = async (content: ClusterFile) => {
      const project = {
        file: undefined,
        findRestartReason: () => undefined,
        countBrokers: () => 1,
        startsRegistry: () => false,
      };
      const attached = { connection: { service }, embedded: undefined, control: server, project };
      const comparison = await compareClusterFile(attached, toFile(content), englishLocalizer);
      // The lens and the dialog count the notes, so the advice must not be one.
      assert.doesNotMatch(comparison?.notes.join() ?? '', /owner/);
      return pendingChangeNodes(comparison, englishLocalizer).map(({ view }) => view);
    };
    const [row] = await listRows({ schemas: { 'orders-value': 'order.avsc', 'bills-value': 'bill.avsc' } });
    assert.deepEqual([row?.label, row?.description], ['Pending changes: 2', 'no registry']);
    assert.match(String(row?.tooltip), /owner.*"schemaRegistry": true.*--schema-registry/);
    // The other project's topic configs are no reason for a row.
    assert.deepEqual(await listRows({ topics: { orders: {} } }), []);
  });

  it('lists everything that a cluster with another number of brokers creates', async () => {
    const file = toFile({
      brokers: 2,
      topics: { orders: { partitions: 4 } },
      schemas: { 'orders-value': ['v1.avsc', 'v2.avsc'] },
      acls: [{ user: 'shop', topic: 'orders', operations: ['READ'] }],
    });
    const listChanges = async (hasRegistry: boolean) => {
      const project = {
        file: undefined,
        findRestartReason: () => 'brokers' as const,
        countBrokers: () => 2,
        startsRegistry: () => hasRegistry,
      };
      const cluster = { connection: { service }, embedded: server, project };
      return (await compareClusterFile(cluster, file, englishLocalizer))?.changes.map(({ text }) => text);
    };
    const changes = [
      'set brokers: 1 -> 2',
      'create topic orders (partitions: 4)',
      'register v1.avsc in subject orders-value',
      'register v2.avsc in subject orders-value',
      'allow READ on topic orders for User:shop',
    ];
    assert.deepEqual(await listChanges(true), changes);
    assert.deepEqual(await listChanges(false), changes.toSpliced(2, 2));
  });

  describe('applyComparison', () => {
    /**
     * Compares and applies the file, and returns the calls to the cluster and the result.
     * @param duringRestart returns false to cancel the restart
     */
    async function apply(
      content: ClusterFile,
      reason?: RestartReason,
      duringRestart = async (): Promise<boolean> => true,
      isPersistent = true,
    ): Promise<readonly unknown[]> {
      const calls: string[] = [];
      let connection = { service };
      let restartReason = reason;
      const createRestart = (name: string) => async (): Promise<void> => {
        calls.push(name);
        if (!(await duringRestart())) return;
        connection = { service };
        restartReason = undefined;
      };
      const cluster: RestartableCluster = {
        get connection() {
          return connection;
        },
        embedded: server,
        project: {
          file: toFile(withRetention(600_000)),
          findRestartReason: () => restartReason,
          countBrokers: () => 2,
          startsRegistry: () => false,
          startWith: (_file, restart) => restart(),
          markApplied: async () => void calls.push('markApplied'),
        },
        isPersistent,
        restart: createRestart('restart'),
        restartOnSamePorts: createRestart('restartOnSamePorts'),
        discardAndRestart: createRestart('discardAndRestart'),
      };
      const comparison = await compareClusterFile(cluster, toFile(content), englishLocalizer);
      assert.ok(comparison);
      const isApplied = await applyComparison(cluster, toFile(content), comparison, englishLocalizer);
      return [...calls, isApplied];
    }

    it('applies a confirmed change without a restart', async () => {
      assert.deepEqual(await apply(withRetention(60_000)), ['markApplied', true]);
      assert.equal(await readRetention(), 60_000);
    });

    it('discards the data only for another number of brokers', async () => {
      const content = withRetention(600_000);
      assert.deepEqual(await apply(content, 'options'), ['restartOnSamePorts', 'markApplied', true]);
      assert.deepEqual(await apply(content, 'ports'), ['restart', 'markApplied', true]);
      assert.deepEqual(await apply(content, 'brokers'), ['discardAndRestart', 'markApplied', true]);
    });

    it('discards a temporary cluster for every restart, without a second prompt', async () => {
      const content = withRetention(600_000);
      assert.deepEqual(await apply(content, undefined, undefined, false), ['markApplied', true]);
      assert.deepEqual(await apply(content, 'ports', undefined, false), [
        'discardAndRestart',
        'markApplied',
        true,
      ]);
    });

    it('changes nothing if the user cancels the restart', async () => {
      assert.deepEqual(await apply(withRetention(60_000), 'ports', async () => false), ['restart', false]);
      assert.equal(await readRetention(), 600_000);
    });

    it('applies a confirmed change that can delete messages after the restart', async () => {
      await apply(withRetention(60_000), 'options');
      assert.equal(await readRetention(), 60_000);
    });

    it('skips a change that can delete messages and that appears only after the restart', async () => {
      await apply(withRetention(600_000), 'options', async () => {
        await service.admin.alterTopicConfigs('orders', { set: { 'retention.ms': '900000' } });
        return true;
      });
      assert.equal(await readRetention(), 900_000);
    });

    it('applies no change if the cluster would reject one of them', async () => {
      const topics = { ...withRetention(60_000).topics, invalid: { configs: { 'retention.ms': 'never' } } };
      await assert.rejects(apply({ topics }), /Cannot create topic invalid/);
      assert.equal(await readRetention(), 600_000);
    });
  });
});
