/** What becomes of a request whose client may not do all that it asks for. */
import assert from 'node:assert/strict';
import type { Broker } from '../../../../src/broker/broker.ts';
import type { RequestContext } from '../../../../src/broker/handlers/handler.ts';
import { clientHandlers } from '../../../../src/broker/handlers/table.ts';
import { handleAuthorized } from '../../../../src/broker/security/handleAuthorized.ts';
import { createAclsApi } from '../../../../src/protocol/messages/createAcls.ts';
import { createTopicsApi } from '../../../../src/protocol/messages/createTopics.ts';
import { deleteTopicsApi } from '../../../../src/protocol/messages/deleteTopics.ts';
import { describeAclsApi } from '../../../../src/protocol/messages/describeAcls.ts';
import { describeClusterApi } from '../../../../src/protocol/messages/describeCluster.ts';
import { describeTopicPartitionsApi } from '../../../../src/protocol/messages/describeTopicPartitions.ts';
import { fetchApi } from '../../../../src/protocol/messages/fetch.ts';
import { initProducerIdApi } from '../../../../src/protocol/messages/initProducerId.ts';
import { listGroupsApi } from '../../../../src/protocol/messages/listGroups.ts';
import { metadataApi } from '../../../../src/protocol/messages/metadata.ts';
import { produceApi } from '../../../../src/protocol/messages/produce.ts';
import { zeroUuid } from '../../../../src/protocol/schema.ts';
import { requestFor } from '../handlers/anyRequest.ts';
import { batchOf, TestCluster } from '../testCluster.ts';

/** They are asked by everybody, or look at rights themselves. */
const withoutNeeds = [
  'Fetch',
  'Metadata',
  'ListGroups',
  'SaslHandshake',
  'ApiVersions',
  'SaslAuthenticate',
  'DescribeCluster',
  'CreateDelegationToken',
  'RenewDelegationToken',
  'ExpireDelegationToken',
  'DescribeDelegationToken',
  'ListTransactions',
  'DescribeTopicPartitions',
  'GetTelemetrySubscriptions',
  'PushTelemetry',
];

const refusal = /"(errorCode|partitionErrorCode)":(29|30|31|53)\b/;

describe('a client without rights', () => {
  for (const { api, ...handler } of clientHandlers.values()) {
    if (withoutNeeds.includes(api.name)) continue;
    it(`is refused by ${api.name} in every version, and the handler hears nothing of it`, () => {
      for (let apiVersion = api.minVersion; apiVersion <= api.maxVersion; apiVersion++) {
        const answers: unknown[] = [];
        const context = { apiVersion, permissions: { allows: () => false, allowsAny: () => false } };
        handleAuthorized(
          { ...handler, api, handle: () => assert.fail(`${api.name} v${apiVersion} reached the handler`) },
          { image: { topicsById: new Map() } } as unknown as Broker,
          requestFor(api.name) as never,
          context as unknown as RequestContext,
          (answer) => answers.push(answer),
        );
        assert.equal(answers.length, 1);
        assert.match(JSON.stringify(answers), refusal, `version ${apiVersion}`);
      }
    });
  }
});

describe('a client with few rights', () => {
  const test = TestCluster.started({
    authorizer: { superUsers: ['User:CN=admin'], allowsWithoutAcl: false },
  });
  const admin = test.client(1, 'CN=admin');
  const anna = test.client(1, 'CN=anna');

  function allow(
    operation: number,
    resourceName: string,
    resourceType = 2,
    principal = 'User:CN=anna',
  ): void {
    const creation = { resourceType, resourceName, principal, host: '*', operation, permissionType: 3 };
    const { results } = admin.ask(createAclsApi, { creations: [creation] });
    assert.deepEqual(results, [{ errorCode: 0, errorMessage: null }]);
    const known = { ...everything, resourceNameFilter: resourceName, operation };
    test.until('every broker knows it', () =>
      test.running.every(({ image }) => image.acls.matching(known).length > 0),
    );
  }

  before(() => {
    const topics = ['open', 'secret'].map((name) => ({
      name,
      numPartitions: -1,
      replicationFactor: -1,
      assignments: [{ partitionIndex: 0, brokerIds: [1] }],
    }));
    const created = admin.ask(createTopicsApi, { topics }).topics.map(({ errorCode }) => errorCode);
    assert.deepEqual(created, [0, 0]);
    allow(3, 'open');
  });

  it('sees its own topics, and hears of no others', () => {
    const names = ({ topics }: { readonly topics: readonly { readonly name: string | null }[] }) =>
      topics.map(({ name }) => name);
    assert.deepEqual(names(anna.ask(metadataApi, { topics: null })), ['open']);
    assert.deepEqual(names(admin.ask(metadataApi, { topics: null })), ['open', 'secret']);
    assert.deepEqual(names(anna.ask(describeTopicPartitionsApi, { topics: [] })), ['open']);
    const asked = ['open', 'secret', 'nothing'].map((name) => ({ name }));
    const errors = [0, 29, 29];
    const listed = anna.ask(describeTopicPartitionsApi, { topics: asked }).topics;
    assert.deepEqual(
      ['open', 'secret', 'nothing'].map((name) => listed.find((topic) => topic.name === name)?.errorCode),
      errors,
    );
    const topics = asked.map((topic) => ({ ...topic, topicId: zeroUuid }));
    assert.deepEqual(
      anna
        .ask(metadataApi, { topics, allowAutoTopicCreation: true })
        .topics.map(({ errorCode }) => errorCode),
      errors,
    );
  });

  it('is told what it may do', () => {
    const ask = (client: typeof anna) => {
      const { topics } = client.ask(metadataApi, { topics: null, includeTopicAuthorizedOperations: true });
      return topics[0]?.topicAuthorizedOperations;
    };
    assert.deepEqual([ask(anna), ask(admin)], [0b1_0000_1000, 0b1101_1111_1000]);
    const ofCluster = (client: typeof anna) =>
      client.ask(describeClusterApi, { includeClusterAuthorizedOperations: true })
        .clusterAuthorizedOperations;
    assert.deepEqual([ofCluster(anna), ofCluster(admin)], [0, 0b1_1111_1010_0000]);
  });

  it('writes to what it may write to, in one request with what it may not', () => {
    allow(4, 'open');
    const partitionData = [{ index: 0, records: batchOf(['x'], test.now) }];
    const topicData = ['open', 'secret'].map((name) => ({ name, topicId: zeroUuid, partitionData }));
    const body = { transactionalId: null, acks: 1, timeoutMs: 1000, topicData };
    const { responses } = anna.ask(produceApi, body, 12);
    assert.deepEqual(
      responses.map(({ name, partitionResponses }) => [name, partitionResponses[0]?.errorCode]),
      [
        ['open', 0],
        ['secret', 29],
      ],
    );
    const silent = test.client(1, 'CN=anna');
    silent.begin(produceApi, { ...body, acks: 0 }, 12);
    assert.match(silent.closed ?? '', /expects no response/);
    assert.equal(test.replica(1, 'open').log.logEndOffset, 2);
    assert.equal(test.replica(1, 'secret').log.logEndOffset, 0);
  });

  it('reads no longer what it may read no longer, in a session that goes on', () => {
    const partitions = [{ partition: 0, fetchOffset: 0, partitionMaxBytes: 1000 }];
    const topics = [{ topic: 'open', topicId: zeroUuid, partitions }];
    const body = { maxWaitMs: 0, minBytes: 1, isolationLevel: 0, forgottenTopicsData: [] };
    const errorsOf = ({ responses }: ReturnType<typeof fetch>) =>
      responses.flatMap((topic) => topic.partitions.map(({ errorCode }) => errorCode));
    const fetch = (sessionId: number, sessionEpoch: number, asked: typeof topics) =>
      anna.ask(fetchApi, { ...body, sessionId, sessionEpoch, topics: asked }, 12);
    const first = fetch(0, 0, topics);
    assert.deepEqual(errorsOf(first), [0]);
    admin.ask(createAclsApi, {
      creations: [
        {
          resourceType: 2,
          resourceName: 'open',
          principal: 'User:*',
          host: '*',
          operation: 3,
          permissionType: 2,
        },
      ],
    });
    test.until('the leader knows it', () => test.cluster.broker(1)?.image.acls.size === 3);
    assert.deepEqual(errorsOf(fetch(first.sessionId, 1, [])), [29]);
  });

  it('deletes nothing, and is an idempotent producer as soon as it may write to any topic', () => {
    const topics = [{ name: 'secret', topicId: zeroUuid }];
    assert.equal(anna.ask(deleteTopicsApi, { topics, timeoutMs: 1000 }).responses[0]?.errorCode, 29);
    const ask = (client: typeof anna) =>
      client.ask(initProducerIdApi, { transactionalId: null, transactionTimeoutMs: 1000 }).errorCode;
    assert.deepEqual([ask(anna), ask(test.client(1))], [0, 31]);
  });

  it('sees no ACLs, and none of the groups of others', () => {
    assert.equal(anna.ask(describeAclsApi, everything).errorCode, 31);
    assert.equal(admin.ask(describeAclsApi, everything).resources.length, 1);
    assert.deepEqual(anna.ask(listGroupsApi, {}).groups, []);
  });
});

const everything = {
  resourceTypeFilter: 1,
  resourceNameFilter: null,
  patternTypeFilter: 1,
  principalFilter: null,
  hostFilter: null,
  operation: 1,
  permissionType: 1,
};
