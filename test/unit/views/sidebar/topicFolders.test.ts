/** Tests the folders that group long topic names. */
import assert from 'node:assert/strict';
import type { TopicInfo } from '../../../../src/client/model.ts';
import type { DisplayedFinding } from '../../../../src/services/clusters/live/displayedFinding.ts';
import { noFindings } from '../../../../src/services/clusters/live/liveFindings.ts';
import { diffTrees, type TreeNode } from '../../../../src/views/sidebar/tree.ts';
import { defaultViewOptions, type TreeViewOptions } from '../../../../src/views/sidebar/viewOptions.ts';
import { buildTree } from './buildTree.ts';
import { indexTree } from './indexTree.ts';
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
    viewOptions: { ...defaultViewOptions, ...options },
    diagnosis: { ...noFindings, findings },
  });
  return indexTree(roots).get('topics')?.children ?? [];
}

function outline(rows: readonly TreeNode[]): string {
  const format = ({ view, children }: TreeNode): string =>
    view.context === 'folder' ? `${view.label}(${outline(children)})` : (view.shortLabel ?? view.label);
  return rows.map(format).join(' ');
}

/** Returns the rows of these topics in a list that is long enough for nested folders. */
function buildLong(items: readonly (string | TopicInfo)[], findings: readonly DisplayedFinding[] = []) {
  return build([...'0123456789', ...items], {}, findings).slice(10);
}

describe('topic folders', () => {
  it('gives a short list one open folder for each shared service word', () => {
    const rows = build([created, `${created}.dlq`, shipped, 'audit', 'warehouse.stock.event.counted.v1']);
    assert.equal(
      outline(rows),
      'audit shop(order.event.created.v1 ↳ .dlq order.event.shipped.v1) …stock…counted.v1',
    );
    assert.deepEqual([rows[1]?.view.collapsible, rows[1]?.view.description], ['expanded', '']);
  });

  it("shows the whole name of the sample's topic", () => {
    assert.equal(outline(build(['shop.order.event.placed.v1'])), 'shop.order.event.placed.v1');
  });

  it('groups a long list under compact folders', () => {
    assert.equal(
      outline(buildLong([refund, shipped, created, `${created}.dlq`, 'shop.order.event.created.v2'])),
      'shop(order.event(created.v1 ↳ .dlq created.v2 shipped.v1) payment.command(refund.v1))',
    );
  });

  it('lists retry and dead-letter topics directly after their topic', () => {
    const names = ['dlq.orders', 'orders', 'orders-archive', 'orders-retry-0', 'orders.retry.5m'];
    assert.equal(outline(build(names)), 'orders ↳ dlq.… ↳ -retry-0 ↳ .retry.5m orders-archive');
  });

  it('names a dead-letter topic that does not follow its topic', () => {
    const names = ['audit', 'orders', 'orders.dlq'];
    assert.equal(outline(build(['audit', `${created}.dlq`])), 'audit …order…created.v1.dlq');
    assert.equal(outline(build(names, { filter: 'dlq' })), 'orders.dlq');
    assert.equal(outline(build(names, { pinned: new Set(['orders.dlq']) })), 'orders.dlq audit orders');
    assert.equal(outline(build(names, { pinned: new Set(['orders']) })), 'orders ↳ .dlq audit');
  });

  it('lists _schemas only with the internal topics', () => {
    assert.equal(outline(build(['_schemas', '_own'])), '_own');
    const cluster = { ...createSnapshot().cluster, topics: [topic('_schemas', [partition(0)])] };
    const roots = buildTree({ snapshot: createSnapshot({ cluster }), showInternal: true });
    assert.equal(indexTree(roots).get('topic _schemas')?.view.context, 'topic.internal');
  });

  it('leaves short, unrelated and malformed names flat', () => {
    const names = [
      '.a..name.with.empty.segments.',
      'a-long-name-without-any-dots',
      'a.b.c',
      'a.b.d',
      'warehouse.reservations',
    ];
    assert.deepEqual(
      build(names).map(({ view }) => view.label),
      names,
    );
  });

  it('lists a topic whose name is also a folder', () => {
    assert.equal(outline(build(['shop', 'shop.order', created])), 'shop shop(order order.event.created.v1)');
  });

  it('shows full names in the list layout', () => {
    assert.equal(outline(build([created, shipped], { layout: 'list' })), `${created} ${shipped}`);
  });

  it('lists a pinned topic first, with the words that distinguish it from the topics in folders', () => {
    const pinned = 'mall.order.event.created.v1';
    assert.match(
      outline(build([created, shipped, pinned], { pinned: new Set([pinned]) })),
      /^mall\.order…created\.v1 shop\(/,
    );
  });

  it('changes only the displayed label of a topic row, and gives commands no topic for a folder', () => {
    const [flat] = build([created], { layout: 'list' });
    const [folder] = buildLong([created]);
    assert.deepEqual(folder?.children, [{ ...flat, view: { ...flat?.view, shortLabel: 'created.v1' } }]);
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
    const [shop] = buildLong(topics, [finding]);
    assert.deepEqual(
      [shop, ...(shop?.children ?? [])].map((row) => `${row?.view.icon}: ${row?.view.description}`),
      ['error: no leader', 'warning: stuck', 'error: no leader'],
    );
    assert.ok(shop?.view.tooltip?.includes(`${refund}: no leader`));
  });

  it('does not redraw a folder when messages arrive', () => {
    const offsets = createSnapshot().offsets.map((range) => ({ ...range, high: range.high + range.high }));
    const after = buildTree({ snapshot: createSnapshot({ offsets }) });
    assert.deepEqual(
      diffTrees(buildTree(), after).ids,
      [0, 1, 2].map((index) => `partition ${orders}/${index}`),
    );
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
        ['collapsed Topics: 625', 'collapsed Topics: 375 of 625'],
      );
      assert.equal(rows.at(-1)?.view.label, 'More topics: 9,000');
    });

    it('expands the matches of a filter, even in a folder that was collapsed', () => {
      const rows = build(names, { filter: 'team0 step1' });
      assert.match(outline(rows), /^team0\.order\.event\(step1008\.v1 /);
      assert.equal(rows[0]?.view.collapsible, 'expanded');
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
