/** Tests which parts of real requests a fault with a scope affects. */
import assert from 'node:assert/strict';
import { parseFault } from '../../../../src/formats/faults/faultSyntax.ts';
import { errorByCode } from '../../../../src/formats/protocol/errors.ts';
import { deleteTopicsApi } from '../../../../src/formats/protocol/messages/deleteTopics.ts';
import { fetchApi } from '../../../../src/formats/protocol/messages/fetch.ts';
import { findCoordinatorApi } from '../../../../src/formats/protocol/messages/findCoordinator.ts';
import { produceApi } from '../../../../src/formats/protocol/messages/produce.ts';
import { assertError, createBatch, fetchBody, produceBody, TestCluster } from './testCluster.ts';

describe('FaultableRequest', () => {
  const topics = ['orders', 'payments'];
  let test: TestCluster;
  const inject = (text: string): void => test.cluster.faults(1).inject(parseFault(text.split(' ')));
  const endOffsets = () => topics.map((topic) => test.replica(1, topic).log.logEndOffset);

  function produceToBoth(version: number) {
    const topicData = topics.flatMap(
      (topic) => produceBody(topic, createBatch(['a'], test.now), -1, 1_000, test.topicId(topic)).topicData,
    );
    return test.request(1, produceApi, { acks: -1, timeoutMs: 1_000, topicData }, version).responses;
  }

  beforeEach(() => {
    test = TestCluster.started({ nodes: 1 });
    for (const topic of topics) test.createTopic(topic, [[1]]);
  });

  for (const version of [12, 13]) {
    it(`fails one topic of a Produce v${version} request, and writes the other`, () => {
      inject('Produce MESSAGE_TOO_LARGE topic=orders');
      const errors = produceToBoth(version).map(({ name, topicId, partitionResponses }) => [
        name || topics.find((topic) => test.topicId(topic) === topicId),
        errorByCode(partitionResponses[0]?.errorCode ?? -1).name,
      ]);
      assert.deepEqual(Object.fromEntries(errors), { orders: 'MESSAGE_TOO_LARGE', payments: 'NONE' });
      assert.deepEqual(endOffsets(), [0, 1]);
    });
  }

  it('duplicates one topic of a Produce request, and only for the given client ID', () => {
    inject('Produce duplicate topic=orders client-id=test');
    inject('Produce duplicate topic=payments client-id=other');
    produceToBoth(13);
    assert.deepEqual(endOffsets(), [2, 1]);
  });

  it('fails an idle topic of a fetch session, and returns the records of the other', () => {
    const client = test.client(1);
    const body = {
      ...fetchBody('', 0),
      topics: topics.flatMap((name) => fetchBody(name, 0, test.topicId(name)).topics),
    };
    const { sessionId } = client.request(fetchApi, { ...body, sessionEpoch: 0 });
    test.produce(1, 'payments', ['a']);
    inject('Fetch CORRUPT_MESSAGE topic=orders');
    const { responses } = client.request(fetchApi, { ...body, topics: [], sessionId, sessionEpoch: 1 });
    const [orders, payments] = topics.map(
      (name) => responses.find(({ topicId }) => topicId === test.topicId(name))?.partitions[0],
    );
    assertError(orders?.errorCode, 'CORRUPT_MESSAGE');
    assert.ok((payments?.records?.length ?? 0) > 0);
  });

  it('deletes the other topics of a DeleteTopics request', () => {
    inject('DeleteTopics TOPIC_DELETION_DISABLED topic=orders');
    const { responses } = test.request(
      1,
      deleteTopicsApi,
      { topics: [], topicNames: topics, timeoutMs: 1_000 },
      5,
    );
    assert.deepEqual(
      responses.map(({ name, errorCode }) => `${name} ${errorByCode(errorCode).name}`),
      ['payments NONE', 'orders TOPIC_DELETION_DISABLED'],
    );
  });

  it('matches a group, but not a transactional ID with the same name', () => {
    inject('FindCoordinator GROUP_AUTHORIZATION_FAILED group=billing');
    const isAffected = (key: string, keyType: number): boolean => {
      const { coordinators } = test.request(1, findCoordinatorApi, { keyType, coordinatorKeys: [key] });
      return errorByCode(coordinators[0]?.errorCode ?? -1).name === 'GROUP_AUTHORIZATION_FAILED';
    };
    assert.deepEqual(
      [isAffected('billing', 0), isAffected('shipping', 0), isAffected('billing', 1)],
      [true, false, false],
    );
  });
});
