/** Tests the rows of the cluster tree in each cluster state. */
import assert from 'node:assert/strict';
import type { ConfigEntry } from '../../../../src/client/adminService.ts';
import { brokerError } from '../../../../src/client/errors.ts';
import type { NodeStatus } from '../../../../src/cluster/server/control.ts';
import type { ClusterStatus } from '../../../../src/services/clusters/embedded/clusterStatus.ts';
import { sanitizeSecuritySettings } from '../../../../src/services/clusters/embedded/embeddedSecurity.ts';
import type { SavedCluster } from '../../../../src/services/savedClusters/savedCluster.ts';
import type { ExplorerState } from '../../../../src/views/sidebar/clusterTree.ts';
import type { TreeNode } from '../../../../src/views/sidebar/tree.ts';
import { defaultViewOptions } from '../../../../src/views/sidebar/viewOptions.ts';
import { buildTree, running } from './buildTree.ts';
import { indexTree } from './indexTree.ts';
import {
  createGroups,
  createSnapshot,
  heldPartition,
  orders,
  partition,
  retrying,
  topic,
} from './support.ts';

function withFaults(faults: Readonly<Record<number, NodeStatus['networkFault']>>): typeof running {
  const nodes = running.nodes.map((item) => {
    const networkFault = faults[item.nodeId];
    return networkFault === undefined ? item : { ...item, networkFault };
  });
  return { ...running, nodes };
}

function node(id: string, roots: readonly TreeNode[] = buildTree()): TreeNode {
  const match = indexTree(roots).get(id);
  assert.ok(match, `no node ${id}`);
  return match;
}

describe('cluster tree', () => {
  it('is empty while the cluster is stopped, so that the welcome view shows', () => {
    assert.deepEqual(buildTree({ status: { kind: 'stopped' } }), []);
  });

  it('marks the topic of a group that needs attention, and adds no row', () => {
    const tree = buildTree({ snapshot: createSnapshot({ groups: createGroups(retrying) }) });
    const { icon, problem } = node(`topic ${orders}`, tree).view;
    assert.deepEqual([icon, problem], ['warning', 'billing: retrying']);
    assert.equal(node('cluster', tree).children.length, node('cluster').children.length);
  });

  it('names the permission that hides topics of the focus', () => {
    const row = node('notice denied topics', buildTree({ deniedTopics: ['theirs'] }));
    assert.equal(row.view.accessibilityLabel, 'Denied topics: 1 · no Describe permission');
    assert.equal(row.children.at(-1)?.view.command, 'eddy.refresh');
    assert.equal(row.children[0]?.view.label, 'theirs');
  });

  it('counts the internal partitions of a leader only while internal topics are shown', () => {
    const [hidden, shown] = [false, true].map(
      (showInternal) => node('broker 1', buildTree({ showInternal })).view,
    );
    assert.equal(hidden?.description, 'controller · leader of 1 partition');
    assert.match(hidden?.tooltip ?? '', /Leader of 1 of 3 partitions/);
    assert.equal(shown?.description, 'controller · leader of 2 partitions');
    assert.match(shown?.tooltip ?? '', /Leader of 2 of 4 partitions/);
  });

  it('opens the messages of a selected topic and the lag of a selected group, without the focus', () => {
    for (const [id, options] of [
      [`topic ${orders}`, { view: 'messages' }],
      [`reader ${orders} billing`, { view: 'groups', group: 'billing' }],
    ] as const) {
      const { command, argument } = node(id).view;
      assert.deepEqual(
        [command, argument],
        ['eddy.panel.open', { ...options, topic: orders, preserveFocus: true }],
      );
    }
  });

  describe('with Kafka Streams topics', () => {
    const [store, join] = ['shop-store-changelog', 'shop-join-repartition'];
    const topics = [
      topic(join, [partition(0)]),
      topic(store, [partition(0, { leader: -1 })]),
      topic('z', []),
    ];
    const build = (options: Partial<typeof defaultViewOptions> = {}) =>
      buildTree({
        snapshot: createSnapshot({ cluster: { ...createSnapshot().cluster, topics } }),
        streamsTopics: new Map([store, join].map((name) => [name, 'shop'])),
        viewOptions: { ...defaultViewOptions, ...options },
      });
    const labels = (id: string, roots: readonly TreeNode[]) =>
      node(id, roots).children.map(({ view }) => view.shortLabel ?? view.label);

    it('folds them under a row that follows the other topics and shows their failures', () => {
      assert.deepEqual(labels('topics', build()), ['z', 'shop']);
      assert.deepEqual(labels('streams shop', build()), ['join-repartition', 'store-changelog']);
      const { view } = node('streams shop', build());
      assert.deepEqual(
        [view.description, view.icon, view.collapsible],
        ['no leader · Streams topics: 2', 'error', 'collapsed'],
      );
      assert.deepEqual(node(`topic ${store}`, build()).target, { topic: store });
    });

    it('does not fold pinned topics or the matches of a filter', () => {
      assert.deepEqual(labels('topics', build({ pinned: new Set([store]) })), [store, 'z', 'shop']);
      assert.deepEqual(labels('topics', build({ filter: 'join' })), [join]);
    });
  });

  it('shows the transaction that blocks a topic, with its rounded age', () => {
    const view = (ageSeconds: number) => {
      const transactions = { at: 0, open: [], blockedPartitions: [{ ...heldPartition, ageSeconds }] };
      return node(`topic ${orders}`, buildTree({ snapshot: createSnapshot({ transactions }) })).view;
    };
    assert.match(view(47).description ?? '', /^3k · blocked by transaction of billing-1, open for 40 s$/);
    assert.match(view(200).description ?? '', /open for 3 min$/);
    assert.equal(view(47).icon, 'watch');
  });

  it('lists running activities first, each with a stop action', () => {
    const activity = { kind: 'schedule', topic: 'orders', interval: 90_000 } as const;
    const [row] = buildTree({ activities: [{ id: 'schedule', activity, stop: () => undefined }] });
    assert.deepEqual([row?.view.label, row?.view.description], ['Running', '1']);
    const [child] = row?.children ?? [];
    assert.deepEqual(
      [child?.view.accessibilityLabel, child?.view.context, child?.target.activity],
      ['Publishing every 90 s · orders', 'activity', 'schedule'],
    );
  });

  it('shows a placeholder while the cluster starts and loads', () => {
    assert.equal(buildTree({ status: { kind: 'starting' } })[0]?.view.label, 'Starting the cluster…');
    assert.equal(buildTree({ snapshot: undefined })[0]?.view.label, 'Loading the cluster…');
  });

  it('suggests next steps until a topic exists and an application has connected', () => {
    const steps = (change: Partial<ExplorerState> = {}): readonly (string | undefined)[] =>
      node('cluster', buildTree(change))
        .children.filter(({ view }) => view.context === 'next')
        .map(({ view }) => view.command);
    const { cluster } = createSnapshot();
    const internal = cluster.topics.filter((candidate) => candidate.internal);
    const empty = { ...createSnapshot(), cluster: { ...cluster, topics: internal } };
    assert.deepEqual(steps({ snapshot: empty }), [
      'eddy.topic.create',
      'eddy.cluster.copyBootstrapServers',
      'eddy.example.start',
    ]);
    assert.deepEqual(steps({ hasSeenApplication: false }), ['eddy.cluster.copyBootstrapServers']);
    assert.deepEqual(steps({ hasSeenApplication: true }), []);
    assert.deepEqual(steps({ hasSeenApplication: undefined }), []);
  });

  it('lists the topics first, and collapses the brokers until one has a problem', () => {
    assert.equal(node('cluster').children[0]?.id, 'topics');
    const { collapsible, description } = node('brokers').view;
    assert.deepEqual([collapsible, description], ['collapsed', '3 · controller: broker 1']);
    const status = withFaults({ 2: { kind: 'slow', delayMs: 100 } });
    for (const change of [{ status }, { hadBrokerProblem: true }])
      assert.equal(node('brokers expanded', buildTree(change)).view.collapsible, 'expanded');
  });

  it('shows a failed cluster with its reason and a restart command', () => {
    const [row] = buildTree({ status: { kind: 'failed', reason: 'assertion failed' } });
    assert.deepEqual(
      [row?.view.description, row?.view.command],
      ['assertion failed', 'eddy.cluster.restart'],
    );
  });

  it('keeps the last snapshot below a notice when the cluster is unreachable', () => {
    const failure = { code: -1, name: 'NETWORK', retriable: true, message: 'connect ECONNREFUSED' };
    const roots = buildTree({ failure });
    assert.deepEqual(
      roots.map((root) => root.id),
      ['notice unreachable', 'cluster'],
    );
    assert.equal(roots[0]?.view.command, 'eddy.refresh');
    const { description, color } = node('cluster', roots).view;
    assert.match(description ?? '', /^as of 2026-01-0\d \d\d:\d\d:00 · 127/);
    assert.deepEqual(
      [color, node('broker 1', roots).view.color],
      ['disabledForeground', 'disabledForeground'],
    );
  });

  it('shows a notice first while there is no majority', () => {
    const roots = buildTree({ snapshot: createSnapshot({ withoutMajority: true }) });
    assert.deepEqual(
      roots.map((root) => root.view.label),
      ['No majority: no leader can be elected', 'Embedded cluster'],
    );
  });

  it('shows the lost majority as the cause when the remaining broker does not respond', () => {
    const failure = { code: -1, name: 'NETWORK', retriable: true, message: 'connect ECONNREFUSED' };
    const roots = buildTree({
      failure,
      status: withFaults({ 2: { kind: 'isolated' }, 3: { kind: 'isolated' } }),
    });
    assert.deepEqual(
      roots.map((root) => root.id),
      ['notice majority', 'notice unreachable', 'cluster'],
    );
  });

  it('reports that no broker is running, instead of a lost majority', () => {
    const failure = { code: -1, name: 'NETWORK', retriable: true, message: 'connect ECONNREFUSED' };
    const status = { ...running, nodes: [{ nodeId: 1, port: 9092, state: 'killed' as const }] };
    const snapshot = createSnapshot({ withoutMajority: true });
    for (const state of [{ failure }, { snapshot }])
      assert.equal(buildTree({ status, ...state })[0]?.view.label, 'No broker is running');
  });

  it('does not label an isolated broker as the controller', () => {
    const { view } = node('broker 1', buildTree({ status: withFaults({ 1: { kind: 'isolated' } }) }));
    assert.equal(view.description, 'isolated · leader of 1 partition');
  });

  it('labels the only broker as the controller, even if it is isolated', () => {
    const nodes = withFaults({ 1: { kind: 'isolated' } }).nodes.slice(0, 1);
    const { view } = node('broker 1', buildTree({ status: { ...running, nodes } }));
    assert.equal(view.description, 'controller · isolated · leader of 1 partition');
  });

  it('marks the controller with text and a distinct icon', () => {
    assert.equal(node('broker 1').view.description, 'controller · leader of 1 partition');
    assert.notEqual(node('broker 1').view.icon, node('broker 2').view.icon);
    assert.match(node('broker 1').view.accessibilityLabel, /controller/);
  });

  it("shows the addresses of a broker's additional listeners", () => {
    const nodes = running.nodes.map((item) => ({ ...item, additionalAddresses: ['localhost:9096'] }));
    const { tooltip = '' } = node('broker 3', buildTree({ status: { ...running, nodes } })).view;
    assert.match(tooltip, /^Broker 3: \S+, localhost:9096\n/);
  });

  it('keeps the row of a killed broker, although the cluster no longer lists it', () => {
    const nodes = running.nodes.map((item) =>
      item.nodeId === 3 ? { ...item, state: 'killed' as const } : item,
    );
    const base = createSnapshot();
    const cluster = { ...base.cluster, brokers: base.cluster.brokers.slice(0, 2) };
    const roots = buildTree({ status: { ...running, nodes }, snapshot: createSnapshot({ cluster }) });
    const killed = node('broker 3', roots);
    assert.equal(killed.view.description, 'killed');
    assert.match(killed.view.tooltip ?? '', /^Broker 3: 127\.0\.0\.1:9094, killed\n/);
    assert.equal(killed.view.context, 'broker.killed.own');
    assert.match(node('brokers expanded', roots).view.description ?? '', /^2 of 3/);
  });

  const attached = {
    kind: 'attached',
    owner: 'another window',
    bootstrapServers: ['127.0.0.1:9092'],
  } as const;

  it('keeps rows for brokers that are unreachable or known only as replicas', () => {
    const { cluster } = createSnapshot();
    const [first, second] = cluster.brokers.map((broker) => ({ ...broker, unreachable: broker.id === 2 }));
    const brokers = [first, second].filter((broker) => broker !== undefined);
    const roots = buildTree({
      status: attached,
      snapshot: createSnapshot({ cluster: { ...cluster, brokers } }),
    });
    assert.match(node('brokers expanded', roots).view.description ?? '', /^1 of 3/);
    assert.equal(node('broker 2', roots).view.description, 'unreachable');
    assert.match(node('broker 2', roots).view.tooltip ?? '', /Eddy cannot reach it/);
    assert.equal(node('broker 3', roots).view.description, 'unreachable');
    assert.match(
      node(`partition ${orders}/1`, roots).view.description ?? '',
      /^leader 2 · leader unreachable/,
    );
    assert.equal(node(`partition ${orders}/0`, roots).view.icon, undefined);
  });

  it("shows a broker's network fault with text and an icon, and offers to clear it", () => {
    const roots = buildTree({
      status: withFaults({ 1: { kind: 'slow', delayMs: 1_500 }, 2: { kind: 'isolated' } }),
    });
    const [slow, isolated] = [node('broker 1', roots).view, node('broker 2', roots).view];
    assert.equal(slow.description, 'controller · latency +1,500 ms · leader of 1 partition');
    assert.equal(isolated.description, 'isolated · leader of 1 partition');
    assert.equal(slow.accessibilityLabel, `Broker 1 · ${slow.description}`);
    assert.equal(isolated.accessibilityLabel, `Broker 2 · ${isolated.description}`);
    assert.match(
      slow.tooltip ?? '',
      /each message between this broker and the others is delayed by 1,500 ms\./,
    );
    assert.match(isolated.tooltip ?? '', /disconnected from the other brokers/);
    const icons = [slow.icon, isolated.icon, node('broker 3', roots).view.icon];
    assert.equal(new Set(icons).size, 3);
    assert.deepEqual(
      [slow.context, isolated.context],
      ['broker.running.own.slow', 'broker.running.own.isolated'],
    );
    const { description, context } = node('cluster', roots).view;
    assert.deepEqual([description, context], ['2 faulty brokers · 127.0.0.1:9092', 'cluster.running.drill']);
    assert.equal(node('cluster').view.context, 'cluster.running');
  });

  it('labels an isolated broker that is missing from the metadata as fenced', () => {
    const base = createSnapshot();
    const cluster = { ...base.cluster, brokers: base.cluster.brokers.slice(0, 2) };
    const status = withFaults({ 3: { kind: 'isolated' } });
    const view = node('broker 3', buildTree({ status, snapshot: createSnapshot({ cluster }) })).view;
    assert.equal(view.description, 'fenced · isolated · leader of 1 partition');
    assert.match(view.tooltip ?? '', /Fenced: /);
  });

  it('keeps showing the fault of a killed broker, so that it can be cleared', () => {
    const nodes = withFaults({ 3: { kind: 'isolated' } }).nodes.map((item) =>
      item.nodeId === 3 ? { ...item, state: 'killed' as const } : item,
    );
    const view = node('broker 3', buildTree({ status: { ...running, nodes } })).view;
    assert.equal(view.description, 'killed · isolated');
    assert.equal(view.context, 'broker.killed.own.isolated');
  });

  it("shows a broker's request faults together with its network fault", () => {
    const faults = [
      { api: 'Produce', effect: { kind: 'error', error: 'NOT_ENOUGH_REPLICAS' } },
      { api: 'Fetch', effect: { kind: 'delay', delayMs: 500 }, times: 2 },
    ] as const;
    const nodes = running.nodes.map((item) => ({
      ...item,
      ...(item.nodeId === 1 ? {} : { faults: item.nodeId === 2 ? faults : faults.slice(0, 1) }),
      ...(item.nodeId === 3 ? { networkFault: { kind: 'isolated' } as const } : {}),
    }));
    const roots = buildTree({ status: { ...running, nodes } });
    const [broker2, broker3] = [node('broker 2', roots).view, node('broker 3', roots).view];
    assert.equal(broker2.description, '2 faults · leader of 1 partition');
    assert.match(
      broker2.tooltip ?? '',
      /Fault: Produce: NOT_ENOUGH_REPLICAS\nFault: Fetch: delayed 500 ms \(2 left\)/,
    );
    assert.equal(broker2.context, 'broker.running.own.faulty');
    assert.equal(broker3.description, 'isolated · fault on Produce · leader of 1 partition');
    assert.equal(broker3.context, 'broker.running.own.isolated.faulty');
    assert.match(node('cluster', roots).view.description ?? '', /^2 faulty brokers/);
  });

  it('shows memory usage in the tooltip, and the cause and the remedies of a full cluster in rows', () => {
    const limitBytes = 64 * 1024 * 1024;
    const memory = { logBytes: 0, residentBytes: 0, limitBytes, heldBytes: limitBytes };
    const normal = node('cluster', buildTree({ status: { ...running, memory } }));
    assert.match(normal.view.tooltip ?? '', /\nMemory: 64 of 64 MiB$/);
    assert.equal(normal.view.description, '127.0.0.1:9092');
    const largestTopic = { name: 'ledger', obstacle: 'openTransaction' } as const;
    const full = {
      cause: { type: 'memoryLimit', limitBytes },
      largestTopic,
      isTemporary: true,
      startedBy: 'cli',
    } as const;
    const [row] = node(
      'cluster',
      buildTree({ status: { ...running, memory: { ...memory, full } } }),
    ).children;
    assert.deepEqual([row?.view.label, row?.view.collapsible], ['Full: writes are rejected', 'expanded']);
    assert.deepEqual(
      row?.children.map(({ view }) => view.label),
      [
        'Its memory limit is 64 MiB.',
        'Largest topic:',
        'ledger',
        'End its open transaction.',
        'Or run Delete Topic.',
        'Or restart with a higher limit.',
        'Set --memory-limit.',
        'A restart deletes all messages.',
      ],
    );
  });

  it('shows the size on disk, and low disk space', () => {
    const memory = { logBytes: 0, residentBytes: 0, limitBytes: 0, heldBytes: 0, diskBytes: 3 * 2 ** 30 };
    assert.equal(node('diskSize', buildTree({ status: { ...running, memory } })).view.label, '3 GiB on disk');
    const tree = buildTree({ status: { ...running, memory: { ...memory, lowFreeBytes: 2 ** 32 } } });
    assert.equal(node('diskSize', tree).view.description, 'low disk space');
  });

  it('offers no kill action for an attached cluster', () => {
    const status: ClusterStatus = { kind: 'attached', bootstrapServers: ['127.0.0.1:9092'], owner: 'java' };
    assert.equal(node('broker 1', buildTree({ status })).view.context, 'broker.running');
    assert.equal(node('cluster', buildTree({ status })).view.label, 'Attached cluster');
  });

  it("shows the project of an attached cluster, and this window's pending changes and saved data", () => {
    const savedData = { summary: undefined };
    const tree = buildTree({
      status: {
        kind: 'attached',
        bootstrapServers: ['127.0.0.1:9092'],
        owner: 'node',
        services: { nodes: [], project: { name: 'shop', folder: '/repos/shop' } },
        savedData,
      },
      pendingChanges: { changes: [{ text: 'create topic salaries', canDeleteMessages: false }], notes: [] },
    });
    const { view, children } = node('cluster', tree);
    const [pending, saved] = children ?? [];
    assert.equal(view.description, 'shop · node · 127.0.0.1:9092');
    assert.equal(pending?.view.label, 'Pending changes: 1');
    assert.equal(saved?.view.label, "This window's data is kept");
    assert.match(String(saved?.view.tooltip), /To return to it/);
  });

  it('warns that a reload discards a temporary cluster', () => {
    const { view } = node('cluster', buildTree({ status: { ...running, isTemporary: true } }));
    assert.equal(view.description, 'lost on reload · 127.0.0.1:9092');
    assert.match(String(view.tooltip), /loses its data when it stops or the window reloads/);
  });

  it('reports that the attached cluster stopped and offers to start the embedded one', () => {
    const [row, ...others] = buildTree({
      status: { kind: 'gone', owner: 'java (process 7)' },
      snapshot: undefined,
    });
    assert.deepEqual(others, []);
    assert.equal(row?.view.label, 'The attached cluster stopped');
    assert.equal(row?.view.description, 'java (process 7)');
    assert.equal(row?.view.command, 'eddy.cluster.start');
  });

  it("shows a partition's messages, offsets and leader, with a full label for screen readers", () => {
    const { label, description, accessibilityLabel } = node(`partition ${orders}/1`).view;
    assert.deepEqual([label, description], ['P1', 'offsets 0–1000 · leader 2']);
    assert.equal(
      accessibilityLabel,
      'Partition 1 · leader 2 · ISR 1, 2, 3 · start offset 0 · end offset 1001 · 1,001 messages',
    );
  });

  it('shows no range for a partition with one offset or none', () => {
    const descriptions = [349, 350].map((high) => {
      const snapshot = createSnapshot({ offsets: [{ topic: orders, partition: 0, low: 349, high }] });
      return indexTree(buildTree({ snapshot })).get(`partition ${orders}/0`)?.view.description;
    });
    assert.deepEqual(descriptions, ['empty · end offset 349 · leader 1', 'offset 349 · leader 1']);
  });

  it('sums the messages of a topic', () => {
    const { description, tooltip } = node(`topic ${orders}`).view;
    assert.equal(description, '3k');
    assert.match(node(`topic ${orders}`).view.tooltip ?? '', /^3,003 messages · 3 partitions$/m);
    assert.match(tooltip ?? '', /\n3,003 messages/);
  });

  it('hides internal topics by default', () => {
    assert.equal(indexTree(buildTree()).has('topic __consumer_offsets'), false);
    const shown = node('topic __consumer_offsets', buildTree({ showInternal: true }));
    assert.deepEqual([shown.view.context, shown.view.description], ['topic.internal', '1 partition']);
  });

  it('marks under-replicated and leaderless partitions with text and an icon', () => {
    const cluster = {
      ...createSnapshot().cluster,
      topics: [topic(orders, [partition(0, { isr: [1, 2] }), partition(1, { leader: -1, isr: [] })])],
    };
    const roots = buildTree({ snapshot: createSnapshot({ cluster }) });
    assert.match(
      node(`partition ${orders}/0`, roots).view.description ?? '',
      /^leader 1 · under-replicated · offsets 0–999/,
    );
    assert.match(node(`partition ${orders}/1`, roots).view.description ?? '', /^no leader · offsets 0–1000/);
    assert.match(node(`topic ${orders}`, roots).view.description ?? '', /^\S+k · no leader$/);
    assert.equal(node(`topic ${orders}`, roots).view.icon, 'error');
  });

  it("counts naming issues and explains each in the topic's tooltip", () => {
    const mark = { label: 'naming', explanation: 'The version is missing.', suggestion: 'a.b.event.c.v1' };
    const roots = buildTree({ getNamingWarning: () => mark, showInternal: true });
    const { view } = node(`topic ${orders}`, roots);
    assert.deepEqual([view.icon, view.description], ['layers', '3k']);
    assert.match(view.tooltip ?? '', /The version is missing\.\nSuggested: a\.b\.event\.c\.v1/);
    const topics = node('topics', roots).view;
    assert.deepEqual([topics.description, topics.context], ['2 · 1 naming issue', 'topics.misnamed']);
    assert.deepEqual([node('topics').view.description, node('topics').view.context], ['1', 'topics']);
  });

  it('offers to adopt a convention on the Topics row of a project without one', () => {
    const { view } = node('topics', buildTree({ usesConvention: () => false }));
    assert.deepEqual([view.description, view.context], ['1', 'topics.withoutConvention']);
    assert.match(view.tooltip ?? '', /Adopt Naming Convention/);
  });

  it('gives every row an accessibility label and a unique ID', () => {
    const ids: string[] = [];
    const visit = (item: TreeNode): void => {
      ids.push(item.id);
      assert.ok(item.view.accessibilityLabel.length > 0);
      item.children.forEach(visit);
    };
    buildTree({ showInternal: true }).forEach(visit);
    assert.equal(new Set(ids).size, ids.length);
  });

  it("lists a topic's consumer groups, and its configs once they are loaded", () => {
    const entry = (name: string, source: ConfigEntry['source']): ConfigEntry => ({
      name,
      value: '1',
      source,
      isDefault: source === 'default',
      sensitive: false,
      readOnly: false,
      type: 'string',
      synonyms: [{ name, value: '2', source: 'default' }],
      documentation: undefined,
    });
    const children = node(`topic ${orders}`).children.map(({ view }) => [view.label, view.context]);
    assert.deepEqual(children.slice(-2), [
      ['billing', 'group'],
      ['Configs', 'configs'],
    ]);
    const withConfigs = buildTree({ configs: () => [entry('a.b', 'default'), entry('z', 'dynamic-topic')] });
    const configs = node(`configs ${orders}`, withConfigs);
    assert.equal(configs.view.description, '1 changed');
    assert.deepEqual(
      configs.children.map(({ view }) => [view.label, view.description]),
      [
        ['z', '1 (default: 2)'],
        ['a.b', '1'],
      ],
    );
  });

  it("shows a running broker's configs, including cluster-wide defaults", () => {
    const entry: ConfigEntry = {
      name: 'log.retention.ms',
      value: '1',
      source: 'dynamic-default-broker',
      isDefault: false,
      sensitive: false,
      readOnly: false,
      type: 'long',
      synonyms: [{ name: 'log.retention.ms', value: '2', source: 'default' }],
      documentation: undefined,
    };
    const configs = node('configs broker 1', buildTree({ configs: () => [entry] }));
    assert.deepEqual(
      [configs.view.context, configs.children[0]?.view.context, configs.children[0]?.view.description],
      ['brokerConfigs', 'brokerConfig', '1 (default: 2)'],
    );
    const nodes = running.nodes.map((item) => ({ ...item, state: 'killed' as const }));
    assert.deepEqual(node('broker 1', buildTree({ status: { ...running, nodes } })).children, []);
  });

  it('lists ACLs by resource and merges the operations of one principal', () => {
    const rule = { principal: 'User:alice', host: '*', operation: 'Read', isDenied: false };
    const acls = [
      {
        type: 'topic',
        name: 'shop.',
        isPrefix: true,
        rules: [rule, { ...rule, operation: 'Write' }, { ...rule, host: '10.0.0.1', isDenied: true }],
      },
    ] as const;
    const { view, children } = node('acls', buildTree({ acls }));
    assert.equal(view.description, '3');
    assert.deepEqual([children[0]?.view.label, children[0]?.view.description], ['shop.*', 'topic']);
    assert.deepEqual(
      children[0]?.children.map(({ view }) => [view.label, view.description]),
      [
        ['User:alice', 'Read, Write'],
        ['User:alice', 'denied: Read · from 10.0.0.1'],
      ],
    );
    assert.equal(node('acls', buildTree({ acls: brokerError(31) })).view.description, 'cannot be read');
    assert.equal(indexTree(buildTree()).has('acls'), false);
  });

  it('shows the protocol, users and CA certificate of a secured cluster', () => {
    const buildWith = (settings: object) =>
      indexTree(buildTree({ security: sanitizeSecuritySettings({ users: ['app'], ...settings }) }));
    assert.equal(buildWith({}).has('security'), false);
    const security = buildWith({ protocol: 'SASL_SSL' }).get('security');
    assert.equal(security?.view.description, 'SASL_SSL');
    assert.deepEqual(
      security?.children.map(({ view }) => [view.label, view.context, view.argument]),
      [
        ['app', 'security.user', 'app'],
        ['CA certificate', 'security.certificate', undefined],
      ],
    );
    // SSL without client certificates has no users.
    assert.equal(buildWith({ protocol: 'SSL' }).get('security')?.children.length, 1);
  });

  it('shows how many partitions the message count covers while a broker is down', () => {
    const { offsets } = createSnapshot();
    const partial = buildTree({
      snapshot: createSnapshot({ offsets: offsets.filter(({ partition }) => partition !== 1) }),
    });
    assert.match(node(`topic ${orders}`, partial).view.description ?? '', /messages in \d of \d partitions/);
    assert.doesNotMatch(node(`topic ${orders}`).view.description ?? '', / in /);
  });

  it('distinguishes a reassignment from under-replication', () => {
    const { cluster } = createSnapshot();
    const moved = [partition(0, { replicas: [1, 2, 3], isr: [1, 2] })];
    const reassignments = [{ topic: orders, partition: 0, to: [3], from: [1] }];
    const buildWith = (change: object) =>
      buildTree({
        snapshot: createSnapshot({ cluster: { ...cluster, topics: [topic(orders, moved)] }, ...change }),
      });
    assert.match(
      node(`topic ${orders}`, buildWith({ reassignments })).view.description ?? '',
      /moving to broker 3/,
    );
    assert.equal(
      node(`partition ${orders}/0`, buildWith({ reassignments })).view.context,
      'partition.moving',
    );
    assert.match(node(`topic ${orders}`, buildWith({})).view.description ?? '', /under-replicated/);
  });

  it('shows that a reassignment waits for a broker that is down, and allows cancelling it', () => {
    const { cluster } = createSnapshot();
    const moved = [partition(0, { replicas: [1, 3], isr: [1], offlineReplicas: [3] })];
    const reassignments = [{ topic: orders, partition: 0, to: [3], from: [1] }];
    const tree = buildTree({
      snapshot: createSnapshot({ cluster: { ...cluster, topics: [topic(orders, moved)] }, reassignments }),
    });
    assert.match(node(`topic ${orders}`, tree).view.description ?? '', /waiting to move to broker 3/);
    assert.equal(node(`partition ${orders}/0`, tree).view.context, 'partition.moving');
  });

  it('names the missing permission when configs cannot be read', () => {
    const configs = node(`configs ${orders}`, buildTree({ configs: () => brokerError(29) }));
    assert.equal(configs.view.description, 'cannot be read');
    assert.match(configs.children[0]?.view.label ?? '', /DescribeConfigs/);
  });

  describe('with saved clusters', () => {
    const saved: SavedCluster = {
      id: 'x1',
      name: 'staging',
      bootstrapServers: ['kafka.example.com:9093'],
      readOnly: true,
      protocol: 'SASL_SSL',
    };

    it('notes in the tooltip that a cluster was saved on another machine', () => {
      const savedInWsl = { ...saved, savedIn: 'wsl', caFile: '/home/me/ca.pem' };
      const note =
        /\nSaved in a remote window \(wsl\)\. File paths and 127\.0\.0\.1 refer to that machine\.$/;
      for (const remote of [undefined, savedInWsl]) {
        assert.match(buildTree({ remotes: [savedInWsl], remote }).at(-1)?.view.tooltip ?? '', note);
        assert.doesNotMatch(
          buildTree({ remotes: [saved], remote: remote && saved }).at(-1)?.view.tooltip ?? '',
          /Saved/,
        );
      }
    });

    it('shows a row for each cluster and one that starts the embedded cluster', () => {
      const rows = buildTree({ status: { kind: 'stopped' }, snapshot: undefined, remotes: [saved] });
      assert.deepEqual(
        rows.map(({ view }) => [view.label, view.context, view.icon, view.command]),
        [
          ['Embedded cluster', 'cluster.stopped', 'database', 'eddy.cluster.start'],
          ['staging', 'cluster.other.remote', 'lock', 'eddy.cluster.use'],
        ],
      );
      assert.equal(rows[1]?.view.argument, 'x1');
      assert.match(rows[1]?.view.description ?? '', /read-only/);
    });

    it('expands the selected cluster and keeps a row for the embedded one', () => {
      const rows = buildTree({ remotes: [saved], remote: saved });
      assert.deepEqual(
        rows.map(({ view }) => [view.label, view.context, view.collapsible]),
        [
          ['Embedded cluster', 'cluster.other.embedded', 'none'],
          ['staging', 'cluster.remote.readOnly', 'expanded'],
        ],
      );
      assert.equal(rows[1]?.children.length, 2);
    });

    it('keeps the row of an unreachable cluster so that it can be edited', () => {
      const failure = { code: -1, name: 'NETWORK', retriable: true, message: 'nobody answers' };
      const rows = buildTree({ remotes: [saved], remote: saved, snapshot: undefined, failure });
      assert.deepEqual(
        rows.map(({ view }) => view.context),
        ['cluster.other.embedded', 'failure.read.remote', 'cluster.other.remote'],
      );
      assert.equal(rows[1]?.view.command, 'eddy.cluster.test');
      assert.equal(rows[1]?.view.argument, saved.id);
    });
  });
});
