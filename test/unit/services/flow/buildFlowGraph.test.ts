/** Tests how the graph joins code with traffic, and folds derived topics. */
import assert from 'node:assert/strict';
import { buildFlowGraph } from '../../../../src/services/flow/buildFlowGraph.ts';
import {
  createGroup,
  createInput,
  createPublisher,
  findService,
  findTopic,
  listEdges,
} from './flowSamples.ts';

const build = (...sample: Parameters<typeof createInput>) => buildFlowGraph(createInput(...sample));
const billing = { reads: ['orders'], groupIds: ['invoices'] };
const topics = { orders: 5 };
const stopped = { status: 'stopped' } as const;

describe('buildFlowGraph: code', () => {
  it('shows the cycle of a saga before a cluster runs', () => {
    const graph = build({
      order: { writes: ['orders'], reads: ['payments'] },
      payment: { reads: ['orders'], writes: ['payments'] },
      scripts: { named: ['orders', 'other'] },
    });
    assert.deepEqual(listEdges(graph), [
      'order publishes orders (code)',
      'order reads payments (code)',
      'payment publishes payments (code)',
      'payment reads orders (code)',
    ]);
    assert.deepEqual(
      graph.nodes.map(({ state }) => state),
      Array(4).fill('unknown'),
    );
  });

  it('marks missing topics, and omits internal topics', () => {
    const graph = build({ billing }, { topics: { __consumer_offsets: 1, _schemas: 1, _mine: 0 } });
    assert.deepEqual(
      graph.nodes.map(({ name, state }) => `${name} ${state}`),
      ['billing notRunning', '_mine exists', 'orders missing'],
    );
  });

  it('keeps a direction unknown until the traffic shows it', () => {
    const code = { billing: { unknown: ['orders'], groupIds: ['invoices'] } };
    assert.deepEqual(listEdges(build(code, { topics })), ['billing unknown orders (code)']);
    assert.deepEqual(listEdges(build(code, { topics, groups: [createGroup('invoices', ['orders'])] })), [
      'billing reads orders',
    ]);
  });

  it('draws no arrow for an unresolved topic, and reports that arrows may be missing', () => {
    const graph = build({ audit: { reads: [''] } }, { topics, groups: [createGroup('x', ['orders'])] });
    assert.deepEqual(listEdges(graph), ['x reads orders']);
    assert.equal(findService(graph, 'audit')?.unresolvedUses?.length, 1);
    assert.equal(findService(graph, 'audit')?.state, 'unknown');
  });
});

describe('buildFlowGraph: groups', () => {
  for (const [groupId, service, match] of [
    ['invoices', billing, 'declaredId'],
    ['invoices-server', billing, 'declaredId'],
    ['billing-group', billing, 'similarName'],
    ['x', { reads: ['orders'] }, 'sameTopics'],
    ['x', billing, undefined],
    ['console-consumer-1', { reads: ['orders'] }, undefined],
  ] as const) {
    it(`matches the group ${groupId} as ${match}`, () => {
      const graph = build({ billing: service }, { topics, groups: [createGroup(groupId, ['orders'])] });
      assert.deepEqual(findService(graph, match ? 'billing' : groupId)?.groups, [{ id: groupId, match }]);
    });
  }

  it('infers nothing if two groups could be the service', () => {
    const groups = [createGroup('x', ['orders']), createGroup('y', ['orders'])];
    const graph = build({ billing: { reads: ['orders'] } }, { topics, groups });
    assert.deepEqual(listEdges(graph), ['billing reads orders (code)', 'x reads orders', 'y reads orders']);
    assert.equal(findService(graph, 'billing')?.state, 'unknown');
  });

  it('separates services with the same group ID by their topics', () => {
    const code = { billing, mail: { ...billing, reads: ['mails'] }, stock: { ...billing, reads: ['mails'] } };
    const graph = build(code, { topics, groups: [createGroup('invoices', ['orders', 'mails'])] });
    assert.deepEqual(
      listEdges(graph).filter((edge) => !edge.endsWith('(code)')),
      ['billing reads orders', 'invoices reads mails'],
    );
  });

  it('assigns the reply topic of NestJS to the service that sends the request', () => {
    const code = { billing, shop: { writes: ['orders'], groupIds: ['invoices'] } };
    const groups = [
      createGroup('invoices-client', ['orders.reply']),
      createGroup('invoices-server', ['orders']),
    ];
    assert.deepEqual(listEdges(build(code, { topics, groups })), [
      'billing publishes orders.reply (code)',
      'billing reads orders',
      'shop publishes orders (code)',
      'shop reads orders.reply',
    ]);
  });

  it('shows a service as not running if its member has left or disconnected, or belongs to Eddy', () => {
    const disconnected = {
      ...createGroup('invoices', ['orders'], stopped),
      members: createGroup('', ['orders']).members,
    };
    const practice = createGroup('invoices', ['orders'], { clientId: 'practice-1' });
    for (const group of [createGroup('invoices', ['orders'], stopped), disconnected, practice]) {
      const service = findService(build({ billing }, { topics, groups: [group] }), 'billing');
      assert.deepEqual([service?.state, service?.consumerCount], ['notRunning', 0]);
    }
  });

  it('reports a service without a group as not running only if all groups are listed', () => {
    const states = (['complete', 'filtered', 'unavailable'] as const).map(
      (groupCompleteness) => findService(build({ billing }, { topics, groupCompleteness }), 'billing')?.state,
    );
    assert.deepEqual(states, ['notRunning', 'unknown', 'unknown']);
  });

  it('shows a practice group under its own name', () => {
    const groups = [createGroup('x', ['orders'], { clientId: 'practice-1' })];
    assert.equal(
      findService(build({ billing: { reads: ['orders'] } }, { topics, groups }), 'x (Eddy)')?.isEddy,
      true,
    );
  });

  it('lists problems first, and reports no problem for a group without progress', () => {
    const groups = [
      createGroup('a', ['orders']),
      { ...createGroup('b', ['orders']), progress: undefined },
      createGroup('invoices', ['orders'], { status: 'retrying', next: 3, waiting: 2 }),
    ];
    const graph = build({ billing }, { topics, groups });
    assert.deepEqual(
      graph.readings.map((reading) => [reading.groupId, reading.needsAttention, reading.isUnmeasured]),
      [
        ['invoices', true, false],
        ['a', false, false],
        ['b', false, true],
      ],
    );
    assert.deepEqual(graph.readings[0]?.message, { topic: 'orders', partition: 0, offset: 3 });
    assert.equal(findService(graph, 'billing')?.needsAttention, true);
  });
});

describe('buildFlowGraph: publishers', () => {
  const shop = { writes: ['orders'], clientIds: ['web'], transactionalIds: ['tx-'] };

  for (const [publisher, match] of [
    [createPublisher('web-producer-1', 'orders'), 'declaredId'],
    [createPublisher('web-client', 'orders'), 'declaredId'],
    [createPublisher('web', undefined), 'declaredId'],
    [{ ...createPublisher('producer-tx-0', 'orders'), transactionalId: 'tx-0' }, 'declaredId'],
    [createPublisher('shop-producer-1', 'orders'), 'similarName'],
    [createPublisher('producer-1', 'orders'), 'sameTopics'],
  ] as const) {
    it(`matches the client ${publisher.clientId} as ${match}`, () => {
      const service = findService(build({ shop }, { topics, publishers: [publisher] }), 'shop');
      assert.deepEqual([service?.state, service?.clients], ['running', [{ id: publisher.clientId, match }]]);
    });
  }

  it('does not merge the programs that share a default client ID', () => {
    const publishers = ['orders', 'a', 'b'].map((topic) => createPublisher('rdkafka', topic));
    const graph = build(
      { shop, x: { writes: ['a'] }, y: { writes: ['a'] } },
      { topics: { orders: 1, a: 1, b: 1 }, publishers },
    );
    assert.deepEqual(
      graph.edges.filter(({ isSeen }) => isSeen).map(({ id }) => id),
      ['client:rdkafka:a publishes a', 'client:rdkafka:b publishes b', 'service:shop publishes orders'],
    );
    assert.equal(findService(graph, 'x')?.state, 'unknown');
  });

  it('does not know the state of a publisher without a connection', () => {
    for (const publishers of [undefined, [], [createPublisher('web', 'orders', false)]])
      assert.equal(findService(build({ shop }, { topics, publishers }), 'shop')?.state, 'unknown');
  });

  it('shows the messages of Eddy and of tools under their own names', () => {
    const publishers = ['eddy', 'eddy-control', 'console-producer'].map((id) =>
      createPublisher(id, 'orders'),
    );
    const graph = build(
      { shop },
      { topics, publishers: [...publishers, createPublisher('eddy-probe', undefined)] },
    );
    assert.deepEqual(listEdges(graph), [
      'Eddy publishes orders',
      'console-producer publishes orders',
      'shop publishes orders (code)',
    ]);
  });
});

describe('buildFlowGraph: folding', () => {
  for (const [name, kind] of [
    ['orders-retry-2000', 'retry'],
    ['orders.retry.5m', 'retry'],
    ['orders-dlt', 'deadLetter'],
    ['orders.DLT', 'deadLetter'],
    ['dlq.orders', 'deadLetter'],
    ['orders.invoices.dlq', 'deadLetter'],
    ['error.orders.invoices', 'deadLetter'],
  ] as const) {
    it(`folds ${name}`, () => {
      const graph = build({ billing }, { topics: { orders: 1, [name]: 2 } });
      assert.deepEqual(findTopic(graph, 'orders')?.foldedTopics, [
        { name, kind, messageCount: 2, facts: undefined },
      ]);
      assert.equal(findTopic(graph, 'orders')?.needsAttention, kind === 'deadLetter');
      assert.equal(findTopic(graph, name), undefined);
    });
  }

  it('folds the retry groups of Spring, and draws no arrow for a retry', () => {
    const groups = ['', '-retry-0', '-dlt'].map((suffix) =>
      createGroup(`invoices${suffix}`, [`orders${suffix}`], { waiting: 1 }),
    );
    const publishers = [createPublisher('producer-1', 'orders-retry-0')];
    const graph = build(
      { billing },
      { topics: { orders: 1, 'orders-retry-0': 1, 'orders-dlt': 0 }, groups, publishers },
    );
    assert.deepEqual(listEdges(graph), ['billing reads orders']);
    assert.deepEqual(
      graph.readings.map(({ waiting, foldedGroups }) => [waiting, foldedGroups]),
      [[3, ['invoices-dlt', 'invoices-retry-0']]],
    );
    assert.equal(findService(graph, 'billing')?.consumerCount, 1);
  });

  it('does not fold a dead-letter topic that another service reads', () => {
    const graph = build(
      { billing, alerts: { reads: ['orders-dlt'] } },
      { topics: { orders: 1, 'orders-dlt': 1 } },
    );
    assert.deepEqual(listEdges(graph), ['alerts reads orders-dlt (code)', 'billing reads orders (code)']);
    assert.equal(findTopic(graph, 'orders-dlt')?.needsAttention, true);
  });

  it('folds the internal topics of a Streams application, and finds its producer', () => {
    const clientId = 'app-0a1b2c3d-0000-4000-8000-0123456789ab-StreamThread-1-producer';
    const graph = build(
      {},
      {
        topics: {
          orders: 1,
          totals: 1,
          'app-sum-changelog': 1,
          'app-sum-repartition': 1,
          'site-changelog': 1,
        },
        groups: [createGroup('app', ['orders', 'app-sum-repartition'])],
        publishers: ['totals', 'app-sum-changelog'].map((topic) => createPublisher(clientId, topic)),
      },
    );
    assert.deepEqual(listEdges(graph), ['app publishes totals', 'app reads orders']);
    assert.equal(findService(graph, 'app')?.foldedTopics.length, 2);
    assert.equal(findTopic(graph, 'site-changelog')?.state, 'exists');
  });
});
