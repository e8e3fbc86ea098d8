/** Tests the EddyControl API between the client and brokers on real ports. */

import assert from 'node:assert/strict';
import { ClusterClient } from '../../../src/client/clusterClient.ts';
import { ConnectionPool } from '../../../src/client/connection/connectionPool.ts';
import type { EddyControl } from '../../../src/client/eddyControl.ts';
import type { ClusterProfile } from '../../../src/client/model.ts';
import { queryEddy } from '../../../src/client/queryEddy.ts';
import type { ClusterEvent, ListenerSecurity } from '../../../src/cluster/server/control.ts';
import { handleClusterRequest } from '../../../src/cluster/server/requests/clusterRequests.ts';
import type { KafkaServer } from '../../../src/cluster/server/server.ts';
import { startCluster } from '../../../src/cluster/server/startCluster.ts';
import { errorCodes } from '../../../src/formats/protocol/errors.ts';
import { controlClientId, eddyControlApi } from '../../../src/formats/protocol/messages/eddyControl.ts';

describe('EddyControl', () => {
  let server: KafkaServer;
  let profile: ClusterProfile;
  let opened: { close(): Promise<unknown> }[];
  let timeline: Set<ClusterEvent>;

  async function start(brokerCount: number, security?: ListenerSecurity): Promise<void> {
    timeline = new Set();
    server = await startCluster(
      {
        ports: Array.from({ length: brokerCount }, () => 0),
        autoCreateTopics: true,
        defaultPartitions: 1,
        defaultReplicationFactor: 3,
        memoryLimitMebibytes: 64,
        topics: [],
        ...(security && { security }),
      },
      {
        onFailure: (error) => assert.ifError(error),
        log: () => {},
        memoryChanged: () => {},
        applyChange: (request) =>
          handleClusterRequest(server, request, {
            addEvent: (event) => timeline.add(event),
            removeEvent: (event) => timeline.delete(event),
          }),
      },
    );
    opened = [server];
    profile = { id: 'x', name: 'x', bootstrapServers: [`127.0.0.1:${server.nodes[0]?.port}`] };
  }

  function connect(overrides: Partial<ClusterProfile> = {}): ClusterClient {
    const client = new ClusterClient({ profile: { ...profile, ...overrides } });
    opened.unshift(client);
    return client;
  }

  function openPool(clientId: string): ConnectionPool {
    const pool = new ConnectionPool(profile, { clientId });
    opened.unshift(pool);
    return pool;
  }

  async function getControl(service: Pick<ClusterClient, 'eddy'> = connect()): Promise<EddyControl> {
    return (await service.eddy()) ?? assert.fail('the cluster has no control API');
  }

  afterEach(async () => {
    for (const resource of opened) await resource.close();
  });

  it('reports a rejected query with its reason, and mentions the versions', async () => {
    await start(1);
    const query = { type: 'readProgress', newField: 1 } as const;
    await assert.rejects(
      queryEddy(connect(), query, 'progress'),
      /no parameter newField\. .*another version/,
    );
  });

  it('is listed only for the control client', async () => {
    await start(1);
    assert.equal(await openPool('orders-service').supports(eddyControlApi), false);
    assert.equal(await openPool(controlClientId).supports(eddyControlApi), true);
  });

  it('kills, starts and stops the only bootstrap server, and adds the actions to the timeline', async () => {
    await start(3);
    const control = await getControl();
    const actions = [
      ['killNode', 'killed'],
      ['startNode', 'running'],
      ['stopNode', 'stopped'],
    ] as const;
    for (const [type, state] of actions) {
      await control.request({ type, nodeId: 1 }, 'done');
      assert.equal((await control.request({ type: 'status' }, 'status')).nodes[0]?.state, state);
    }
    await assert.rejects(control.request({ type: 'killNode', nodeId: 9 }, 'done'), /There is no broker 9/);
    assert.deepEqual(
      [...timeline].map((event) => event.type === 'nodeAction' && event.request),
      actions.map(([type]) => ({ type, nodeId: 1 })),
    );
  });

  it('does not stop the last running broker', async () => {
    await start(1);
    const control = await getControl();
    await assert.rejects(control.request({ type: 'killNode', nodeId: 1 }, 'done'), /last running broker/);
    assert.equal(server.nodes[0]?.state, 'running');
  });

  it('rejects Kafka writes on a read-only connection, and creates no topic', async () => {
    await start(1);
    const writer = connect();
    const value = Buffer.from('a');
    await writer.produce([{ topic: 'orders', value }]);
    const reader = connect({ readOnly: true, readOnlyReason: 'Why.' });
    const handlers = { onRecord: () => {}, onError: assert.ifError };
    const position = { topic: 'orders', partition: 0, offset: 1 };
    const writes = [
      () => reader.produce([{ topic: 'orders', value }]),
      () => reader.produce([{ topic: 'typo', value }], { acks: '0' }),
      () => reader.deleteTopics(['orders']),
      () => reader.admin.createPartitions('orders', 2),
      () => reader.admin.alterGroupOffsets('billing', [position]),
      () => reader.consume({ groupId: 'billing', topics: ['orders'], from: 'earliest' }, handlers),
    ];
    for (const write of writes) await assert.rejects(write, { name: 'READ_ONLY', message: 'Why.' });
    assert.equal((await reader.admin.deleteRecords([position])).failures[0]?.error.name, 'READ_ONLY');
    const offsets = await reader.offsets(['orders', 'typo']);
    assert.deepEqual(
      offsets.map(({ topic, low, high }) => [topic, low, high]),
      [['orders', 0, 1]],
    );
    assert.deepEqual(await reader.groups(), []);
  });

  it('rejects changes on a read-only connection', async () => {
    await start(1);
    const control = await getControl(connect({ readOnly: true }));
    assert.deepEqual((await control.request({ type: 'diagnose' }, 'diagnosis')).report.findings, []);
    await assert.rejects(control.request({ type: 'reset' }, 'done'), { name: 'READ_ONLY' });
  });

  it('requires Describe for queries and Alter for changes', async () => {
    const users = ['admin', 'reader'].map((name) => ({ name, password: 'secret' }));
    await start(1, {
      sasl: { mechanisms: ['PLAIN'], users, maxReauthMs: 0 },
      authorizer: { superUsers: ['User:admin'], allowsWithoutAcl: false },
    });
    const logIn = (username: string) =>
      connect({ security: { sasl: { mechanism: 'PLAIN', username, password: 'secret' } } });
    const control = await getControl(logIn('reader'));
    const grant = (operation: string) =>
      logIn('admin').admin.createAcls(
        {
          type: 'cluster',
          name: 'kafka-cluster',
          isPrefix: false,
          principal: 'User:reader',
          host: '*',
          isDenied: false,
        },
        [operation],
      );
    const denied = { name: 'CLUSTER_AUTHORIZATION_FAILED' };
    await assert.rejects(control.request({ type: 'status' }, 'status'), denied);
    await grant('Describe');
    await control.request({ type: 'status' }, 'status');
    await assert.rejects(control.request({ type: 'advance', by: '1s' }, 'done'), denied);
    await grant('Alter');
    await control.request({ type: 'advance', by: '1s' }, 'done');
  });

  it('rejects malformed requests with the reason, and keeps running', async () => {
    await start(1);
    const pool = openPool(controlClientId);
    for (const [requestType, json, reason] of [
      ['findPublishers', '{"positions":[null]}', /positions of findPublishers is missing or invalid/],
      ['readHistory', '{"partitions":[{"topic":"a","partition":0}]}', /partitions of readHistory is missing/],
      [
        'readHistory',
        '{"partitions":[{"topic":"a","partition":0,"spans":[{"start":0,"end":1001}]}]}',
        /more than 1000 offsets/,
      ],
      [
        'readHistory',
        '{"partitions":[{"topic":"a","partition":0,"spans":[{"start":1,"end":0}]}]}',
        /must not end before its start/,
      ],
      ['readReplicas', '{"topic":"a","partitions":["0"]}', /partitions of readReplicas is missing/],
      ['readReplicas', `{"topic":"a","partitions":[${new Array(101).fill(0)}]}`, /at most 100 partitions/],
      ['saveSnapshot', '{"path":"x"}', /Unknown request: saveSnapshot/],
      ['status', '{', /must be a JSON object/],
      ['status', `{"a":"${'x'.repeat(5_000)}"}`, /larger than 4096 bytes/],
      ['status', '{"type":"reset"}', /has no parameter type/],
      ['killNode', '{"nodeId":"1"}', /nodeId of killNode is missing or invalid/],
      [
        'injectFault',
        '{"nodeId":1,"fault":{"api":"Fetch","effect":{"kind":"x"}}}',
        /effect of a fault must be/,
      ],
      ['advance', '{"by":"soon"}', /Not a duration/],
    ] as const) {
      const response = await pool.request(eddyControlApi, 'any', {
        requestType,
        parameters: Buffer.from(json),
      });
      assert.equal(response.errorCode, errorCodes.INVALID_REQUEST);
      assert.match(response.errorMessage ?? '', reason);
    }
    assert.equal(server.isReady, true);
  });
});
