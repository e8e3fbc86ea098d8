/** Tests the rows of the Topics in This Workspace view. */
import assert from 'node:assert/strict';
import type { TreeNode } from '../../../../src/views/sidebar/tree.ts';
import {
  type TopicReference,
  workspaceTopicsTree,
} from '../../../../src/views/sidebar/workspaceTopicsTree.ts';
import { l10n } from './support.ts';

function reference(act: TopicReference['act'], service: string, path: string, line = 0): TopicReference {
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
    `${'  '.repeat(depth)}${[view.label, view.description].filter((text) => text !== '').join(' | ')}`,
    ...outline(children, depth + 1),
  ]);
}

describe('Topics in This Workspace', () => {
  const references = [
    reference('writes', 'shop', 'shop/src/Orders.java', 18),
    reference('reads', 'web', 'web/orders.js', 3),
    reference('reads', 'billing', 'billing/main.go', 7),
    reference('named', 'shop', 'compose.yaml', 2),
  ];

  describe('with the listener of a library', () => {
    const listeners: readonly TopicReference[] = [
      reference('reads', 'mail', 'bus/Inbox.java'),
      { ...reference('reads', 'till', 'bus/Inbox.java'), isServiceInferred: true },
    ];
    const rows = workspaceTopicsTree(listeners, () => false, l10n);
    const [known, inferred] = rows.flatMap(({ children }) => children);

    it('gives the line a different ID under each service', () => {
      assert.notEqual(known?.children[0]?.id, inferred?.children[0]?.children[0]?.id);
    });

    it('lists a service that is only inferred in a collapsed row', () => {
      assert.deepEqual(outline(rows), [
        'orders | → mail',
        '  mail | reads',
        '    Inbox.java:1',
        '  Possible uses through a library | 1',
        '    till | reads',
        '      Inbox.java:1',
      ]);
      assert.equal(inferred?.view.collapsible, 'collapsed');
      assert.equal(rows[0]?.view.tooltip, 'orders\nRead by mail');
    });
  });

  it("lists each topic's producers, consumers and other references", () => {
    assert.deepEqual(outline(workspaceTopicsTree(references, () => true, l10n)), [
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

  it('spells out the arrow in the accessibility label', () => {
    const [topic] = workspaceTopicsTree(references.slice(0, 1), () => false, l10n);
    assert.equal(topic?.view.description, 'shop →');
    assert.equal(topic?.view.accessibilityLabel, 'orders · Published by shop');
  });

  it('shows an unknown direction once, and only for a service without a known direction', () => {
    const uncertain = [
      reference('writes', 'shop', 'shop/Orders.java'),
      reference('unknown', 'shop', 'shop/application.yml'),
      reference('unknown', 'audit', 'audit/application.yml', 4),
      reference('named', 'audit', 'audit/application.yml', 4),
    ];
    assert.deepEqual(outline(workspaceTopicsTree(uncertain, () => false, l10n)), [
      'orders | shop → · direction unknown: audit',
      '  shop | publishes',
      '    Orders.java:1',
      '  audit | direction unknown',
      '    application.yml:5',
    ]);
  });

  it('lists the uses of unknown topics in the last row', () => {
    const relay = { ...reference('writes', 'shop', 'shop/Relay.java'), name: '' };
    assert.deepEqual(outline(workspaceTopicsTree([relay, ...references], () => false, l10n)).slice(-3), [
      'Unknown topics | shop',
      '  shop | publishes',
      '    Relay.java:1',
    ]);
  });

  it('opens a reference at its line', () => {
    const [topic] = workspaceTopicsTree(references.slice(0, 1), () => false, l10n);
    const { command, argument } = topic?.children[0]?.children[0]?.view ?? {};
    assert.deepEqual([command, argument], ['eddy.workspaceTopics.open', 'file:///shop/src/Orders.java#18']);
  });
});
