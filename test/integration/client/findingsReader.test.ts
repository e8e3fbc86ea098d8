/** Tests reading findings through the Eddy API, and running the rules on a cluster that lacks the API. */
import assert from 'node:assert/strict';
import { ClusterClient } from '../../../src/client/clusterClient.ts';
import type { ClusterService } from '../../../src/client/clusterService.ts';
import { inBackground, isInBackground } from '../../../src/client/connection/inBackground.ts';
import { FindingsReader } from '../../../src/client/diagnosis/findingsReader.ts';
import { ProgressReader } from '../../../src/client/diagnosis/progressReader.ts';
import type { ClusterState } from '../../../src/cluster/diagnosis/clusterState.ts';
import type { Rule } from '../../../src/cluster/diagnosis/rule.ts';
import { ruleIds } from '../../../src/cluster/diagnosis/ruleIds.ts';
import { rules } from '../../../src/cluster/diagnosis/ruleTable.ts';
import type { KafkaServer } from '../../../src/cluster/server/server.ts';
import { startCluster } from '../../../src/cluster/server/startCluster.ts';
import { asOtherKafka } from './asOtherKafka.ts';

/** Creates a rule that always reports what `read` returns. */
function createRule(id: string, read: (state: ClusterState) => unknown, needsActivity = false): Rule {
  return {
    id,
    description: '',
    severity: 'warning',
    needsActivity,
    createCheck: () => ({
      evaluate: (state) => [{ key: '', subject: { role: 'consumer' }, evidence: read(state) }],
    }),
    explain: () => ({ label: '', message: '', fix: '' }),
  };
}

function readValues(state: ClusterState, topic: string, offset: number, maxCount: number) {
  return state.readMessages({ topic, partition: 0 }, offset, maxCount)?.map(({ value }) => String(value));
}

describe('FindingsReader', () => {
  let server: KafkaServer;
  let admin: ClusterClient;
  let guest: ClusterClient;
  let withoutEddyApi: ClusterService;

  before(async () => {
    const users = ['admin', 'guest'].map((name) => ({ name, password: 'secret' }));
    server = await startCluster(
      {
        ports: [0],
        autoCreateTopics: false,
        defaultPartitions: 1,
        defaultReplicationFactor: 1,
        memoryLimitMebibytes: 64,
        topics: ['orders', 'secrets'].map((name) => ({ name, partitions: 1 })),
        security: {
          sasl: { mechanisms: ['PLAIN'], users, maxReauthMs: 0 },
          authorizer: { superUsers: ['User:admin'], allowsWithoutAcl: false },
        },
      },
      { onFailure: (error) => assert.ifError(error), log: () => {}, memoryChanged: () => {} },
    );
    const logIn = (username: string) => {
      const security = { sasl: { mechanism: 'PLAIN', username, password: 'secret' } } as const;
      const bootstrapServers = [`127.0.0.1:${server.nodes[0]?.port}`];
      return new ClusterClient({ profile: { id: 'x', name: 'x', bootstrapServers, security } });
    };
    [admin, guest] = [logIn('admin'), logIn('guest')];
    withoutEddyApi = asOtherKafka(admin);
    const target = {
      type: 'topic',
      isPrefix: false,
      principal: 'User:guest',
      host: '*',
      isDenied: false,
    } as const;
    await admin.admin.createAcls({ ...target, name: 'orders' }, ['Read']);
    await admin.admin.createAcls({ ...target, name: 'secrets' }, ['Describe']);
    for (const topic of ['orders', 'secrets'])
      await admin.produce(['a', 'b', 'c'].map((text) => ({ topic, value: Buffer.from(text), headers: [] })));
    await admin.admin.alterGroupOffsets('billing', [{ topic: 'orders', partition: 0, offset: 1 }]);
  });

  after(async () => {
    await Promise.all([admin.close(), guest.close()]);
    await server.close();
  });

  async function readEvidence(service: ClusterService, read: (state: ClusterState) => unknown) {
    const reader = new FindingsReader(service, { rules: [createRule('test', read)] });
    // One read fetches at most one sample of each partition.
    await reader.read();
    return (await reader.read()).findings[0]?.evidence;
  }

  it('lets an Eddy cluster run the rules', async () => {
    const { isPolled, unavailableRules } = await new FindingsReader(admin).read();
    assert.deepEqual({ isPolled, unavailableRules }, { isPolled: false, unavailableRules: [] });
  });

  it('provides offsets, groups and messages of another cluster to the rules', async () => {
    const evidence = await readEvidence(withoutEddyApi, (state) => ({
      topics: state.topics.map(({ name }) => name),
      range: state.getRange({ topic: 'orders', partition: 0 }),
      offsets: state.groups.map(({ offsets }) => offsets),
      values: [
        readValues(state, 'orders', 0, 2),
        readValues(state, 'orders', 2, 5),
        readValues(state, 'orders', 3, 1),
      ],
    }));
    assert.deepEqual(evidence, {
      topics: ['orders', 'secrets'],
      range: { start: 0, end: 3, lastStable: 3 },
      offsets: [[{ topic: 'orders', partition: 0, offset: 1 }]],
      values: [['a', 'b'], ['c'], []],
    });
  });

  it('polls the transactions only while a partition stays blocked, as a request of the user', async () => {
    let lastStable = 3;
    const requests: string[] = [];
    const describeOpenTransactions = async () => {
      requests.push(`${lastStable} ${isInBackground()}`);
      return [];
    };
    const offsets: ClusterService['offsets'] = async (_topics, options) => [
      { topic: 'secrets', partition: 0, low: 0, high: options?.isolation ? lastStable : 3 },
    ];
    const service = asOtherKafka(admin, { offsets, admin: { ...admin.admin, describeOpenTransactions } });
    const reader = new FindingsReader(service, { rules: [createRule('test', () => 1)] });
    for (lastStable of [1, 2, 2, 3, 3]) await inBackground(() => reader.read());
    assert.deepEqual(requests, ['2 false']);
  });

  it('lists the rules that cannot run, and omits disabled rules', async () => {
    const { findings, unavailableRules } = await new FindingsReader(withoutEddyApi, {
      rules: [
        createRule('on', () => 1),
        createRule('off', () => 1),
        createRule('activity', () => 1, true),
        createRule('activity-off', () => 1, true),
      ],
      disabledRules: () => ['off', 'activity-off'],
    }).read();
    assert.deepEqual([findings.map(({ rule }) => rule), unavailableRules], [['on'], ['activity']]);
  });

  it('uses what the user may read, and does not present a forbidden partition as empty', async () => {
    const evidence = await readEvidence(guest, (state) => [
      state.groups,
      readValues(state, 'secrets', 0, 1),
      readValues(state, 'orders', 0, 9),
    ]);
    assert.deepEqual(evidence, [[], undefined, ['a', 'b', 'c']]);
  });

  it('requests a sample again after a read has ended without a result', async () => {
    let readCount = 0;
    const read: ClusterService['read'] = (options, handlers) =>
      admin.read(readCount++ === 0 ? { ranges: [] } : options, handlers);
    const evidence = await readEvidence(asOtherKafka(admin, { read }), (state) =>
      readValues(state, 'orders', 0, 1),
    );
    assert.deepEqual(evidence, ['a']);
  });

  it('requests the offsets of at most 2,000 partitions', async () => {
    const cluster = await admin.metadata();
    const orders = cluster.topics.find(({ name }) => name === 'orders') ?? assert.fail();
    const topics = Array.from({ length: 5_000 }, (_, index) => ({ ...orders, name: `topic-${index}` }));
    const counts: number[] = [];
    const offsets = async (names: readonly string[]) => {
      counts.push(names.length);
      return names.map((topic) => ({ topic, partition: 0, low: 0, high: 0 }));
    };
    const reader = new FindingsReader(
      asOtherKafka(admin, {
        offsets,
        metadata: async () => ({ ...cluster, topics }),
        describeGroups: async () => [],
      }),
      { rules: [createRule('test', () => 1)] },
    );
    const { omittedTopicCount } = await reader.read();
    assert.deepEqual([omittedTopicCount, counts], [3_000, [2_000, 2_000]]);
  });

  /** Returns a reader with all rules, whose only permitted request is a fetch. */
  async function openScheduled(topic: string) {
    const clock = { now: Date.now() };
    const fetched: string[] = [];
    const read: ClusterService['read'] = (options, handlers) => {
      fetched.push(...options.ranges.map((range) => range.topic));
      return admin.read(options, handlers);
    };
    const service = { eddy: withoutEddyApi.eddy, read } as ClusterService;
    const known = {
      topics: (await admin.metadata()).topics,
      groups: [],
      offsets: await admin.offsets([topic, 'secrets']),
      openTransactions: [],
      progress: new ProgressReader(withoutEddyApi, () => clock.now),
      isWatched: (name: string) => name === 'orders',
    };
    return { clock, fetched, known, reader: new FindingsReader(service, { now: () => clock.now }) };
  }

  it('samples only the watched topics of a scheduler, and does not poll', async () => {
    const { clock, fetched, known, reader } = await openScheduled('orders');
    for (let step = 0; step < 10; step++, clock.now += 10_000)
      assert.equal((await reader.read(known)).omittedTopicCount, 1);
    assert.deepEqual(fetched, ['orders']);
  });

  it('explains a stall that the scheduler has measured, also outside the focus', async () => {
    const topic = 'jobs';
    await admin.createTopic({ name: topic, partitions: 1, replicationFactor: 1 });
    const values = ['{"id":1}', '{"id":2}', 'broken', '{"id":3}'];
    await admin.produce(values.map((text) => ({ topic, value: Buffer.from(text), headers: [] })));
    await admin.admin.alterGroupOffsets('worker', [{ topic, partition: 0, offset: 2 }]);
    const members = [{ memberId: 'a', clientId: 'app', host: '', assignment: [{ topic, partitions: [0] }] }];
    const group = { ...(await admin.describeGroup('worker')), state: 'Stable', members };
    const { clock, known, reader } = await openScheduled(topic);
    const polled = { getOffsets: () => [], openTransactions: [], isWatched: () => false };
    const found = [];
    for (let step = 0; step < 3; step++, clock.now += 8_000) {
      const groups = await known.progress.addProgress([group], { polled });
      found.push((await reader.read({ ...known, groups })).findings.map(({ rule }) => rule));
    }
    assert.deepEqual(found, [[], [], ['stuck-consumer']]);
  });

  it('restarts the rules after a long gap between reads', async () => {
    let now = 0;
    const reader = new FindingsReader(withoutEddyApi, {
      rules: [createRule('test', () => 1)],
      now: () => now,
    });
    const startTimes = [];
    for (now of [0, 5_000, 100_000]) startTimes.push((await reader.read()).findings[0]?.since);
    assert.deepEqual(startTimes, [0, 0, 100_000]);
  });
});

describe('ruleIds', () => {
  it('contains the ID of every rule, so that the cluster file can turn it off', () => {
    assert.deepEqual(
      rules.map(({ id }) => id).filter((id) => !ruleIds.includes(id)),
      [],
    );
  });
});
