/** Tests requests from clients that lack some or all of the required permissions. */
import assert from 'node:assert/strict';
import type { Broker } from '../../../../../src/cluster/broker/broker.ts';
import type { RequestContext } from '../../../../../src/cluster/broker/handlers/handler.ts';
import { clientHandlers } from '../../../../../src/cluster/broker/handlers/table.ts';
import { handleAuthorized } from '../../../../../src/cluster/broker/security/handleAuthorized.ts';
import { createAclsApi } from '../../../../../src/formats/protocol/messages/createAcls.ts';
import { createTopicsApi } from '../../../../../src/formats/protocol/messages/createTopics.ts';
import { deleteTopicsApi } from '../../../../../src/formats/protocol/messages/deleteTopics.ts';
import { describeAclsApi } from '../../../../../src/formats/protocol/messages/describeAcls.ts';
import { describeClusterApi } from '../../../../../src/formats/protocol/messages/describeCluster.ts';
import { describeTopicPartitionsApi } from '../../../../../src/formats/protocol/messages/describeTopicPartitions.ts';
import { fetchApi } from '../../../../../src/formats/protocol/messages/fetch.ts';
import { initProducerIdApi } from '../../../../../src/formats/protocol/messages/initProducerId.ts';
import { listGroupsApi } from '../../../../../src/formats/protocol/messages/listGroups.ts';
import { metadataApi } from '../../../../../src/formats/protocol/messages/metadata.ts';
import { produceApi } from '../../../../../src/formats/protocol/messages/produce.ts';
import { zeroUuid } from '../../../../../src/formats/protocol/schema.ts';
import { requestFor } from '../handlers/anyRequest.ts';
import { createBatch, TestCluster } from '../testCluster.ts';

/** These APIs are open to all clients or check permissions in their handlers. */
const apisWithoutRequiredAcls = [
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

const authorizationError = /"(errorCode|partitionErrorCode)":(29|30|31|53)\b/;

describe('client without permissions', () => {
  for (const { api, ...handler } of clientHandlers.values()) {
    if (apisWithoutRequiredAcls.includes(api.name)) continue;
    it(`is rejected by ${api.name} in every version before the handler runs`, () => {
      for (let apiVersion = api.minVersion; apiVersion <= api.maxVersion; apiVersion++) {
        const responses: unknown[] = [];
        const context = { apiVersion, permissions: { allows: () => false, allowsAny: () => false } };
        handleAuthorized(
          { ...handler, api, handle: () => assert.fail(`${api.name} v${apiVersion} reached the handler`) },
          { image: { topicsById: new Map() } } as unknown as Broker,
          requestFor(api.name) as never,
          context as unknown as RequestContext,
          (response) => responses.push(response),
        );
        assert.equal(responses.length, 1);
        assert.match(JSON.stringify(responses), authorizationError, `version ${apiVersion}`);
      }
    });
  }
});

describe('client with limited permissions', () => {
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
    const { results } = admin.request(createAclsApi, { creations: [creation] });
    assert.deepEqual(results, [{ errorCode: 0, errorMessage: null }]);
    const filter = { ...matchAll, resourceNameFilter: resourceName, operation };
    test.until('every broker has the ACL', () =>
      test.running.every(({ image }) => image.acls.matching(filter).length > 0),
    );
  }

  before(() => {
    const topics = ['open', 'secret'].map((name) => ({
      name,
      numPartitions: -1,
      replicationFactor: -1,
      assignments: [{ partitionIndex: 0, brokerIds: [1] }],
    }));
    const created = admin.request(createTopicsApi, { topics }).topics.map(({ errorCode }) => errorCode);
    assert.deepEqual(created, [0, 0]);
    allow(3, 'open');
  });

  it('sees only authorized topics', () => {
    const names = ({ topics }: { readonly topics: readonly { readonly name: string | null }[] }) =>
      topics.map(({ name }) => name);
    assert.deepEqual(names(anna.request(metadataApi, { topics: null })), ['open']);
    assert.deepEqual(names(admin.request(metadataApi, { topics: null })), ['open', 'secret']);
    assert.deepEqual(names(anna.request(describeTopicPartitionsApi, { topics: [] })), ['open']);
    const requested = ['open', 'secret', 'nothing'].map((name) => ({ name }));
    const errors = [0, 29, 29];
    const listed = anna.request(describeTopicPartitionsApi, { topics: requested }).topics;
    assert.deepEqual(
      ['open', 'secret', 'nothing'].map((name) => listed.find((topic) => topic.name === name)?.errorCode),
      errors,
    );
    const topics = requested.map((topic) => ({ ...topic, topicId: zeroUuid }));
    assert.deepEqual(
      anna
        .request(metadataApi, { topics, allowAutoTopicCreation: true })
        .topics.map(({ errorCode }) => errorCode),
      errors,
    );
  });

  it('receives its authorized operations', () => {
    const query = (client: typeof anna) => {
      const { topics } = client.request(metadataApi, {
        topics: null,
        includeTopicAuthorizedOperations: true,
      });
      return topics[0]?.topicAuthorizedOperations;
    };
    assert.deepEqual([query(anna), query(admin)], [0b1_0000_1000, 0b1101_1111_1000]);
    const getClusterOperations = (client: typeof anna) =>
      client.request(describeClusterApi, { includeClusterAuthorizedOperations: true })
        .clusterAuthorizedOperations;
    assert.deepEqual([getClusterOperations(anna), getClusterOperations(admin)], [0, 0b1_1111_1010_0000]);
  });

  it('writes only to the authorized topics of a request', () => {
    allow(4, 'open');
    const partitionData = [{ index: 0, records: createBatch(['x'], test.now) }];
    const topicData = ['open', 'secret'].map((name) => ({ name, topicId: zeroUuid, partitionData }));
    const body = { transactionalId: null, acks: 1, timeoutMs: 1000, topicData };
    const { responses } = anna.request(produceApi, body, 12);
    assert.deepEqual(
      responses.map(({ name, partitionResponses }) => [name, partitionResponses[0]?.errorCode]),
      [
        ['open', 0],
        ['secret', 29],
      ],
    );
    const acksZeroClient = test.client(1, 'CN=anna');
    acksZeroClient.sendRequest(produceApi, { ...body, acks: 0 }, 12);
    assert.match(acksZeroClient.closed ?? '', /expects no response/);
    assert.equal(test.replica(1, 'open').log.logEndOffset, 2);
    assert.equal(test.replica(1, 'secret').log.logEndOffset, 0);
  });

  it('loses read access in an existing fetch session when it is denied', () => {
    const partitions = [{ partition: 0, fetchOffset: 0, partitionMaxBytes: 1000 }];
    const topics = [{ topic: 'open', topicId: zeroUuid, partitions }];
    const body = { maxWaitMs: 0, minBytes: 1, isolationLevel: 0, forgottenTopicsData: [] };
    const getErrorCodes = ({ responses }: ReturnType<typeof fetch>) =>
      responses.flatMap((topic) => topic.partitions.map(({ errorCode }) => errorCode));
    const fetch = (sessionId: number, sessionEpoch: number, requested: typeof topics) =>
      anna.request(fetchApi, { ...body, sessionId, sessionEpoch, topics: requested }, 12);
    const first = fetch(0, 0, topics);
    assert.deepEqual(getErrorCodes(first), [0]);
    admin.request(createAclsApi, {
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
    test.until('the leader has the ACL', () => test.cluster.broker(1)?.image.acls.size === 3);
    assert.deepEqual(getErrorCodes(fetch(first.sessionId, 1, [])), [29]);
  });

  it('cannot delete topics, but gets a producer ID if it may write to any topic', () => {
    const topics = [{ name: 'secret', topicId: zeroUuid }];
    assert.equal(anna.request(deleteTopicsApi, { topics, timeoutMs: 1000 }).responses[0]?.errorCode, 29);
    const query = (client: typeof anna) =>
      client.request(initProducerIdApi, { transactionalId: null, transactionTimeoutMs: 1000 }).errorCode;
    assert.deepEqual([query(anna), query(test.client(1))], [0, 31]);
  });

  it('cannot list ACLs or unauthorized groups', () => {
    assert.equal(anna.request(describeAclsApi, matchAll).errorCode, 31);
    assert.equal(admin.request(describeAclsApi, matchAll).resources.length, 1);
    assert.deepEqual(anna.request(listGroupsApi, {}).groups, []);
  });

  it('can detect by a deletion that a topic does not exist, but only if it may describe the topic', () => {
    allow(8, 'absent');
    const getError = (name: string, version: number) => {
      const topics = version < 6 ? { topicNames: [name] } : { topics: [{ name, topicId: zeroUuid }] };
      return anna.request(deleteTopicsApi, { ...topics, timeoutMs: 1000 }, version).responses[0]?.errorCode;
    };
    for (const version of [5, 6]) {
      const errors = ['absent', 'open', 'nothing'].map((name) => getError(name, version));
      assert.deepEqual(errors, [3, 29, 29], `version ${version}`);
    }
  });
});

const matchAll = {
  resourceTypeFilter: 1,
  resourceNameFilter: null,
  patternTypeFilter: 1,
  principalFilter: null,
  hostFilter: null,
  operation: 1,
  permissionType: 1,
};
