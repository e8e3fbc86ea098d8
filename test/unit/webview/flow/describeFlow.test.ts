import assert from 'node:assert/strict';
import type { FlowGraph, FlowProblem } from '../../../../src/services/flow/flowGraph.ts';
import {
  describeFlow,
  describeForAnnouncement,
  type FlowCluster,
} from '../../../../webview/flow/describeFlow.ts';
import { NumberFormatter } from '../../../../webview/format/format.ts';
import { graphOf, groupReading, serviceNode, stuck, topicNode } from '../fixtures/flowGraphs.ts';

function headline(graph: FlowGraph, change: Partial<FlowCluster> = {}): string {
  const cluster = {
    status: 'running',
    staleGroups: [],
    completeness: { topics: 'complete', groups: 'complete' },
    isResponding: true,
    ...change,
  } as const;
  const { isWarning, lead, details, problems } = describeFlow(graph, cluster, new NumberFormatter('en'));
  const others = problems.slice(1).map(({ text }) => `+ ${text}`);
  return [...(isWarning ? ['!'] : []), lead, ...others, ...details].join(' ');
}

function createProblem(name: string, label: string, rank = 0): FlowProblem {
  return { name, label, message: 'The evidence.', rank };
}

describe('the headline of a part of the cluster', () => {
  it('makes no claim about hidden topics and groups, or those outside the focus', () => {
    const graph = graphOf([groupReading('audit', 'orders')], [topicNode('orders', { rate: 0 })]);
    const expected = 'No messages are being published to these topics. No visible group has lag.';
    assert.equal(headline(graph, { isNarrowed: true }), expected);
    assert.equal(headline(graph, { completeness: { topics: 'filtered', groups: 'filtered' } }), expected);
  });
});

describe('the headline of the Flow view', () => {
  const audit = groupReading('audit', 'orders');
  const deadLetters = topicNode('orders', {
    foldedTopics: [{ name: 'orders.DLT', kind: 'deadLetter', messageCount: 3 }],
  });
  const billing = (count: number, isPartial: boolean) =>
    serviceNode('billing', {
      deadLetters: [{ topic: 'orders.DLT', group: 'billing', count, isPartial, messageCount: 3 }],
    });
  const stopped = groupReading('stock', 'orders', { status: 'stopped', waiting: 11 });
  const cases: Readonly<Record<string, readonly [FlowGraph, string, Partial<FlowCluster>?]>> = {
    'counts a group once, whatever the number of its topics': [
      graphOf([groupReading('ledger', 'a', stuck), groupReading('ledger', 'b', stuck), audit]),
      '! ledger: not committing',
    ],
    'names a listener without a subscription, but does not warn': [
      {
        ...graphOf([]),
        nodes: [topicNode('refunds')],
        edges: [
          {
            id: 'a',
            service: 'service:billing',
            topic: 'topic:refunds',
            direction: 'reads',
            isSeen: false,
            isUnsubscribed: true,
            readings: [],
          },
        ],
      },
      'No consumer group is reading. Topics whose listener has not subscribed: refunds.',
    ],
    'does not deny the groups outside the focus': [
      graphOf([]),
      'No known group reads the topics in the focus.',
      { isNarrowed: true },
    ],
    'marks a number of dead letters that is estimated from offsets': [
      {
        ...graphOf([]),
        nodes: [
          topicNode('dlq', {
            isDeadLetter: true,
            messageCount: 6,
            facts: { partitionCount: 1, isApproximate: true },
          }),
        ],
      },
      '! dlq has ~6 dead letters',
    ],
    'names the finding of a group that has caught up': [
      graphOf([
        { ...audit, needsAttention: true, problem: createProblem('audit', 'skipped existing messages') },
      ]),
      '! audit: skipped existing messages The evidence.',
    ],
    'warns about the findings of publishers': [
      {
        ...graphOf([audit]),
        otherProblems: [createProblem('orders', 'mixed formats'), createProblem('ordrs', 'misspelt topic')],
      },
      '! orders: mixed formats + ordrs: misspelt topic The evidence.',
    ],
    'starts with the first finding of the report': [
      {
        ...graphOf([{ ...audit, needsAttention: true, problem: createProblem('audit', 'slow', 1) }]),
        otherProblems: [createProblem('orders', 'mixed formats')],
      },
      '! orders: mixed formats + audit: slow The evidence.',
    ],
    'names the offline topics first': [
      graphOf([groupReading('ledger', 'a', stuck)], [topicNode('refunds', { outage: 'noLeader' })]),
      '! refunds has offline partitions + ledger: not committing',
    ],
    'does not report an unmeasured group as not reading': [
      graphOf([{ ...audit, status: 'stopped', waiting: undefined, isUnmeasured: true }]),
      'Groups whose lag is unknown: 1 of 1.',
    ],
    'reports that nothing runs': [
      graphOf([], [serviceNode('mail', { state: 'notRunning' })]),
      'No consumer group is reading. Services not running: 1.',
    ],
    'reports a stopped group without lag': [
      graphOf([groupReading('mail', 'orders', { status: 'stopped' }), audit]),
      'Groups that are not reading: 1 of 2. mail: stopped.',
    ],
    'does not count a paused group as reading': [
      graphOf([groupReading('mail', 'orders', { fact: { type: 'paused', at: 0, settings: [] } }), audit]),
      'Groups that are not reading: 1 of 2. mail: paused in debugger.',
    ],
    'ignores a topic that a working group no longer reads': [
      graphOf([groupReading('audit', 'old', { status: 'unassigned' }), audit]),
      'Groups that are reading: 1 of 1. No group has lag.',
    ],
    'reports silence': [
      graphOf([audit], [topicNode('orders', { rate: 0 })]),
      'No messages are being published. No group has lag.',
    ],
    'does not take an unknown rate for silence': [
      graphOf([audit], [topicNode('orders', { rate: undefined })]),
      'Groups that are reading: 1 of 1. No group has lag.',
    ],
    'does not take an unknown lag for none': [
      graphOf([{ ...audit, waiting: undefined }]),
      'Groups whose lag is unknown: 1 of 1.',
    ],
    'names the highest lag': [
      graphOf([audit, groupReading('slow', 'orders', { status: 'reading', waiting: 1_204 })]),
      'Groups that are reading: 2 of 2. Highest lag: 1,204 (slow).',
    ],
    'warns about dead letters although no group has lag': [
      graphOf([audit], [deadLetters]),
      '! orders.DLT has 3 dead letters',
    ],
    'counts a dead-letter topic that several topics share': [
      graphOf([], [deadLetters, topicNode('dead-letters', { isDeadLetter: true, messageCount: 2 })]),
      '! dead-letters has 2 dead letters + orders.DLT has 3 dead letters',
    ],
    'warns about a coordinator that does not respond': [
      graphOf([audit]),
      '! Groups whose coordinator is not responding: 1',
      { staleGroups: ['audit'] },
    ],
    'counts the dead letters of a service once, and before a stopped group': [
      graphOf([stopped], [deadLetters, billing(3, false)]),
      '! billing has 3 dead letters + stock: stopped',
    ],
    'does not attribute the dead letters of an unknown group to a service': [
      graphOf([], [deadLetters, billing(1, true)]),
      '! billing has at least 1 of 3 dead letters + orders.DLT has 3 dead letters',
    ],
    'gives the reason from the topic that it names': [
      {
        ...graphOf([], [deadLetters]),
        latestDeadLetters: [
          { topic: 'refunds.DLT', timestamp: 2, reason: 'Too late' },
          { topic: 'orders.DLT', timestamp: 1, reason: 'Sold out' },
        ],
      },
      '! orders.DLT has 3 dead letters Latest reason in orders.DLT: Sold out.',
    ],
    'names a stopped group with lag, but does not warn': [graphOf([stopped]), 'stock: stopped'],
    'does not judge old data': [
      graphOf([audit]),
      '! The cluster is not responding. This is the last known state.',
      { isResponding: false },
    ],
  };
  for (const [title, [graph, expected, cluster]] of Object.entries(cases)) {
    it(title, () => assert.equal(headline(graph, cluster), expected));
  }

  it('is announced without numbers, and in an order that does not depend on the lag', () => {
    const readings = [
      groupReading('b', 'x', stuck),
      groupReading('a', 'x', stuck),
      groupReading('c', 'x', { status: 'stopped' }),
    ];
    assert.equal(describeForAnnouncement(graphOf(readings)), 'Needs attention: a, b. Stopped: c.');
  });

  it('announces a failed connector', () => {
    const nodes = [{ ...serviceNode('outbox'), problem: createProblem('outbox', 'failed') }];
    assert.equal(describeForAnnouncement({ ...graphOf([]), nodes }), 'Needs attention: outbox.');
  });
});
