/**
 * Tests the findings for topics that are never read or never written, and for defaults that differ from the
 * configuration.
 */
import assert from 'node:assert/strict';
import { oneSidedTopics } from '../../../../src/analysis/workspace/model/oneSidedTopics.ts';
import type { UsedTopic } from '../../../../src/analysis/workspace/model/topicMap.ts';
import { defaultConvention } from '../../../../src/formats/naming/convention.ts';
import { NameLinter } from '../../../../src/formats/naming/nameLinter.ts';

/** Parses descriptions such as `orders: writes reads` into uses in application code. */
function uses(...topics: readonly string[]): readonly UsedTopic[] {
  return topics.flatMap((topic) => {
    const [name = '', roles = ''] = topic.split(': ');
    return roles.split(' ').map((role) => ({
      name,
      path: 'src/a.ts',
      line: 0,
      role: role === 'writes' || role === 'reads' ? role : undefined,
    }));
  });
}

const completeTopics = ['a: writes reads', 'b: writes reads', 'c: reads writes'];

function findOneSided(...topics: readonly string[]): readonly string[] {
  return [...oneSidedTopics(uses(...completeTopics, ...topics))].map(([name, side]) => `${name} ${side}`);
}

describe('oneSidedTopics', () => {
  it('finds topics that are only written or only read', () => {
    assert.deepEqual(findOneSided('orders: writes writes', 'parcels: reads'), [
      'orders never-read',
      'parcels never-written',
    ]);
  });

  it('skips topics with a use of unknown direction, and does not count uses in tests', () => {
    assert.deepEqual(findOneSided('orders: writes ?'), []);
    const test = { name: 'orders', role: 'writes', path: 'src/test/java/A.java', line: 0 } as const;
    assert.deepEqual([...oneSidedTopics([...uses(...completeTopics), test])], []);
    const read = { ...test, role: 'reads' } as const;
    assert.deepEqual(
      [...oneSidedTopics([...uses(...completeTopics, 'orders: writes'), read])],
      [['orders', 'never-read']],
    );
  });

  it('finds nothing unless most topics have both sides, because the other side may be in another repository', () => {
    assert.deepEqual([...oneSidedTopics(uses('a: writes reads', 'orders: writes'))], []);
    assert.deepEqual([...oneSidedTopics(uses('orders: writes', 'parcels: writes'))], []);
  });

  it('reports no unread topic if some code reads an unknown topic', () => {
    assert.deepEqual(findOneSided('orders: writes', ': reads'), []);
    assert.deepEqual(findOneSided('orders: writes', ': writes'), ['orders never-read']);
  });

  it('skips dead-letter and retry topics', () => {
    assert.deepEqual(findOneSided('orders-dlq: writes', 'orders.retry.5m: writes'), []);
  });
});

describe('usage findings', () => {
  const name = 'shop.order.event.created.v1';
  function getMessages(
    change: Partial<typeof defaultConvention>,
    location: { path?: string; mention?: boolean } = {},
  ) {
    const convention = { ...defaultConvention, ...change };
    const linter = new NameLinter({
      conventionFor: () => convention,
      baseline: new Set([name]),
      service: undefined,
      hasTeamConfig: true,
    });
    const configured = { name: 'orders', path: 'src/main/resources/application.yml' };
    const used = { name, path: 'src/A.java', mention: false, ...location };
    linter.add(used);
    return linter
      .evaluate({ ...used, oneSided: 'never-read', configured })
      .findings.map(({ message }) => message);
  }
  const unread = `"${name}" is published to, but never read in this workspace.`;
  const differentDefault = `The default "${name}" differs from "orders" in application.yml. Use one name.`;

  it('are reported for conforming names and baseline names', () => {
    assert.deepEqual(getMessages({}), [unread, differentDefault]);
  });

  it('can be disabled separately', () => {
    assert.deepEqual(getMessages({ unusedTopics: false }), [differentDefault]);
    assert.deepEqual(getMessages({ differentDefaults: false }), [unread]);
  });

  it('report an unread topic in code, but not again in configuration', () => {
    assert.deepEqual(getMessages({}, { path: 'src/main/resources/application.yml' }), [differentDefault]);
  });

  it('are not reported if the severity is off, for ignored names, in tests or in documentation', () => {
    assert.deepEqual(getMessages({ severity: 'off' }), []);
    assert.deepEqual(getMessages({ ignore: ['shop.*'] }), []);
    assert.deepEqual(getMessages({}, { path: 'src/test/java/ATest.java' }), []);
    assert.deepEqual(getMessages({}, { mention: true }), []);
  });
});
