import assert from 'node:assert/strict';
import type { ObservedProcess } from '../../../../src/cluster/diagnosis/connections/clientProcess.ts';
import { buildFlowGraph } from '../../../../src/services/flow/buildFlowGraph.ts';
import { findPublishingService } from '../../../../src/services/flow/findPublishingService.ts';
import type { FlowGroup, FlowInput, FlowPublisher } from '../../../../src/services/flow/flowInput.ts';
import { createGroup, createInput, createPublisher, findService, listEdges } from './flowSamples.ts';

let processCount = 0;

function start(program?: string, folder?: string): ObservedProcess {
  return { id: ++processCount, pid: processCount, program, folder, isRunning: true };
}

function publish(process: ObservedProcess, topic = 'events', clientId = 'sarama'): FlowPublisher {
  return { ...createPublisher(clientId, topic), process };
}

function consume(process: ObservedProcess, group: FlowGroup): FlowGroup {
  return { ...group, processes: [{ groupId: group.groupId, process }] };
}

function createShop(publishers: readonly FlowPublisher[], groups: readonly FlowGroup[] = []): FlowInput {
  const input = createInput(
    { orders: { writes: ['events'] }, billing: { writes: ['events'], clientIds: ['till'] } },
    { topics: { events: 1, audit: 1 }, publishers, groups },
  );
  return {
    ...input,
    locations: input.locations.map((use) => ({
      ...use,
      path: `${use.service}/com/${use.service}/Sender.java`,
    })),
    services: ['orders', 'billing'].map((name) => ({ name, root: '/shop', folder: name })),
  };
}

function listSeen(input: FlowInput): readonly string[] {
  return listEdges(buildFlowGraph(input)).filter((edge) => !edge.endsWith('(code)'));
}

describe('the name of a process in the flow graph', () => {
  for (const [program, folder, name] of [
    ['orders/target/orders.jar', '/shop', 'orders'],
    ['com.billing.App', '/shop', 'billing'],
    ['com.other.App', '/shop/billing', 'billing'],
    ['main', '/shop/orders', 'orders'],
    ['bin/billing', '/shop', 'billing'],
    ['orders.worker', '/shop', 'orders'],
    ['/usr/bin/uvicorn', '/shop/orders', 'orders'],
    ['/usr/bin/kcat', '/shop/orders', 'sarama'],
    ['node_modules/.bin/jest', '/shop/orders', 'sarama'],
    ['target/surefire/surefirebooter1.jar', '/shop/orders', 'sarama'],
    ['src/main.js', '/elsewhere/importer', 'importer'],
    [undefined, undefined, 'sarama'],
  ]) {
    it(`is ${name} for ${program} in ${folder}`, () => {
      assert.deepEqual(listSeen(createShop([publish(start(program, folder))])), [`${name} publishes events`]);
    });
  }

  it('is the service that declares the main class, if several share its package', () => {
    const input = createShop([publish(start('com.Till', '/shop'))]);
    const services = [
      { name: 'orders', root: '/shop', folder: 'orders', mainClasses: ['com.Intake'] },
      { name: 'billing', root: '/shop', folder: 'billing', mainClasses: ['com.Till'] },
    ];
    assert.deepEqual(listSeen({ ...input, services }), ['billing publishes events']);
  });

  it('is shared by two instances, and differs between services with one client ID', () => {
    const publishers = ['orders', 'orders', 'billing'].map((name) => publish(start('main', `/shop/${name}`)));
    assert.deepEqual(listSeen(createShop(publishers)), [
      'billing publishes events',
      'orders publishes events',
    ]);
    const findName = (count: number): string | undefined =>
      findPublishingService(buildFlowGraph(createShop(publishers.slice(0, count))), 'events', 'sarama');
    assert.deepEqual([findName(2), findName(3)], ['orders', undefined]);
  });

  it('ranks below an assignment, and above a declared ID', () => {
    const input = createShop([publish(start('main', '/shop/orders'), 'events', 'till')]);
    assert.deepEqual(listSeen(input), ['orders publishes events']);
    const assignments = [{ kind: 'client', id: 'till', service: 'billing' }] as const;
    assert.deepEqual(listSeen({ ...input, assignments }), ['billing publishes events']);
  });

  it('does not merge the services that one program runs', () => {
    const process = start('all.js', '/shop');
    const input = createShop(['till', 'orders'].map((id) => publish(process, 'events', id)));
    assert.deepEqual(listSeen(input), ['billing publishes events', 'orders publishes events']);
  });

  it('is that of its group if only the PID is known', () => {
    const process = start();
    const input = createShop([publish(process)], [consume(process, createGroup('mail', ['audit']))]);
    assert.deepEqual(listSeen(input), ['mail publishes events', 'mail reads audit']);
  });

  it('differs between two programs in one folder', () => {
    const group = consume(start('labels/main.py', '/shop/orders'), createGroup('g', ['events']));
    const graph = buildFlowGraph(createShop([publish(start('intake.py', '/shop/orders'))], [group]));
    assert.deepEqual(listEdges(graph), [
      'billing publishes events (code)',
      'intake publishes events',
      'labels reads events',
    ]);
    assert.equal(findService(graph, 'labels')?.parent, 'orders');
  });

  for (const [first, second, ...names] of [
    ['target/intake-1.0-SNAPSHOT.jar', 'target/labels-1.0-SNAPSHOT.jar', 'intake', 'labels'],
    ['bin/labels', 'bin/orders', 'labels', 'orders'],
    ['Intake.java', 'Labels.java', 'Intake', 'Labels'],
    ['intake-1.0.jar', 'intake-1.1.jar', 'orders'],
    ['intake', '__debug_bin123', 'orders'],
    ['intake', 'tmp/main', 'orders'],
    ['intake.jar', 'com.orders.App', 'orders'],
    ['intake.jar', 'Main', 'orders'],
  ]) {
    it(`is ${names.join(' and ')} for ${first} and ${second} in one folder`, () => {
      const publishers = [first, second].map((program) => publish(start(program, '/shop/orders')));
      const expected = names.map((name) => `${name} publishes events`);
      assert.deepEqual(listSeen(createShop(publishers)), expected);
    });
  }

  it('is found in a workspace that was opened through a symbolic link', () => {
    const linkedRoots = [{ root: '/shop', realPath: '/disk/store' }];
    for (const program of ['orders/send.js', '/shop/orders/send.js', 'com.orders.App']) {
      const input = createShop([publish(start(program, '/disk/store'))]);
      assert.deepEqual(listSeen({ ...input, linkedRoots }), ['orders publishes events']);
    }
  });

  it('differs between the members of one group that read different topics', () => {
    const members = [
      { memberId: 'orders', clientId: 'sarama', assignment: [{ topic: 'audit' }] },
      { memberId: 'billing', clientId: 'sarama', assignment: [{ topic: 'events' }] },
    ];
    const processes = members.map(({ memberId }) => ({
      groupId: 'g',
      memberId,
      process: start('main', `/shop/${memberId}`),
    }));
    const group = { ...createGroup('g', ['audit', 'events']), members, processes };
    assert.deepEqual(listSeen(createShop([], [group])), ['billing reads events', 'orders reads audit']);
  });

  it('is marked as silent while a frozen member and its producer are still connected', () => {
    const process = start('main', '/shop/orders');
    const group = createGroup('g', ['audit'], { status: 'not-committing', fact: { type: 'silent', at: 0 } });
    const input = createShop([{ ...publish(process), rate: 0 }], [consume(process, group)]);
    assert.equal(findService(buildFlowGraph(input), 'orders')?.processState, 'silent');
  });

  it('is marked as silent or exited after its group has stopped', () => {
    const states = [true, false, undefined].map((isRunning) => {
      const process = { ...start('main', '/shop/orders'), isRunning };
      const group = consume(process, createGroup('g', ['audit'], { status: 'stopped' }));
      const node = findService(buildFlowGraph(createShop([], [group])), 'orders');
      return `${node?.state} ${node?.processState}`;
    });
    assert.deepEqual(states, ['running silent', 'notRunning exited', 'notRunning undefined']);
  });
});
