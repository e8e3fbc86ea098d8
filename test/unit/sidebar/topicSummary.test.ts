/** What is said above a topic's name in source code, and in its hover. */
import assert from 'node:assert/strict';
import {
  consumerGroupsText,
  summarizeTopics,
  type TopicSummary,
  topicSizeText,
} from '../../../src/sidebar/topicSummary.ts';
import { createSnapshot, l10n, orders } from './support.ts';

function ordersSummary(): TopicSummary {
  const summary = summarizeTopics(createSnapshot()).get(orders);
  assert.ok(summary !== undefined);
  return summary;
}

/** The group of the reading, under several ids. */
function readBy(...ids: readonly string[]): TopicSummary {
  const [billing] = ordersSummary().groups;
  assert.ok(billing !== undefined);
  return {
    ...ordersSummary(),
    groups: ids.map((groupId) => ({ ...billing, group: { ...billing.group, groupId } })),
  };
}

describe('what is said of a topic in code', () => {
  it('who reads it, and how far behind', () => {
    assert.equal(consumerGroupsText(ordersSummary(), l10n), 'billing: lag 3');
    assert.equal(consumerGroupsText(readBy('a', 'b'), l10n), 'a: lag 3 · b: lag 3');
  });

  it('that nobody does', () => {
    assert.equal(consumerGroupsText({ ...ordersSummary(), groups: [] }, l10n), 'no consumer group');
  });

  it('not that nobody does where a group may not be described', () => {
    const failure = { name: 'GROUP_AUTHORIZATION_FAILED', message: '', retriable: false };
    const groups = createSnapshot().groups.map((group) => ({ ...group, partitions: [], failure }));
    const hidden = summarizeTopics(createSnapshot({ groups })).get(orders);
    assert.equal(hidden && consumerGroupsText(hidden, l10n), 'no known consumer group');
  });

  it('as many groups as a line holds', () => {
    assert.match(consumerGroupsText(readBy('a', 'b', 'c', 'd'), l10n), /c: lag 3 · 1 more group$/);
    assert.match(consumerGroupsText(readBy('a', 'b', 'c', 'd', 'e'), l10n), / · 2 more groups$/);
  });

  it('how large it is, as far as anybody can say', () => {
    assert.equal(topicSizeText(ordersSummary(), l10n), '3 partitions · up to 3,003 messages');
    assert.equal(
      topicSizeText({ ...ordersSummary(), partitions: 1, messages: undefined }, l10n),
      '1 partition',
    );
  });

  it('nothing of a topic that is not there', () => {
    assert.equal(summarizeTopics(createSnapshot()).get('orders'), undefined);
  });
});
