/** Tests the order of evidence where corrections, traffic, remembered traffic and code disagree. */
import assert from 'node:assert/strict';
import type { ServiceLocation } from '../../../../src/analysis/workspace/model/topicMap.ts';
import { buildFlowGraph, observeTraffic } from '../../../../src/services/flow/buildFlowGraph.ts';
import type { FlowGroup, FlowInput } from '../../../../src/services/flow/flowInput.ts';
import { FlowOwners } from '../../../../src/services/flow/flowOwners.ts';
import type { Observation } from '../../../../src/services/flow/memory/observation.ts';
import { createGroup, createInput, createPublisher, listEdges, type SampleCluster } from './flowSamples.ts';

const shop = { name: 'shop', root: '/app', folder: 'shop' };
const listener: ServiceLocation = {
  service: 'shop',
  act: 'reads',
  name: 'orders',
  path: 'shop/main.py',
  line: 0,
  groupId: { kind: 'known', value: 'clerks', source: { path: 'shop/main.py', line: 0 } },
};
const observation: Observation = {
  folder: '/app/shop',
  kind: 'group',
  id: 'clerks',
  topic: 'orders',
  match: 'process',
  wasInCode: false,
  seenAt: 5,
};
const observations = [observation];
const process = { id: 1, pid: 1, program: 'shop/main.py', folder: '/app', isRunning: true };

function createShop(input: Partial<FlowInput>, traffic: Partial<SampleCluster> = {}): FlowInput {
  return {
    ...createInput({}, { topics: { orders: 1, refunds: 1 }, ...traffic }),
    services: [shop],
    ...input,
  };
}

function consume(topic: string, program = process.program): FlowGroup {
  const group = createGroup('clerks', [topic]);
  return {
    ...group,
    members: group.members.map((member) => ({ ...member, subscribedTopics: [topic] })),
    processes: [{ groupId: 'clerks', process: { ...process, program } }],
  };
}

describe('the evidence for an arrow', () => {
  it('hides a denied arrow that is remembered, with or without traffic', () => {
    const arrow = { ...shop, kind: 'arrow', service: 'shop', role: 'reads', topic: 'orders' } as const;
    for (const denial of [arrow, { kind: 'topic', topic: 'orders', root: '/app' } as const]) {
      for (const groups of [[], [consume('orders')]]) {
        const graph = buildFlowGraph(createShop({ observations, denials: [denial] }, { groups }));
        assert.deepEqual(graph.edges, []);
        assert.equal(graph.readings.length, groups.length);
      }
    }
  });

  it('confirms an inferred use by live or remembered traffic', () => {
    const locations = [{ ...listener, isServiceInferred: true } as const];
    const graphs = [
      createShop({ locations }),
      createShop({ locations, observations }),
      createShop({ locations }, { groups: [consume('orders')] }),
    ].map(buildFlowGraph);
    assert.deepEqual(
      graphs.map(({ edges }) => edges[0]?.isInferred),
      [true, undefined, undefined],
    );
    assert.deepEqual(
      graphs.map((graph) => new FlowOwners(graph).isObserved(listener)),
      [false, true, true],
    );
  });

  it('contradicts a remembered listener, but not an arrow that the user has stated', () => {
    const isUnsubscribed = (use: ServiceLocation): boolean => {
      const locations = [use, { ...listener, name: 'refunds' }];
      const input = createShop({ locations, observations }, { groups: [consume('refunds')] });
      return new FlowOwners(buildFlowGraph(input)).isUnsubscribed(use);
    };
    assert.equal(isUnsubscribed(listener), true);
    assert.equal(
      isUnsubscribed({ ...listener, path: '.eddy/services.json', groupId: { kind: 'unknown' } }),
      false,
    );
  });
});

describe('the evidence for an owner', () => {
  const job = { groups: [consume('orders', 'shop/job/main.py')] };

  it('gives a process to a stated folder without known code', () => {
    const input = createShop({ services: [shop, { ...shop, name: 'job', folder: 'shop/job' }] }, job);
    assert.deepEqual(listEdges(buildFlowGraph(input)), ['job reads orders']);
    assert.partialDeepStrictEqual(observeTraffic(input), [{ folder: '/app/shop/job' }]);
  });

  it('does not give the process of a denied service to the service around it', () => {
    const input = createShop({ denials: [{ kind: 'service', root: '/app', folder: 'shop/job' }] }, job);
    assert.deepEqual(listEdges(buildFlowGraph(input)), ['clerks reads orders']);
    assert.deepEqual(observeTraffic(input), []);
  });

  it('still matches a service inside a denied folder', () => {
    const input = createShop({ denials: [{ kind: 'service', root: '/app', folder: '.' }] }, job);
    assert.deepEqual(listEdges(buildFlowGraph(input)), ['shop reads orders']);
  });

  it("does not remember a connector whose worker runs in a service's folder", () => {
    const publishers = [{ ...createPublisher('connector-producer-outbox-0', 'orders'), process }];
    const input = createShop({}, { publishers });
    assert.deepEqual(listEdges(buildFlowGraph(input)), ['outbox publishes orders']);
    assert.deepEqual(observeTraffic(input), []);
  });

  it('remembers a publisher that has exited, if its process or an assignment identifies it', () => {
    const exited = createPublisher('rdkafka', 'orders', false);
    const assignments = [{ kind: 'client', id: 'rdkafka', service: 'shop', root: '/app' }] as const;
    const inputs = [
      createShop({}, { publishers: [exited] }),
      createShop({}, { publishers: [{ ...exited, process: { ...process, isRunning: false } }] }),
      createShop({ assignments }, { publishers: [exited] }),
    ];
    assert.deepEqual(
      inputs.map((input) => observeTraffic(input).length),
      [0, 1, 1],
    );
  });
});
