import assert from 'node:assert/strict';
import type { ObservedProcess } from '../../../../src/cluster/diagnosis/connections/clientProcess.ts';
import { buildFlowGraph, observeTraffic } from '../../../../src/services/flow/buildFlowGraph.ts';
import type { FlowGroup, FlowInput, FlowPublisher } from '../../../../src/services/flow/flowInput.ts';
import {
  mergeObservations,
  observationIntervalMs,
} from '../../../../src/services/flow/memory/mergeObservations.ts';
import type { Observation } from '../../../../src/services/flow/memory/observation.ts';
import {
  createGroup,
  createInput,
  createPublisher,
  findService,
  type SampleCluster,
  type SampleService,
} from './flowSamples.ts';

const dayMs = 86_400_000;
const orders: ObservedProcess = {
  id: 1,
  pid: 1,
  program: 'orders/main.py',
  folder: '/shop',
  isRunning: true,
};
const billing: ObservedProcess = { ...orders, id: 2, program: 'billing/main.py' };

function createShop(traffic?: Partial<SampleCluster>, code: SampleService = {}): FlowInput {
  return {
    ...createInput({ orders: code }, traffic && { topics: { events: 1, audit: 1 }, ...traffic }),
    services: ['orders', 'billing'].map((name) => ({ name, root: '/shop', folder: name })),
  };
}

function publish(process: ObservedProcess | undefined, clientId = 'sarama'): FlowPublisher {
  return { ...createPublisher(clientId, 'events'), process };
}

function consume(process: ObservedProcess, groupId = 'clerks', topic = 'events'): FlowGroup {
  return { ...createGroup(groupId, [topic]), processes: [{ groupId, process }] };
}

function record(
  input: FlowInput,
  observations: readonly Observation[] = [],
  now = dayMs,
): readonly Observation[] {
  const live = observeTraffic({ ...input, observations });
  return mergeObservations(observations, live, new Set(['/shop/orders', '/shop/billing']), now);
}

function listRemembered(observations: readonly Observation[], input = createShop()): readonly string[] {
  const { edges } = buildFlowGraph({ ...input, observations });
  return edges
    .filter(({ lastSeenAt }) => lastSeenAt !== undefined)
    .map(({ id }) => id.replace('service:', ''));
}

describe('remembered traffic', () => {
  it('keeps an arrow with its date, and without a warning', () => {
    const running = createShop({ publishers: [publish(orders)] });
    const observations = record(running);
    assert.deepEqual(listRemembered(observations, running), []);
    for (const input of [createShop(), createShop({ topics: {} })]) {
      const { nodes, edges } = buildFlowGraph({ ...input, observations });
      assert.partialDeepStrictEqual(edges, [{ id: 'service:orders publishes events', lastSeenAt: dayMs }]);
      assert.deepEqual(
        nodes.map(({ needsAttention }) => needsAttention),
        [false, false],
      );
    }
  });

  it('keeps the owner of a group or a chosen client ID, but not of a default one', () => {
    const observations = record(
      createShop({ groups: [consume(orders)], publishers: [publish(orders), publish(orders, 'till')] }),
    );
    const groups = [createGroup('clerks', ['events'], { status: 'stopped' })];
    const input = createShop({ groups, publishers: [publish(undefined), publish(undefined, 'till')] });
    const service = findService(buildFlowGraph({ ...input, observations }), 'orders');
    assert.deepEqual(service?.groups, [{ id: 'clerks', match: 'remembered', lastSeenAt: dayMs }]);
    assert.deepEqual(service?.clients, [{ id: 'till', match: 'remembered', lastSeenAt: dayMs }]);
    assert.deepEqual(record(input, observations, 2 * dayMs), observations);
  });

  it('keeps an owner for each topic of a shared client ID', () => {
    const publishers = [publish(orders, 'till'), { ...publish(billing, 'till'), topic: 'audit' }];
    const observations = record(createShop({ publishers }));
    const input = createShop({
      publishers: publishers.map((publisher) => ({ ...publisher, process: undefined })),
    });
    const graph = buildFlowGraph({ ...input, observations });
    for (const name of ['orders', 'billing'])
      assert.deepEqual(findService(graph, name)?.clients, [
        { id: 'till', match: 'remembered', lastSeenAt: dayMs },
      ]);
  });

  it('marks a topic that neither the code, the cluster nor a subscription has', () => {
    const observations = record(createShop({ publishers: [publish(orders)] }));
    const isMarked = (input: FlowInput): boolean =>
      buildFlowGraph({ ...input, observations }).nodes.some(
        (node) => node.type === 'topic' && node.isOnlyRemembered,
      );
    assert.ok(isMarked(createShop({ topics: {} })));
    assert.ok(!isMarked(createShop({})));
    assert.ok(!isMarked(createShop({ topics: {} }, { writes: ['events'] })));
    assert.ok(!isMarked(createShop({ topics: {}, groups: [consume(billing)] })));
  });

  it('keeps the programs of one folder apart', () => {
    const groups = [consume({ ...orders, program: 'orders/sorter.py' })];
    const publishers = [publish({ ...billing, program: 'orders/printer.py' })];
    const observations = record(createShop({ groups, publishers }), record(createShop({ publishers })));
    assert.deepEqual(listRemembered(observations), ['printer publishes events', 'sorter reads events']);
  });

  it('stores no inference, tool, test runner or client of Eddy', () => {
    const guessed = { groups: [createGroup('orders-group', ['events'])], publishers: [publish(undefined)] };
    assert.deepEqual(record(createShop(guessed, { reads: ['events'], writes: ['events'] })), []);
    const runner = { ...billing, program: 'pytest' };
    const groups = [consume(runner), createGroup('practice', ['events'], { clientId: 'eddy' })];
    const publishers = [publish(orders, 'eddy'), publish(orders, 'kcat'), publish(runner, 'till')];
    assert.deepEqual(
      record(
        createShop(
          { groups, publishers },
          { groupIds: ['clerks', 'practice'], clientIds: ['till'], reads: [''] },
        ),
      ),
      [],
    );
  });

  it('limits random IDs', () => {
    const recordAll = (ids: readonly string[]) =>
      record(createShop({ groups: ids.map((id) => consume(orders, id)) }));
    assert.equal(recordAll(['cache-9f3a1c7e', 'cache-1767000000']).length, 1);
    assert.equal(recordAll([...'abcdefghijklmnop']).length, 10);
  });

  it('dates a disconnected publisher only once, and expires it', () => {
    const observations = record(createShop({ publishers: [publish(orders)] }));
    const stopped = createShop({ publishers: [{ ...publish(orders), isConnected: false }] });
    assert.deepEqual(record(stopped, observations, 90 * dayMs), observations);
    assert.deepEqual(record(createShop(), observations, 91 * dayMs), []);
  });
});

describe('evidence against remembered traffic', () => {
  const running = createShop({ groups: [consume(orders)] });

  it('replaces the owner and the topics of a group', () => {
    const listAfter = (group: FlowGroup) =>
      listRemembered(record(createShop({ groups: [group] }), record(running)));
    assert.deepEqual(listAfter(consume(billing)), ['billing reads events']);
    assert.deepEqual(listAfter(consume(orders, 'clerks', 'audit')), ['orders reads audit']);
  });

  it('does not give the group of another program to its earlier owner', () => {
    const input = createShop({ groups: [consume({ ...orders, folder: '/other' })] });
    assert.deepEqual(
      findService(buildFlowGraph({ ...input, observations: record(running) }), 'orders')?.groups,
      [],
    );
  });

  it('neither shows nor replaces the observations of another project', () => {
    const foreign = record(running).map((observation) => ({ ...observation, folder: '/other/orders' }));
    assert.deepEqual(listRemembered(foreign), []);
    assert.equal(record(running, foreign).length, 2);
  });

  it('follows an assignment and its removal', () => {
    const assignments = [{ kind: 'group', id: 'clerks', service: 'billing', root: '/shop' }] as const;
    assert.deepEqual(listRemembered(record(running), { ...createShop(), assignments }), [
      'billing reads events',
    ]);
    assert.deepEqual(listRemembered(record({ ...running, assignments })), []);
  });

  it('remembers an arrow again if a later run shows it, although the code no longer does', () => {
    const before = record(createShop({ groups: [consume(orders)] }, { reads: ['events'] }));
    assert.deepEqual(listRemembered(record(running, before, dayMs + observationIntervalMs)), []);
    assert.deepEqual(listRemembered(record(running, before, 2 * dayMs)), ['orders reads events']);
  });

  it('hides an arrow whose code was removed while the application ran', () => {
    const before = record(createShop({ groups: [consume(orders)] }, { reads: ['events'] }));
    const observations = record(running, before);
    assert.deepEqual(listRemembered(observations), []);
    assert.deepEqual(listRemembered(observations, createShop(undefined, { reads: [''] })), [
      'orders reads events',
    ]);
  });
});
