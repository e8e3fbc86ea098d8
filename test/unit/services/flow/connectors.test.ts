/** Tests how the flow graph shows Kafka Connect. */
import assert from 'node:assert/strict';
import type { ConnectorState, ConnectState } from '../../../../src/cluster/diagnosis/connect/connectState.ts';
import { buildFlowGraph } from '../../../../src/services/flow/buildFlowGraph.ts';
import { findFlowPath } from '../../../../src/services/flow/findFlowPath.ts';
import type { FlowInput } from '../../../../src/services/flow/flowInput.ts';
import { ServiceNames } from '../../../../src/services/flow/serviceNames.ts';
import {
  createGroup,
  createInput,
  createPublisher,
  findService,
  findTopic,
  listEdges,
  type SampleCluster,
} from './flowSamples.ts';

function createConnector(name: string, taskState = 'RUNNING'): ConnectorState {
  const tasks = [{ id: 0, state: taskState, workerId: 'worker' }];
  return { name, statusTopic: 'states', state: 'RUNNING', tasks, topics: ['orders', 'deleted'] };
}

const connect: ConnectState = {
  connectors: [createConnector('outbox'), createConnector('archive')],
  workerTopics: [{ topic: 'states', role: 'status' }],
};
const sourceId = 'connector-producer-outbox-0';

function createStack(
  changes: Partial<SampleCluster> = {},
  services: Parameters<typeof createInput>[0] = {},
): FlowInput {
  return createInput(services, {
    topics: { orders: 1, rejected: 0, states: 4, '__debezium-heartbeat.shop': 1 },
    groups: [
      { ...createGroup('workers', []), protocolType: 'connect' },
      createGroup('shop-schemahistory', [], { status: 'stopped' }),
      createGroup('connect-archive', ['orders'], { clientId: 'connector-consumer-archive-0', from: 1 }),
    ],
    publishers: [
      createPublisher(sourceId, 'orders'),
      createPublisher(sourceId, '__debezium-heartbeat.shop'),
      createPublisher('connector-producer-outbox-1', 'orders'),
      createPublisher('connector-dlq-producer-archive-0', 'rejected'),
      createPublisher('workers-statuses', 'states'),
    ],
    connect,
    ...changes,
  });
}

describe('connectors in the flow graph', () => {
  it('draws one node per connector, and none for the worker or a configuration file', () => {
    const graph = buildFlowGraph(createStack({}, { deploy: { named: ['orders', 'states'] } }));
    assert.deepEqual(
      graph.nodes.map(({ name }) => name),
      ['archive', 'outbox', 'orders', 'rejected'],
    );
    assert.deepEqual(listEdges(graph), [
      'archive publishes rejected',
      'archive reads orders',
      'outbox publishes orders',
    ]);
    assert.deepEqual(
      graph.workerTopics?.map(({ name }) => name),
      ['states'],
    );
  });

  it('has no reading for the election of workers or schema registries', () => {
    const groups = ['connect', 'sr'].map((protocolType) => ({
      ...createGroup(protocolType, []),
      protocolType,
      progress: undefined,
    }));
    assert.deepEqual(buildFlowGraph(createStack({ groups })).readings, []);
  });

  it('infers no service for a source or a stopped sink', () => {
    const groups = [createGroup('connect-archive', ['orders'], { status: 'stopped' })];
    const graph = buildFlowGraph(
      createStack({ groups }, { shop: { reads: ['orders'], writes: ['orders'] } }),
    );
    const shop = findService(graph, 'shop');
    assert.deepEqual([shop?.groups, shop?.clients], [[], []]);
  });

  it('takes the arrows from the active topics if publishers are invisible', () => {
    const graph = buildFlowGraph(createStack({ publishers: undefined }));
    assert.deepEqual(listEdges(graph), ['archive reads orders', 'outbox publishes orders']);
  });

  it('shows findings on a failed connector and on a worker topic', () => {
    const findings = [
      { id: 'failed-connector states outbox', subject: {}, label: 'failed', message: 'disk full' },
      { subject: { topic: 'states' }, label: 'uncompacted', message: '' },
    ];
    const connectors = [createConnector('outbox', 'FAILED')];
    const graph = buildFlowGraph(createStack({ findings, connect: { ...connect, connectors } }));
    const { connectorState, state, needsAttention, problem } = findService(graph, 'outbox') ?? {};
    assert.deepEqual(
      [connectorState, state, needsAttention, problem?.message],
      ['FAILED', 'notRunning', true, 'disk full'],
    );
    assert.equal(findTopic(graph, 'states')?.problem?.label, 'uncompacted');
  });

  it('does not show the last status of a crashed worker as running', () => {
    const node = findService(
      buildFlowGraph(createStack({ connect: { ...connect, hasWorker: false } })),
      'outbox',
    );
    assert.deepEqual([node?.connectorState, node?.state], ['noWorker', 'notRunning']);
  });

  it('names the connectors of a message', () => {
    const input = createStack();
    const message = { topic: 'orders', partition: 0, offset: 0, clientId: sourceId };
    const groups = input.cluster?.groups ?? [];
    const deliveries = groups.map(
      ({ groupId }) => ({ group: groupId, state: 'received', count: 1, isExceptional: false }) as const,
    );
    const path = findFlowPath(buildFlowGraph(input), groups, [{ ...message, deliveries }]);
    assert.deepEqual(path.nodeIds, ['connector:archive', 'connector:outbox', 'topic:orders']);
    const names = new ServiceNames(input);
    assert.equal(names.findPublisher('orders', sourceId, undefined), 'outbox');
    assert.equal(names.findGroup('orders', 'connect-archive').service, 'archive');
  });
});
