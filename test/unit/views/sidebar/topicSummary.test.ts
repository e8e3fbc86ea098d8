/** Tests the texts of the CodeLens and the hover for a topic name in source code. */
import assert from 'node:assert/strict';
import {
  absentGroupText,
  chooseLensAction,
  consumerGroupsText,
  orderGroups,
  readersText,
  summarizeTopics,
  type TopicSummary,
  topicSizeText,
} from '../../../../src/views/sidebar/topicSummary.ts';
import { createProgress, createSnapshot, l10n, orders, retrying } from './support.ts';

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

function lensText(...args: Parameters<typeof consumerGroupsText>): string {
  return consumerGroupsText(...args)
    .replaceAll(/\s+/g, ' ')
    .trim();
}

describe('topic summary', () => {
  it('lists consumer groups with their lag', () => {
    assert.equal(lensText(ordersSummary(), l10n), '$(check) billing: lag 3');
    assert.equal(lensText(readBy('a', 'b'), l10n), '$(check) a: lag 3 · $(check) b: lag 3');
    assert.equal(lensText(ordersSummary(), l10n, true), 'billing: lag 3');
  });

  it('keeps the last warning of a group whose coordinator is down', () => {
    const stale = { lastKnown: true, progress: undefined, lastWarning: createProgress(retrying) };
    const groups = createSnapshot().groups.map((group) => ({ ...group, ...stale }));
    const summary = summarizeTopics(createSnapshot({ groups })).get(orders);
    assert.ok(summary !== undefined);
    assert.match(lensText(summary, l10n), /^\$\(warning\) billing: last known: retrying/);
  });

  it('lists the group of a listener first, and then the groups that need attention', () => {
    const summary = readBy('a', 'b', 'failing', 'own');
    const groups = summary.groups.map((item) =>
      item.group.groupId === 'failing' ? { ...item, progress: createProgress(retrying) } : item,
    );
    assert.equal(
      lensText(orderGroups({ ...summary, groups }, 'own'), l10n),
      '$(check) own: lag 3 · $(warning) failing: retrying, lag 3, time lag 2 min · $(check) a: lag 3 · 1 more group',
    );
  });

  it('names the readers above a publisher, with a status only if they need attention', () => {
    const summary = readBy('a', 'failing');
    assert.equal(readersText(summary, l10n), 'read by a · failing');
    const groups = summary.groups.slice(1).map((item) => ({ ...item, progress: createProgress(retrying) }));
    assert.match(readersText({ ...summary, groups }, l10n), /^read by\s+\$\(warning\)\sfailing: retrying/);
    assert.equal(readersText({ ...summary, groups: [] }, l10n), 'no consumer group');
  });

  it('opens the group from a lens that has a warning', () => {
    const summary = ordersSummary();
    const groups = summary.groups.map((item) => ({ ...item, progress: createProgress(retrying) }));
    const action = chooseLensAction(orders, { ...summary, groups }, l10n);
    assert.equal(action.command, 'eddy.panel.open');
    assert.deepEqual(action.arguments, [{ view: 'groups', group: 'billing', topic: orders }]);
  });

  it('reveals or creates the topic from a lens that has no warning', () => {
    assert.equal(chooseLensAction(orders, ordersSummary(), l10n).command, 'eddy.topic.reveal');
    assert.equal(chooseLensAction(orders, readBy(), l10n).command, 'eddy.topic.reveal');
    assert.equal(chooseLensAction(orders, undefined, l10n).command, 'eddy.topic.create');
  });

  it('lists a group whose consumer has left without a commit', () => {
    const groups = createSnapshot().groups.map((group) => ({ ...group, members: [], partitions: [] }));
    assert.equal(summarizeTopics(createSnapshot({ groups })).get(orders)?.groups[0]?.progress?.waiting, 3);
  });

  for (const [groupCompleteness, readers, ownGroup] of [
    ['complete', 'no consumer group', 'audit: not reading'],
    ['filtered', 'no visible consumer group', 'audit: no Describe permission, or not started'],
    ['unavailable', 'no known consumer group', 'audit: status unknown'],
  ] as const) {
    it(`describes an unlisted group if the list is ${groupCompleteness}`, () => {
      const summary = { ...readBy(), groupCompleteness };
      assert.equal(readersText(summary, l10n), readers);
      assert.equal(absentGroupText('audit', summary, l10n), ownGroup);
      assert.equal(absentGroupText('billing', summary, l10n), 'billing: not reading');
    });
  }

  it('reports that there is no consumer group', () => {
    assert.equal(lensText({ ...ordersSummary(), groups: [] }, l10n), 'no consumer group');
  });

  it("names a listener's own group if it does not read the topic", () => {
    assert.equal(absentGroupText('billing', readBy(), l10n), 'billing: not reading');
    assert.match(absentGroupText('billing', readBy('audit'), l10n), /^billing: not reading · .*audit/);
  });

  it('reports "no visible consumer group" if a group is denied', () => {
    const failure = { name: 'GROUP_AUTHORIZATION_FAILED', message: '', retriable: false };
    const groups = createSnapshot().groups.map((group) => ({
      ...group,
      partitions: [],
      progress: undefined,
      failure,
    }));
    const hidden = summarizeTopics(createSnapshot({ groups })).get(orders);
    assert.equal(hidden && lensText(hidden, l10n), 'no visible consumer group');
  });

  it('truncates a long list of groups', () => {
    assert.match(lensText(readBy('a', 'b', 'c', 'd'), l10n), /c: lag 3 · 1 more group$/);
    assert.match(lensText(readBy('a', 'b', 'c', 'd', 'e'), l10n), / · 2 more groups$/);
  });

  it('shows the partition count, and the message count if it is known', () => {
    assert.equal(topicSizeText(ordersSummary(), l10n), '3 partitions · 3,003 messages');
    assert.equal(
      topicSizeText({ ...ordersSummary(), partitions: 1, messages: undefined }, l10n),
      '1 partition',
    );
  });

  it('has no entry for a topic that does not exist', () => {
    assert.equal(summarizeTopics(createSnapshot()).get('orders'), undefined);
  });
});
