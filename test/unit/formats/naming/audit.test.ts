/**
 * Tests the audit of all topic names in a cluster. Its verdicts must match `checkTopicName`, and it must find
 * related names.
 */
import assert from 'node:assert/strict';
import * as fastCheck from 'fast-check';
import { auditNames, type NamingAudit } from '../../../../src/formats/naming/audit.ts';
import { checkTopicName, getVerdict } from '../../../../src/formats/naming/check.ts';
import { defaultConvention } from '../../../../src/formats/naming/convention.ts';
import type { NamingPolicy } from '../../../../src/formats/naming/policy.ts';
import { WorkspaceSuggestions } from '../../../../src/formats/naming/suggestionIndex.ts';
import { scaleRuns } from '../../../shortRun.ts';

const defaultPolicy: NamingPolicy = { convention: defaultConvention, service: 'shop' };

function runAudit(names: readonly string[], policy: NamingPolicy = defaultPolicy): NamingAudit {
  const work = auditNames(names, policy);
  for (;;) {
    const step = work.next();
    if (step.done === true) return step.value;
  }
}

describe('auditNames', () => {
  it('sorts names by severity, and counts each verdict', () => {
    const conforming = 'shop.order.event.created.v1';
    const { names, counts } = runAudit([
      conforming,
      'orders',
      '__consumer_offsets',
      'a.b',
      'bad name',
      'a_b',
      conforming,
    ]);
    assert.deepEqual(
      names.map(({ name, verdict }) => [name, verdict]),
      [
        ['bad name', 'illegal'],
        ['a.b', 'collision'],
        ['a_b', 'collision'],
        ['orders', 'convention'],
        [conforming, 'conforming'],
        ['__consumer_offsets', 'ignored'],
      ],
    );
    assert.deepEqual(counts, { illegal: 1, collision: 2, convention: 1, conforming: 1, ignored: 1 });
  });

  it('reports each group of collisions, versions and near-duplicates once', () => {
    const { collisions, versions, nearDuplicates } = runAudit([
      'a.b.c',
      'a_b.c',
      'a_b_c',
      'shop.order.event.created.v1',
      'shop.order.event.created.v2',
      'shop.order.event.created.v10',
      'shop.order.event.shipped.v1',
      'shop.order.event.shiped.v1',
    ]);
    assert.deepEqual(collisions, [['a.b.c', 'a_b.c', 'a_b_c']]);
    assert.deepEqual(versions, [
      ['shop.order.event.created.v1', 'shop.order.event.created.v10', 'shop.order.event.created.v2'],
    ]);
    assert.deepEqual(nearDuplicates, [['shop.order.event.shiped.v1', 'shop.order.event.shipped.v1']]);
  });

  it('ignores baseline names, except for collisions', () => {
    const { counts } = runAudit(['orders', 'a.b', 'a_b'], {
      ...defaultPolicy,
      baseline: new Set(['orders', 'a.b']),
    });
    assert.deepEqual(counts, { illegal: 0, collision: 2, convention: 0, conforming: 0, ignored: 1 });
  });

  it('reports violations even if the severity is off', () => {
    const { names } = runAudit(['orders'], {
      ...defaultPolicy,
      convention: { ...defaultConvention, severity: 'off' },
    });
    assert.equal(names[0]?.verdict, 'convention');
    assert.equal(names[0]?.findings[0]?.severity, 'warning');
  });

  it('returns the same findings as checkTopicName with all names as context', async () => {
    const part = fastCheck.constantFrom('shop', 'order', 'orders', 'event', 'created', 'v1', 'v2', 'prod');
    const separator = fastCheck.constantFrom('.', '_', '-');
    const name = fastCheck
      .tuple(fastCheck.array(part, { minLength: 1, maxLength: 5 }), separator)
      .map(([parts, delimiter]) => parts.join(delimiter));
    await fastCheck.assert(
      fastCheck.property(fastCheck.uniqueArray(name, { maxLength: 25 }), (all) => {
        const context = { service: 'shop', existing: all.toSorted() };
        const { names } = runAudit(all);
        assert.equal(names.length, all.length);
        const suggestions = new WorkspaceSuggestions([], () => ({ service: 'shop' }));
        for (const { name: topicName, verdict, findings } of names) {
          const expected = checkTopicName(topicName, defaultConvention, context);
          assert.deepEqual(findings, suggestions.makeUnique(topicName, expected, defaultConvention, all));
          assert.equal(verdict, getVerdict(topicName, defaultConvention, context));
        }
      }),
      { numRuns: scaleRuns(60) },
    );
  });

  it('yields twice for each name, so that it can be interrupted', () => {
    const work = auditNames(['a', 'b', 'c'], defaultPolicy);
    let steps = 0;
    while (work.next().done !== true) steps += 1;
    assert.equal(steps, 6);
  });
});
