/** Tests the parts of a reset that the scenarios in `test/simulation` cannot show. */
import assert from 'node:assert/strict';
import { fetchApi } from '../../../../src/formats/protocol/messages/fetch.ts';
import { produceApi } from '../../../../src/formats/protocol/messages/produce.ts';
import { readLastOffset, readRecordCount } from '../../../../src/formats/protocol/recordBatch.ts';
import { createBatch, fetchBody, produceBody, TestCluster } from './testCluster.ts';

describe('a reset of the messages', () => {
  it('moves a lagging consumer to the end with an empty batch, and retains the listed topics', () => {
    const test = TestCluster.started();
    const client = test.client(1);
    for (const topic of ['orders', 'retained']) {
      test.createTopic(topic, [[1, 2, 3]]);
      client.request(produceApi, produceBody(topic, createBatch(['a', 'b', 'c'], test.now)), 12);
    }
    test.cluster.resetMessages(['retained']);
    const fetchBatch = (topic: string) => {
      const response = client.request(fetchApi, fetchBody(topic, 1, test.topicId(topic)));
      const batch = response.responses[0]?.partitions[0]?.records;
      assert.ok(batch);
      return { count: readRecordCount(batch, 0), lastOffset: readLastOffset(batch, 0) };
    };
    assert.deepEqual(fetchBatch('orders'), { count: 0, lastOffset: 2 });
    assert.deepEqual(fetchBatch('retained'), { count: 3, lastOffset: 2 });
  });
});
