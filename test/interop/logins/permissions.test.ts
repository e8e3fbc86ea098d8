/** Checks that Eddy's client reports which permission a user is missing, and on which resource. */
import assert from 'node:assert/strict';
import type { TopicPartition } from '../../../src/base/kafka/topicPartition.ts';
import { englishLocalizer } from '../../../src/base/localizer.ts';
import { describeActionResult } from '../../../src/client/actionResult.ts';
import type { PartialResult, PartitionResults } from '../../../src/client/adminService.ts';
import type { ClusterService } from '../../../src/client/clusterService.ts';
import type { KafkaError } from '../../../src/client/errors.ts';
import { allTopics, executeOffsetReset, planOffsetReset } from '../../../src/client/groups/resetOffsets.ts';
import { cleanUp, eventually, expectFailure, unique } from '../../conformance/support.ts';
import { allow, createClient, plainLogin } from './securedKafka.ts';

describe('a user with limited permissions on Apache Kafka', () => {
  const clean = cleanUp();
  const topic = unique('rights');
  const groupId = unique('rights');
  const record = { topic, value: Buffer.from('x') };

  before('create a topic', async () => {
    const master = createClient(clean);
    await master.createTopic({ name: topic, partitions: 1, replicationFactor: 1 });
    await master.produce([record]);
    await allow('reader', 'READ', { topic });
    await allow('writer', 'WRITE', { topic });
  });

  const assertDenied = async (action: Promise<unknown>, permission: string): Promise<void> => {
    const { name, message } = (await expectFailure(action)) as KafkaError;
    const expected = `No ${permission}. Ask an administrator of the cluster for it.`;
    assert.deepEqual([name.endsWith('_AUTHORIZATION_FAILED'), message], [true, expected]);
  };

  it('sees only the permitted topics, and no controller', async () => {
    const cluster = await createClient(clean, plainLogin('writer')).metadata();
    assert.deepEqual(
      cluster.topics.map(({ name }) => name),
      [topic],
    );
    assert.deepEqual([cluster.controllerId, cluster.isControllerAccessDenied], [-1, true]);
    assert.deepEqual((await createClient(clean, plainLogin('nobody')).metadata()).topics, []);
  });

  it('needs only Write permission on the topic to publish, and gets an error without it', async () => {
    const writer = createClient(clean, plainLogin('writer'));
    assert.equal((await writer.produce([record]))[0]?.offset, 1);
    for (const acks of ['all', '1'] as const) {
      for (const user of ['reader', 'nobody']) {
        const client = createClient(clean, plainLogin(user));
        await assertDenied(client.produce([record], { acks }), `Write permission on topic "${topic}"`);
      }
    }
  });

  it('gets an error when consuming without Read permission', async () => {
    const errors: KafkaError[] = [];
    const handlers = { onRecord: () => undefined, onError: (error: KafkaError) => void errors.push(error) };
    const reading = { topics: [topic], from: 'earliest' } as const;
    // Write permission allows listing the topic's offsets, but not fetching its records.
    await createClient(clean, plainLogin('writer')).consume(reading, handlers);
    await assertDenied(
      eventually('an error', () => errors[0]).then((error) => Promise.reject(error)),
      `Read permission on topic "${topic}"`,
    );
    const unauthorizedClient = createClient(clean, plainLogin('nobody'));
    await assertDenied(unauthorizedClient.consume(reading, handlers), `Read permission on topic "${topic}"`);
  });

  it('is warned of hidden topics in a reset of all topics, and gets the names of the denied partitions', async () => {
    const master = createClient(clean);
    const group = unique('replay');
    const [visible, hidden] = [unique('visible'), unique('hidden')];
    for (const name of [visible, hidden])
      await master.createTopic({ name, partitions: 1, replicationFactor: 1 });
    const offsets = [topic, visible, hidden].map((name) => ({ topic: name, partition: 0, offset: 0 }));
    await master.admin.alterGroupOffsets(group, offsets);
    // With this permission, Eddy's lists count as complete.
    await allow('operator', 'DESCRIBE', 'cluster');
    await allow('operator', 'READ', { group });
    await allow('operator', 'READ', { topic });
    await allow('operator', 'DESCRIBE', { topic: visible });
    const planReset = async (client: ClusterService) =>
      planOffsetReset(client, await client.describeGroup(group), {
        topic: allTopics,
        target: { kind: 'latest' },
      });
    assert.equal((await planReset(master)).describeGap(englishLocalizer), undefined);
    const operator = createClient(clean, plainLogin('operator'));
    await eventually('the last ACL', async () => (await operator.metadata()).topics.length === 2);
    const plan = await planReset(operator);
    assert.match(plan.describeGap(englishLocalizer) ?? '', /Your permissions may hide other topics/);
    const [severity, text] = describeActionResult(await executeOffsetReset(operator, plan), englishLocalizer);
    assert.equal(severity, 'warning');
    assert.match(
      text,
      new RegExp(`^Completed only for ${topic}-0. Not completed for ${visible}-0: No Read permission`),
    );
  });

  it('lists every group with Describe permission on the cluster, and sees an error for groups that it cannot describe', async () => {
    const hidden = unique('hidden');
    await allow('observer', 'DESCRIBE', 'cluster');
    const master = createClient(clean);
    await master.admin.alterGroupOffsets(hidden, [{ topic, partition: 0, offset: 0 }]);
    const groups = await createClient(clean, plainLogin('observer')).describeGroups();
    const hiddenGroup = groups.find((group) => group.groupId === hidden);
    assert.deepEqual(
      [hiddenGroup?.state, hiddenGroup?.failure?.name],
      ['Empty', 'GROUP_AUTHORIZATION_FAILED'],
    );
    assert.deepEqual(await createClient(clean, plainLogin('nobody')).describeGroups(), []);
  });

  it('can detect by a deletion that a topic does not exist, but only if it may describe the topic', async () => {
    const absent = unique('rights');
    const client = createClient(clean, plainLogin('operator'));
    const getErrorName = async () =>
      ((await expectFailure(client.deleteTopics([absent]))) as KafkaError).name;
    assert.equal(await getErrorName(), 'TOPIC_AUTHORIZATION_FAILED');
    await allow('operator', 'DESCRIBE', { topic: absent });
    await eventually('the new error', async () => (await getErrorName()) === 'UNKNOWN_TOPIC_OR_PARTITION');
  });

  const partitionOffset = { topic, partition: 0, offset: 0 };
  const newTopic = { name: topic, partitions: 1, replicationFactor: 1 };
  const retention = { set: { 'retention.ms': '1000' } };
  for (const [permission, sendRequest] of [
    [`Create permission on topic "${topic}"`, (client) => client.createTopic(newTopic)],
    [`Delete permission on topic "${topic}"`, (client) => client.deleteTopics([topic])],
    [`Alter permission on topic "${topic}"`, ({ admin }) => admin.createPartitions(topic, 2)],
    [
      `Delete permission on topic "${topic}"`,
      ({ admin }) => throwFirstFailure(admin.deleteRecords([partitionOffset])),
    ],
    [
      `DescribeConfigs permission on topic "${topic}"`,
      ({ admin }) => throwFirstError(admin.describeTopicConfigs([topic])),
    ],
    [`AlterConfigs permission on topic "${topic}"`, ({ admin }) => admin.alterTopicConfigs(topic, retention)],
    [
      'DescribeConfigs permission on the cluster',
      ({ admin }) => throwFirstError(admin.describeBrokerConfigs([1])),
    ],
    [
      'AlterConfigs permission on the cluster',
      ({ admin }) => admin.alterBrokerConfigs(1, { delete: ['log.retention.ms'] }),
    ],
    ['Describe permission on the cluster', ({ admin }) => admin.describeQuorum()],
    ['Describe permission on the cluster', ({ admin }) => throwFirstError(admin.describeLogDirs())],
    [`Describe permission on group "${groupId}"`, (client) => client.describeGroup(groupId)],
    [
      `Read permission on group "${groupId}"`,
      ({ admin }) => admin.alterGroupOffsets(groupId, [partitionOffset]),
    ],
    [
      `Delete permission on group "${groupId}"`,
      ({ admin }) => admin.deleteGroupOffsets(groupId, [partitionOffset]),
    ],
    [
      `Delete permission on group "${groupId}"`,
      async ({ admin }) => fail([...(await admin.deleteGroups([groupId])).values()]),
    ],
  ] as readonly (readonly [string, (client: ClusterService) => Promise<unknown>])[]) {
    it(`gets an error that names the missing ${permission.replaceAll(/ ".*"/g, '')}`, () =>
      assertDenied(sendRequest(createClient(clean, plainLogin('reader'))), permission));
  }
});

async function throwFirstError(parts: Promise<PartialResult<unknown, unknown>>): Promise<void> {
  fail([...(await parts).errors.values()]);
}

async function throwFirstFailure(parts: Promise<PartitionResults<TopicPartition>>): Promise<void> {
  fail((await parts).failures.map(({ error }) => error));
}

function fail([error]: readonly KafkaError[]): void {
  if (error !== undefined) throw error;
}
