/** Tests the texts of the CodeLens and the hover for a topic name in source code. */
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

/** Returns the summary with the fixture's group repeated under these IDs. */
function readBy(...ids: readonly string[]): TopicSummary {
  const [billing] = ordersSummary().groups;
  assert.ok(billing !== undefined);
  return {
    ...ordersSummary(),
    groups: ids.map((groupId) => ({ ...billing, group: { ...billing.group, groupId } })),
  };
}

describe('topic summary', () => {
  it('lists consumer groups with their lag', () => {
    assert.equal(consumerGroupsText(ordersSummary(), l10n), 'billing: lag 3');
    assert.equal(consumerGroupsText(readBy('a', 'b'), l10n), 'a: lag 3 · b: lag 3');
  });

  it('reports that there is no consumer group', () => {
    assert.equal(consumerGroupsText({ ...ordersSummary(), groups: [] }, l10n), 'no consumer group');
  });

  it('reports "no known consumer group" if a group cannot be described', () => {
    const failure = { name: 'GROUP_AUTHORIZATION_FAILED', message: '', retriable: false };
    const groups = createSnapshot().groups.map((group) => ({ ...group, partitions: [], failure }));
    const hidden = summarizeTopics(createSnapshot({ groups })).get(orders);
    assert.equal(hidden && consumerGroupsText(hidden, l10n), 'no known consumer group');
  });

  it('truncates a long list of groups', () => {
    assert.match(consumerGroupsText(readBy('a', 'b', 'c', 'd'), l10n), /c: lag 3 · 1 more group$/);
    assert.match(consumerGroupsText(readBy('a', 'b', 'c', 'd', 'e'), l10n), / · 2 more groups$/);
  });

  it('shows the partition count, and the message count if it is known', () => {
    assert.equal(topicSizeText(ordersSummary(), l10n), '3 partitions · up to 3,003 messages');
    assert.equal(
      topicSizeText({ ...ordersSummary(), partitions: 1, messages: undefined }, l10n),
      '1 partition',
    );
  });

  it('has no entry for a topic that does not exist', () => {
    assert.equal(summarizeTopics(createSnapshot()).get('orders'), undefined);
  });
});
