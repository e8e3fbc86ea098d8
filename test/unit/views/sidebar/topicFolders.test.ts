/** Tests the folders that group long topic names. */
import assert from 'node:assert/strict';
import type { TopicInfo } from '../../../../src/client/model.ts';
import type { DisplayedFinding } from '../../../../src/services/clusters/live/displayedFinding.ts';
import { noFindings } from '../../../../src/services/clusters/live/liveFindings.ts';
import { getShownLayout } from '../../../../src/views/sidebar/topicFolders.ts';
import { diffTrees, indexTree, type TreeNode } from '../../../../src/views/sidebar/tree.ts';
import { defaultViewOptions, type TreeViewOptions } from '../../../../src/views/sidebar/viewOptions.ts';
import { buildTree } from './buildTree.ts';
import { createSnapshot, orders, partition, topic } from './support.ts';

const created = 'shop.order.event.created.v1';
const shipped = 'shop.order.event.shipped.v1';
const refund = 'shop.payment.command.refund.v1';

function build(
  items: readonly (string | TopicInfo)[],
  options: Partial<TreeViewOptions> = {},
  findings: readonly DisplayedFinding[] = [],
): readonly TreeNode[] {
  const topics = items.map((item) => (typeof item === 'string' ? topic(item, [partition(0)]) : item));
  const roots = buildTree({
    snapshot: createSnapshot({ cluster: { ...createSnapshot().cluster, topics } }),
    viewOptions: { ...defaultViewOptions, layout: 'tree', ...options },
    diagnosis: { ...noFindings, findings },
  });
  return indexTree(roots).get('topics')?.children ?? [];
}

function outline(rows: readonly TreeNode[]): string {
  const format = ({ view, children }: TreeNode): string =>
    view.context === 'folder' ? `${view.label}(${outline(children)})` : view.label;
  return rows.map(format).join(' ');
}

describe('topic folders', () => {
  it('groups long names under compact folders', () => {
    assert.equal(outline(build([created])), 'shop.order.event(created.v1)');
    assert.equal(
      outline(build([refund, shipped, created, 'audit'])),
      'audit shop(order.event(created.v1 shipped.v1) payment.command(refund.v1))',
    );
  });

  it('keeps versions, retry topics and dead-letter topics next to each other', () => {
    assert.equal(
      outline(build([created, `${created}.billing.dlq`, 'shop.order.event.created.v2'])),
      'shop.order.event(created.v1 created.v1.billing.dlq created.v2)',
    );
    assert.equal(
      outline(build(['warehouse.reservations', 'warehouse.reservations.retry.5m'])),
      'warehouse(reservations reservations.retry.5m)',
    );
  });

  it('leaves short, unrelated and malformed names flat', () => {
    const names = [
      '.a..name.with.empty.segments.',
      'a-long-name-without-any-dots',
      'a.b.c',
      'a.b.d',
      'warehouse.reservations',
    ];
    assert.equal(outline(build(names)), names.join(' '));
  });

  it('lists a topic whose name is also a folder', () => {
    assert.equal(outline(build(['shop', 'shop.order', created])), 'shop shop(order order.event(created.v1))');
  });

  it('groups names by default only if the list has more than 10 rows', () => {
    const { layout } = defaultViewOptions;
    const names = [...'abcdefghijk'].map((letter) => `shop.order.event.${letter}-sent.v1`);
    const short = build(names.slice(0, 10), { layout });
    assert.equal(outline(short), names.slice(0, 10).join(' '));
    assert.equal(getShownLayout(layout, short), 'list');
    const long = build(names, { layout });
    assert.match(outline(long), /^shop\.order\.event\(a-sent\.v1 /);
    assert.equal(getShownLayout(layout, long), 'tree');
    assert.equal(outline(build(names, { layout, filter: 'k-sent' })), 'shop.order.event.k-sent.v1');
  });

  it('reports a selected tree layout even if no name needs a folder', () => {
    assert.equal(getShownLayout('tree', build(['audit'])), 'tree');
  });

  it('shows full names in the list layout', () => {
    assert.equal(outline(build([created, shipped], { layout: 'list' })), `${created} ${shipped}`);
  });

  it('lists a pinned topic first, with its folder in the description', () => {
    const rows = build([created, shipped], { pinned: new Set([shipped]) });
    assert.equal(outline(rows), 'shipped.v1 shop.order.event(created.v1)');
    assert.equal(rows[0]?.view.description, '1 partition · shop.order.event');
  });

  it('starts the labels of pinned topics with the segment that distinguishes them', () => {
    const names = ['mall.order.event.created.v1', created, shipped, 'shop.user.event.created.v1'];
    assert.deepEqual(
      build(names, { pinned: new Set(names) }).map(({ view }) => [view.label, view.description]),
      [
        ['mall.order.event.created.v1', '1 partition'],
        [created, '1 partition'],
        ['shipped.v1', '1 partition · shop.order.event'],
        ['user.event.created.v1', '1 partition · shop'],
      ],
    );
  });

  it('changes only the label of a topic row, and gives commands no topic for a folder', () => {
    const [flat] = build([created], { layout: 'list' });
    const [folder] = build([created]);
    assert.deepEqual(folder?.children, [{ ...flat, view: { ...flat?.view, label: 'created.v1' } }]);
    assert.deepEqual(folder?.target, {});
  });

  it('shows the worst problem on every folder above it', () => {
    const finding: DisplayedFinding = {
      id: 'stuck',
      rule: 'stuck-consumer',
      severity: 'error',
      subject: { role: 'consumer', topic: shipped },
      label: 'stuck',
      message: 'It is stuck.',
      fix: 'Skip it.',
      actions: [],
    };
    const topics = [
      topic(created, [partition(0, { isr: [1] })]),
      shipped,
      topic(refund, [partition(0, { leader: -1 })]),
    ];
    const [shop] = build(topics, {}, [finding]);
    assert.deepEqual(
      [shop, ...(shop?.children ?? [])].map((row) => `${row?.view.icon}: ${row?.view.description}`),
      ['error: no leader · 3', 'warning: stuck · 2', 'error: no leader · 1'],
    );
    assert.ok(shop?.view.tooltip?.includes(`${refund}: no leader`));
  });

  it('does not redraw a folder when messages arrive', () => {
    const offsets = createSnapshot().offsets.map((range) => ({ ...range, high: range.high + range.high }));
    const after = buildTree({ snapshot: createSnapshot({ offsets }) });
    assert.deepEqual(diffTrees(buildTree(), after).ids, [`topic ${orders}`]);
  });

  describe('with 10,000 topics', () => {
    const names = Array.from(
      { length: 10_000 },
      (_, index) => `team${index % 16}.order.event.step${index}.v1`,
    );
    const last = 'team9.order.event.step9993.v1';

    it('collapses the folders, and counts the topics that are not listed', () => {
      const rows = build(names);
      assert.deepEqual(
        rows.slice(0, -1).map(({ view }) => `${view.collapsible} ${view.description}`),
        ['collapsed 625', 'collapsed 375 of 625'],
      );
      assert.equal(rows.at(-1)?.view.label, 'More topics: 9,000');
    });

    it('expands the matches of a filter, even in a folder that was collapsed', () => {
      const rows = build(names, { filter: 'team0 step16.' });
      assert.equal(outline(rows), 'team0.order.event(step16.v1)');
      assert.deepEqual([rows[0]?.view.collapsible, rows[0]?.view.description], ['expanded', '1']);
      assert.notEqual(rows[0]?.id, build(names)[0]?.id);
    });

    for (const layout of ['tree', 'list'] as const) {
      it(`lists a revealed topic beyond the row limit in the ${layout}`, () => {
        const rows = build(names, { layout, revealed: new Set([last]) });
        assert.ok(indexTree(rows).has(`topic ${last}`));
        assert.equal(rows.at(-1)?.view.label, 'More topics: 8,999');
      });
    }
  });
});
