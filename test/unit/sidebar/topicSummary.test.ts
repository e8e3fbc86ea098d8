/** What is said above a topic's name in source code, and in its hover. */
import assert from 'node:assert/strict';
import {
  consumerGroupsText,
  summarizeTopics,
  type TopicSummary,
  topicSizeText,
} from '../../../src/sidebar/topicSummary.ts';
import { orders, reading, words } from './support.ts';

function facts(): TopicSummary {
  const found = summarizeTopics(reading()).get(orders);
  assert.ok(found !== undefined);
  return found;
}

/** The group of the reading, under several ids. */
function readBy(...ids: readonly string[]): TopicSummary {
  const [billing] = facts().groups;
  assert.ok(billing !== undefined);
  return { ...facts(), groups: ids.map((groupId) => ({ ...billing, group: { ...billing.group, groupId } })) };
}

describe('what is said of a topic in code', () => {
  it('who reads it, and how far behind', () => {
    assert.equal(consumerGroupsText(facts(), words), 'billing: lag 3');
    assert.equal(consumerGroupsText(readBy('a', 'b'), words), 'a: lag 3 · b: lag 3');
  });

  it('that nobody does', () => {
    assert.equal(consumerGroupsText({ ...facts(), groups: [] }, words), 'no consumer group');
  });

  it('not that nobody does where a group may not be described', () => {
    const failure = { name: 'GROUP_AUTHORIZATION_FAILED', message: '', retriable: false };
    const groups = reading().groups.map((group) => ({ ...group, partitions: [], failure }));
    const hidden = summarizeTopics(reading({ groups })).get(orders);
    assert.equal(hidden && consumerGroupsText(hidden, words), 'no known consumer group');
  });

  it('as many groups as a line holds', () => {
    assert.match(consumerGroupsText(readBy('a', 'b', 'c', 'd'), words), /c: lag 3 · 1 more group$/);
    assert.match(consumerGroupsText(readBy('a', 'b', 'c', 'd', 'e'), words), / · 2 more groups$/);
  });

  it('how large it is, as far as anybody can say', () => {
    assert.equal(topicSizeText(facts(), words), '3 partitions · up to 3,003 messages');
    assert.equal(topicSizeText({ ...facts(), partitions: 1, messages: undefined }, words), '1 partition');
  });

  it('nothing of a topic that is not there', () => {
    assert.equal(summarizeTopics(reading()).get('orders'), undefined);
  });
});
