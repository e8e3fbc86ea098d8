import assert from 'node:assert/strict';
import { describeReading } from '../../../../../webview/flow/describeState.ts';
import {
  describeNode,
  isInferred,
  summarizeNode,
  summarizeReading,
} from '../../../../../webview/flow/picture/describePicture.ts';
import { reading, service, topic } from './graphs.ts';

describe('the texts of the Flow picture', () => {
  it('does not show an unknown or small value as 0', () => {
    assert.equal(summarizeReading(reading({ waiting: undefined })).lag, 'lag unknown');
    assert.equal(summarizeNode(topic('t', { messageCount: undefined })), 'count unknown');
    assert.equal(summarizeNode(topic('t', { messageCount: 1, rate: 0.02 })), '1 message · 0.1/s');
    assert.equal(summarizeNode({ ...service('A'), state: 'unknown', consumerCount: 0 }), 'state unknown');
  });

  it('explains a partial count of dead letters, instead of showing it beside the total', () => {
    const share = { topic: 't-dlt', group: 'a', count: 3, isPartial: true, messageCount: 25 };
    const node = { ...service('A'), deadLetters: [share, { ...share, group: 'b', count: 1 }] };
    assert.equal(summarizeNode(node), 'dead letters');
    assert.match(describeNode(node).join(), /at least 4 of 25 dead letters.*group that failed is unknown/);
    assert.equal(summarizeNode({ ...node, deadLetters: [{ ...share, isPartial: false }] }), '3 dead letters');
    const uncounted = { ...node, deadLetters: [{ ...share, messageCount: undefined }] };
    assert.match(describeNode(uncounted).join(), /3\+ dead letters/);
  });

  it('shows the highest lag of the groups on an arrow', () => {
    assert.equal(summarizeReading(reading(), [reading({ waiting: 2 })]).lag, 'lag 2');
    assert.equal(summarizeReading(reading(), [reading({ waiting: undefined })]).lag, 'lag unknown');
  });

  it('names an outage, and does not call an unmeasured group reading', () => {
    assert.equal(summarizeNode(topic('t', { messageCount: undefined, outage: 'noLeader' })), 'no leader');
    assert.equal(summarizeReading(reading({ fact: { type: 'noLeader' } })).status, 'no leader');
    assert.equal(summarizeReading(reading({ isUnmeasured: true })).status, 'state unknown');
  });

  it('shortens a large count, and keeps the exact one for the tooltip', () => {
    const large = topic('t', { messageCount: 123_456 });
    assert.equal(summarizeNode(large), '123K messages');
    assert.deepEqual(describeNode(large), ['Topic t', '123,456 messages']);
  });

  it('names the status only if the group is not simply reading', () => {
    assert.deepEqual(summarizeReading(reading()), { lag: 'lag 0', status: undefined });
    const retrying = reading({ status: 'retrying', waiting: 5, isApproximate: true });
    assert.deepEqual(summarizeReading(retrying), { lag: 'lag ~5', status: 'retrying' });
  });

  it('shortens the state of a process without an active client, except in the tooltip', () => {
    const groups = [{ id: 'a', match: 'process' }] as const;
    const silent = { ...service('A'), processState: 'silent', consumerCount: 0, groups } as const;
    assert.equal(summarizeNode(silent), 'no consumer');
    assert.equal(summarizeNode({ ...silent, consumerCount: 1 }), 'silent');
    assert.equal(summarizeNode({ ...silent, groups: [] }), 'silent');
    assert.equal(describeNode(silent)[1], 'running, but silent');
  });

  it('shows that a group has stopped, even if it has a finding', () => {
    const problem = { name: 'stock', label: 'stuck on a message', message: '', rank: 0 };
    const stopped = reading({ groupId: 'stock', status: 'stopped', problem });
    assert.equal(summarizeReading(stopped).status, 'stopped');
    assert.equal(describeReading(stopped), 'stock: stopped (stuck on a message)');
    assert.equal(summarizeReading({ ...stopped, status: 'retrying' }).status, problem.label);
    assert.equal(describeReading({ ...stopped, isUnmeasured: true }), 'stock: stuck on a message');
  });

  it('marks an inferred match, and gives its reason', () => {
    const inferred = { ...service('A'), groups: [{ id: 'a', match: 'similarName' }] } as const;
    assert.ok(isInferred(inferred));
    assert.equal(describeNode(inferred).at(-1), 'Inferred for a: The ID resembles the name of the service.');
    assert.ok(!isInferred({ ...inferred, groups: [{ id: 'a', match: 'declaredId' }] }));
  });
});
