import assert from 'node:assert/strict';
import { findConnectTopics } from '../../../../../src/cluster/server/requests/findConnectTopics.ts';
import { produceApi } from '../../../../../src/formats/protocol/messages/produce.ts';
import { encodeBatch, type NewRecord } from '../../../../../src/formats/protocol/records.ts';
import { produceBody, TestCluster } from '../../broker/testCluster.ts';

function createRecord(key: string | null, value: object | null): NewRecord {
  return {
    key: key === null ? null : Buffer.from(key),
    value: value === null ? null : Buffer.from(JSON.stringify(value)),
  };
}

function createCluster(topics: Readonly<Record<string, readonly NewRecord[]>>): TestCluster {
  const test = TestCluster.started();
  for (const [topic, records] of Object.entries(topics)) {
    test.createTopic(topic, [[2, 3]]);
    const batch = encodeBatch({ records: records.map((record) => ({ ...record, timestamp: test.now })) });
    test.client(2).request(produceApi, produceBody(topic, batch), 12);
  }
  return test;
}

describe('findConnectTopics', () => {
  const config = createRecord('connector-shop', { properties: { 'connector.class': 'FileStreamSource' } });

  it('finds the topics by their content, also while their brokers are down', () => {
    const { cluster } = createCluster({
      settings: [config],
      positions: [createRecord('["shop",{"server":"db"}]', { lsn: 7 })],
      health: [createRecord('status-task-shop-0', { state: 'RUNNING', worker_id: 'a:1', generation: 1 })],
      tables: [createRecord(null, { source: { server: 'db' }, position: { pos: 4 }, ddl: 'DROP TABLE a' })],
      'connect-configs': [createRecord('connector-7', { plug: 'CCS' })],
    });
    const expected = ['health', 'positions', 'settings', 'tables'];
    assert.deepEqual(findConnectTopics(cluster), expected);
    for (const nodeId of cluster.nodeIds) cluster.killNode(nodeId);
    assert.deepEqual(findConnectTopics(cluster), expected);
  });

  it("omits an application's topic whose keys resemble those of source offsets", () => {
    const { cluster } = createCluster({ stock: [createRecord('["shop",{"sku":7}]', { count: 3 })] });
    assert.deepEqual(findConnectTopics(cluster), []);
  });

  it('samples both ends of a partition, and skips tombstones', () => {
    const tombstones = Array<NewRecord>(100).fill(createRecord('connector-old', null));
    const restarts = Array<NewRecord>(100).fill(createRecord('restart-connector-shop', {}));
    const { cluster } = createCluster({
      first: [...tombstones, config, ...restarts],
      middle: [...restarts, config, ...restarts],
      last: [...restarts, config],
    });
    assert.deepEqual(findConnectTopics(cluster), ['first', 'last']);
  });
});
