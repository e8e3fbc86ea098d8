/** Tests filtering, sorting, pinning and paging of the topics in the tree. */
import assert from 'node:assert/strict';
import { noSecurity } from '../../../../src/services/clusters/embedded/embeddedSecurity.ts';
import { noFindings } from '../../../../src/services/clusters/live/liveFindings.ts';
import { clusterTree } from '../../../../src/views/sidebar/clusterTree.ts';
import {
  arrangeTopics,
  createNameFilter,
  defaultViewOptions,
} from '../../../../src/views/sidebar/viewOptions.ts';
import { createSnapshot, l10n, partition, topic } from './support.ts';

const topics = ['b.order', 'a.order', 'c.pay', 'd.order.dlq'].map((name) => topic(name, [partition(0)]));
const names = (change: Partial<typeof defaultViewOptions>, records: Record<string, number> = {}) =>
  arrangeTopics(topics, { ...defaultViewOptions, ...change }, (name) => records[name]).visible.map(
    ({ name }) => name,
  );

describe('arrangeTopics', () => {
  it('sorts by name, with pinned topics first', () => {
    assert.deepEqual(names({}), ['a.order', 'b.order', 'c.pay', 'd.order.dlq']);
    assert.deepEqual(names({ pinned: new Set(['c.pay', 'gone']) })[0], 'c.pay');
  });

  it('sorts by message count on request, with unknown counts last', () => {
    const records = { 'b.order': 5, 'c.pay': 50 };
    assert.deepEqual(names({ sort: 'records' }, records), ['c.pay', 'b.order', 'a.order', 'd.order.dlq']);
  });

  it('keeps only topics that contain every word of the filter', () => {
    assert.deepEqual(names({ filter: 'ORDER' }), ['a.order', 'b.order', 'd.order.dlq']);
    assert.deepEqual(names({ filter: 'dlq order' }), ['d.order.dlq']);
    assert.equal(createNameFilter('  ')('anything'), true);
  });

  it('shows 1,000 topics and a row that counts the rest', () => {
    const manyTopics = Array.from({ length: 10_000 }, (_, index) => topic(`t-${index}`, [partition(0)]));
    const roots = clusterTree(
      {
        status: { kind: 'running', bootstrapServers: ['a:1'], nodes: [], memory: undefined },
        remotes: [],
        currentLocation: 'local',
        remote: undefined,
        snapshot: createSnapshot({ cluster: { ...createSnapshot().cluster, topics: manyTopics } }),
        failure: undefined,
        diagnosis: noFindings,
        showInternal: false,
        streamsTopics: new Map(),
        viewOptions: defaultViewOptions,
        activities: [],
        acls: undefined,
        security: noSecurity.settings,
        configs: () => undefined,
        getNamingWarning: () => undefined,
      },
      l10n,
    );
    const rows = roots[0]?.children[0]?.children ?? [];
    assert.equal(rows.length, 1_001);
    assert.equal(rows.at(-1)?.view.label, 'More topics: 9,000');
    assert.equal(rows.at(-1)?.view.command, 'eddy.explorer.showMore');
  });
});
