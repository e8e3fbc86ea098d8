/** Tests the side bar's rows and marks for the effects of a cluster's limit. */
import assert from 'node:assert/strict';
import { englishLocalizer as l10n } from '../../../../src/base/localizer.ts';
import { limitNodes, markLostMessages } from '../../../../src/views/sidebar/limitNodes.ts';
import type { TreeNode } from '../../../../src/views/sidebar/tree.ts';

describe('the limit in the side bar', () => {
  it('has a row for each slowed topic, with its group and the remedies', () => {
    assert.deepEqual(limitNodes({ limitBytes: 1 }, l10n), []);
    const [row] = limitNodes(
      { limitBytes: 1, throttledTopics: [{ name: 'orders', groupId: 'billing' }] },
      l10n,
    );
    // A side bar is too narrow for the effect and two names in one row.
    assert.deepEqual(
      [row, ...(row?.children ?? [])].map((node) => node?.view.label),
      ['Writes slowed', 'orders', 'waiting for billing'],
    );
    assert.equal(row?.view.collapsible, 'expanded');
    assert.match(row?.view.tooltip ?? '', /catch up.*\n.*restart.*deletes unread messages/);
  });

  it('marks only a group that has lost messages', () => {
    const view = {
      label: 'billing',
      description: 'caught up',
      tooltip: 'billing',
      icon: 'pass',
      accessibilityLabel: 'billing',
    };
    const row = { id: 'group', target: {}, view, children: [] } as unknown as TreeNode;
    const losses = [{ groupId: 'billing', count: 12 }];
    const status = {
      limitBytes: 1,
      trimmedTopics: [{ name: 'orders', droppedBytes: 1, cause: 'memoryLimit', losses } as const],
    };
    assert.equal(markLostMessages(row, 'audit', status, l10n), row);
    const marked = markLostMessages(row, 'billing', status, l10n).view;
    assert.equal(marked.description, 'caught up · lost messages');
    assert.deepEqual([marked.icon, marked.color], ['history', 'list.warningForeground']);
    assert.match(marked.tooltip ?? '', /orders .* billing .*: 12\./);
  });
});
