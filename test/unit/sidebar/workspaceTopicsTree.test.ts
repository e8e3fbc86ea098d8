/** What the view Topics in This Workspace shows of a topic. */
import assert from 'node:assert/strict';
import type { TreeNode } from '../../../src/sidebar/tree.ts';
import { type TopicReference, workspaceTopicsTree } from '../../../src/sidebar/workspaceTopicsTree.ts';
import { words } from './support.ts';

function place(act: TopicReference['act'], service: string, path: string, line = 0): TopicReference {
  const pathInService = path.slice(path.indexOf('/') + 1);
  return {
    name: 'orders',
    act,
    service,
    pathInService,
    path,
    line,
    uri: { toString: () => `file:///${path}` },
  };
}

function outline(nodes: readonly TreeNode[], depth = 0): readonly string[] {
  return nodes.flatMap(({ view, children }) => [
    `${'  '.repeat(depth)}${[view.label, view.description].filter((one) => one !== '').join(' | ')}`,
    ...outline(children, depth + 1),
  ]);
}

describe('Topics in This Workspace', () => {
  const places = [
    place('writes', 'shop', 'shop/src/Orders.java', 18),
    place('reads', 'web', 'web/orders.js', 3),
    place('reads', 'billing', 'billing/main.go', 7),
    place('named', 'shop', 'compose.yaml', 2),
  ];

  it('has below each topic who publishes to it, who reads it, and what else names it', () => {
    assert.deepEqual(outline(workspaceTopicsTree(places, () => true, words)), [
      'orders | shop → billing, web · on the cluster',
      '  shop | publishes',
      '    Orders.java:19 | src',
      '  billing | reads',
      '    main.go:8',
      '  web | reads',
      '    orders.js:4',
      '  Other references | ',
      '    compose.yaml:3',
    ]);
  });

  it('says in words what an arrow shows', () => {
    const [topic] = workspaceTopicsTree(places.slice(0, 1), () => false, words);
    assert.equal(topic?.view.description, 'shop →');
    assert.equal(topic?.view.accessibilityLabel, 'orders · Published by shop');
  });

  it('shows an unknown direction once, and only for a service without a known direction', () => {
    const uncertain = [
      place('writes', 'shop', 'shop/Orders.java'),
      place('unknown', 'shop', 'shop/application.yml'),
      place('unknown', 'audit', 'audit/application.yml', 4),
      place('named', 'audit', 'audit/application.yml', 4),
    ];
    assert.deepEqual(outline(workspaceTopicsTree(uncertain, () => false, words)), [
      'orders | shop → · direction unknown: audit',
      '  shop | publishes',
      '    Orders.java:1',
      '  audit | direction unknown',
      '    application.yml:5',
    ]);
  });

  it('lists the uses of unknown topics in the last row', () => {
    const relay = { ...place('writes', 'shop', 'shop/Relay.java'), name: '' };
    assert.deepEqual(outline(workspaceTopicsTree([relay, ...places], () => false, words)).slice(-3), [
      'Unknown topics | shop',
      '  shop | publishes',
      '    Relay.java:1',
    ]);
  });

  it('opens a place where it is', () => {
    const [topic] = workspaceTopicsTree(places.slice(0, 1), () => false, words);
    const { command, argument } = topic?.children[0]?.children[0]?.view ?? {};
    assert.deepEqual([command, argument], ['eddy.workspaceTopics.open', 'file:///shop/src/Orders.java#18']);
  });
});
