/** Tests that every response contains the addresses of the listener that its request arrived on. */
import assert from 'node:assert/strict';
import { withAdvertisedEndpoints } from '../../src/cluster/broker/advertisedEndpoints.ts';
import { describeClusterApi } from '../../src/formats/protocol/messages/describeCluster.ts';
import { describeQuorumApi } from '../../src/formats/protocol/messages/describeQuorum.ts';
import { fetchApi } from '../../src/formats/protocol/messages/fetch.ts';
import { findCoordinatorApi } from '../../src/formats/protocol/messages/findCoordinator.ts';
import { metadataApi } from '../../src/formats/protocol/messages/metadata.ts';
import { produceApi } from '../../src/formats/protocol/messages/produce.ts';
import { shareAcknowledgeApi } from '../../src/formats/protocol/messages/shareAcknowledge.ts';
import { shareFetchApi } from '../../src/formats/protocol/messages/shareFetch.ts';
import {
  createBatch,
  fetchBody,
  produceBody,
  TestClient,
  TestCluster,
} from '../unit/cluster/broker/testCluster.ts';

const advertisedEndpoints = new Map([1, 2, 3].map((id) => [id, { host: 'kafka', port: 29091 + id }]));

describe('a second listener', () => {
  let test: TestCluster;
  let topicId: string;
  let memberCount = 0;

  before(() => {
    test = TestCluster.started();
    // The clients connect to broker 1, so they receive leader hints.
    test.createTopic('orders', [[2, 1, 3]]);
    topicId = test.topicId('orders');
    test.until('the group has a coordinator', () => findCoordinator(test.client(1), 3).errorCode === 0);
  });

  const findCoordinator = (client: TestClient, version: number) =>
    client.request(findCoordinatorApi, version < 4 ? { key: 'g' } : { coordinatorKeys: ['g'] }, version);

  const shareFetch = (client: TestClient) =>
    client.request(shareFetchApi, {
      groupId: 'workers',
      memberId: `member-${memberCount++}`,
      shareSessionEpoch: 0,
      maxWaitMs: 0,
      minBytes: 1,
      maxRecords: 1,
      batchSize: 1,
      topics: [{ topicId, partitions: [{ partitionIndex: 0, acknowledgementBatches: [] }] }],
      forgottenTopicsData: [],
    });

  const requests: Readonly<Record<string, (client: TestClient) => unknown>> = {
    Metadata: (client) => client.request(metadataApi, { topics: null }),
    'FindCoordinator v3': (client) => findCoordinator(client, 3),
    'FindCoordinator v6': (client) => findCoordinator(client, 6),
    DescribeCluster: (client) =>
      client.request(describeClusterApi, { includeClusterAuthorizedOperations: false }),
    DescribeQuorum: (client) =>
      client.request(describeQuorumApi, {
        topics: [{ topicName: '__cluster_metadata', partitions: [{ partitionIndex: 0 }] }],
      }),
    Produce: (client) => client.request(produceApi, produceBody('orders', createBatch(['a'], test.now)), 12),
    Fetch: (client) => client.request(fetchApi, fetchBody('orders', 0, topicId)),
    ShareFetch: shareFetch,
  };

  for (const [name, send] of Object.entries(requests)) {
    it(`is advertised in ${name}, only to its own clients`, () => {
      const second = findAddresses(send(new TestClient(test, 1, { advertisedEndpoints })));
      const first = findAddresses(send(test.client(1)));
      assert.match(first.join(), /^(127\.0\.0\.1:909[234],?)+$/);
      assert.deepEqual(
        second,
        first.map((address) => address.replace('127.0.0.1:', 'kafka:2')),
      );
    });
  }

  // A broker sends this hint only if the leader changes while an acknowledgement is being persisted.
  it('is advertised in the leader hint of ShareAcknowledge', () => {
    const nodeEndpoints = [{ nodeId: 2, host: '127.0.0.1', port: 9093 }];
    const response = withAdvertisedEndpoints(shareAcknowledgeApi, { nodeEndpoints }, advertisedEndpoints);
    assert.deepEqual(findAddresses(response), ['kafka:29093']);
  });

  it('has no address for a coordinator that does not exist', () => {
    const client = new TestClient(test, 1, { advertisedEndpoints });
    assert.deepEqual(findAddresses(client.request(findCoordinatorApi, { key: 'g', keyType: 9 }, 3)), []);
  });
});

/** Returns every address at any level of a response. */
function findAddresses(value: unknown): string[] {
  if (typeof value !== 'object' || value === null) return [];
  const { host, port } = value as { host?: string; port?: number };
  return [...(host ? [`${host}:${port}`] : []), ...Object.values(value).flatMap(findAddresses)];
}
