/** Tests the recognition of Connect's clients and internal topics. */
import assert from 'node:assert/strict';
import { parseConnectClientId } from '../../../../../src/cluster/diagnosis/connect/parseConnectClientId.ts';
import {
  findRoleByClient,
  findRoleByRecord,
} from '../../../../../src/cluster/diagnosis/connect/topicRole.ts';
import { jsonRecord, statusValue } from './connectRecords.ts';

describe('parseConnectClientId', () => {
  for (const [clientId, expected] of [
    ['connector-producer-cdc-2-10', { kind: 'producer', connector: 'cdc-2', task: 10 }],
    ['connector-consumer-offsets-0', { kind: 'consumer', connector: 'offsets', task: 0 }],
    ['connector-dlq-producer-s3-1', { kind: 'dlqProducer', connector: 's3', task: 1 }],
    ['connector-adminclient-s3-1', { kind: 'admin', connector: 's3', task: 1 }],
    ['workers-configs-leader', { kind: 'store', role: 'config', prefix: 'workers' }],
    ['shop-schemahistory', { kind: 'schemaHistory', prefix: 'shop' }],
    ['consumer-billing-1', undefined],
  ] as const) {
    it(`parses ${clientId}`, () => assert.deepEqual(parseConnectClientId(clientId), expected));
  }
});

describe('findRoleByClient', () => {
  it('accepts a store only if it belongs to a group of workers', () => {
    const clientIds = [
      'cdc-statuses',
      'cdc-node1-offsets',
      'shop-dbhistory',
      'order-statuses',
      'cdc2-configs',
    ];
    assert.deepEqual(
      clientIds.map((clientId) => findRoleByClient(clientId, ['cdc'])),
      ['status', 'offsets', 'schemaHistory', undefined, undefined],
    );
  });
});

describe('findRoleByRecord', () => {
  for (const [role, key, value, ordinaryValue] of [
    ['status', 'status-task-cdc-0', statusValue('RUNNING'), { state: 'RUNNING' }],
    ['status', 'status-topic-a:connector-cdc', { topic: { connector: 'cdc' } }, { topic: 'a' }],
    ['config', 'connector-cdc', { properties: { name: 'cdc' } }, { properties: { name: 'USB-C' } }],
    ['config', 'task-cdc-0', { properties: { 'task.class': 'A' } }, { properties: { title: 'A' } }],
    ['config', 'commit-cdc', { tasks: 1 }, { tasks: 1, branch: 'main' }],
    ['config', 'target-state-cdc', { state: 'PAUSED', 'state.v2': 'STOPPED' }, { state: 'PAUSED' }],
    ['config', 'session-key', { algorithm: 'HmacSHA256', 'creation-timestamp': 1 }, { user: 1 }],
    ['offsets', '["cdc",{"server":"shop"}]', { lsn: 1 }, { items: [1] }],
    ['schemaHistory', null, { source: {}, position: {}, ddl: '' }, { source: {}, position: {} }],
  ] as const) {
    it(`recognises the key ${key} only with a value of Connect`, () => {
      const roles = [value, ordinaryValue, null].map((json) => findRoleByRecord(jsonRecord(key, json)));
      assert.deepEqual(roles, [role, undefined, undefined]);
    });
  }
});
