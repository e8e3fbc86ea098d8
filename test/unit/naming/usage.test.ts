/**
 * Topics that nothing reads or publishes to, and defaults that differ: said only where the files tell all.
 */
import assert from 'node:assert/strict';
import { defaultConvention } from '../../../src/naming/convention.ts';
import { NameLinter } from '../../../src/naming/nameLinter.ts';
import type { UsedTopic } from '../../../src/naming/topicMap.ts';
import { oneSidedTopics } from '../../../src/naming/usage.ts';

/** `orders: writes reads` is a topic with these uses, in files of the application. */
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

describe('topics with one side', () => {
  it('are those that are only published to, or only read', () => {
    assert.deepEqual(findOneSided('orders: writes writes', 'parcels: reads'), [
      'orders never-read',
      'parcels never-written',
    ]);
  });

  it('are none where something else is done with them, or only tests do it', () => {
    assert.deepEqual(findOneSided('orders: writes ?'), []);
    const test = { name: 'orders', role: 'writes', path: 'src/test/java/A.java', line: 0 } as const;
    assert.deepEqual([...oneSidedTopics([...uses(...completeTopics), test])], []);
    const read = { ...test, role: 'reads' } as const;
    assert.deepEqual(
      [...oneSidedTopics([...uses(...completeTopics, 'orders: writes'), read])],
      [['orders', 'never-read']],
    );
  });

  it('are none unless most topics have both: the others are in another repository', () => {
    assert.deepEqual([...oneSidedTopics(uses('a: writes reads', 'orders: writes'))], []);
    assert.deepEqual([...oneSidedTopics(uses('orders: writes', 'parcels: writes'))], []);
  });

  it('are none where a program reads a topic that nobody knows', () => {
    assert.deepEqual(findOneSided('orders: writes', ': reads'), []);
    assert.deepEqual(findOneSided('orders: writes', ': writes'), ['orders never-read']);
  });

  it('are no dead letters, which wait for a person', () => {
    assert.deepEqual(findOneSided('orders-dlq: writes', 'orders.retry.5m: writes'), []);
  });
});

describe('the use of a topic', () => {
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

  it('is told of names that conform, and of those that were there before the convention', () => {
    assert.deepEqual(getMessages({}), [unread, differentDefault]);
  });

  it('can be left out by a setting each', () => {
    assert.deepEqual(getMessages({ unusedTopics: false }), [differentDefault]);
    assert.deepEqual(getMessages({ differentDefaults: false }), [unread]);
  });

  it('is told where a program has the name, and not again in its configuration', () => {
    assert.deepEqual(getMessages({}, { path: 'src/main/resources/application.yml' }), [differentDefault]);
  });

  it('is not told where the team wants to hear nothing, in tests and in documentation', () => {
    assert.deepEqual(getMessages({ severity: 'off' }), []);
    assert.deepEqual(getMessages({ ignore: ['shop.*'] }), []);
    assert.deepEqual(getMessages({}, { path: 'src/test/java/ATest.java' }), []);
    assert.deepEqual(getMessages({}, { mention: true }), []);
  });
});
