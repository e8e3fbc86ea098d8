/**
 * Tests how the severity of a finding depends on its file and the config, and that NameIndex does not change
 * the findings.
 */
import assert from 'node:assert/strict';
import * as fastCheck from 'fast-check';
import { checkTopicName } from '../../../../src/formats/naming/check.ts';
import { defaultConvention, type NamingConvention } from '../../../../src/formats/naming/convention.ts';
import { NameIndex } from '../../../../src/formats/naming/nameIndex.ts';
import {
  type LintConfig,
  type NameEvaluation,
  NameLinter,
  type UsedName,
} from '../../../../src/formats/naming/nameLinter.ts';

const conforming = 'ecommerce.order.event.created.v1';

function usedName(name: string, path = 'src/Orders.java', mention = false): UsedName {
  return { name, path, mention };
}

/** Adds all names to a linter, and evaluates the first. */
function evaluateFirst(
  names: readonly [UsedName, ...UsedName[]],
  config: Partial<LintConfig> = {},
): NameEvaluation {
  const linter = new NameLinter({
    conventionFor: () => defaultConvention,
    baseline: new Set(),
    service: undefined,
    hasTeamConfig: false,
    ...config,
  });
  for (const name of names) linter.add(name);
  return linter.evaluate(names[0]);
}

function summarize({ verdict, findings }: NameEvaluation): readonly string[] {
  return [verdict, ...findings.map(({ code, severity }) => `${severity} ${code}`)];
}

describe('NameLinter', () => {
  it('reports violations in source files as information while no name conforms', () => {
    assert.deepEqual(summarize(evaluateFirst([usedName('orders')])), [
      'convention',
      'information missing-segment',
    ]);
  });

  it('treats the file of kept messages like a source file', () => {
    assert.deepEqual(summarize(evaluateFirst([usedName('orders', 'shop/test-messages.kafka')])), [
      'convention',
      'information missing-segment',
    ]);
  });

  it('always warns in other .kafka files', () => {
    assert.deepEqual(summarize(evaluateFirst([usedName('orders', 'a.kafka')])), [
      'convention',
      'warning missing-segment',
    ]);
  });

  it('warns in every file of a small project once any name conforms', () => {
    const names: readonly [UsedName, UsedName] = [
      usedName('orders'),
      usedName(conforming, 'deploy/topics.yml'),
    ];
    assert.deepEqual(summarize(evaluateFirst(names)), ['convention', 'warning missing-segment']);
  });

  for (const [conformingCount, violationCount, severity] of [
    [1, 20, 'warning'],
    [1, 21, 'information'],
    [1, 430, 'information'],
    [40, 40, 'warning'],
    [40, 41, 'information'],
  ] as const) {
    it(`reports ${severity} for ${violationCount} violations and ${conformingCount} conforming names`, () => {
      const others = [
        ...Array.from({ length: violationCount - 1 }, (_, index) => `legacy${index}`),
        ...Array.from({ length: conformingCount }, (_, index) => `shop.order.event.paid.v${index + 1}`),
      ].map((name) => usedName(name));
      // Repeated occurrences of a name count once.
      const { findings } = evaluateFirst([usedName('orders'), usedName('orders', 'b.ts'), ...others]);
      assert.equal(findings[0]?.severity, severity);
    });
  }

  it('does not count a conforming name in documentation as adoption', () => {
    const names: readonly [UsedName, UsedName] = [
      usedName('orders'),
      usedName(conforming, 'README.md', true),
    ];
    assert.deepEqual(summarize(evaluateFirst(names)), ['convention', 'information missing-segment']);
  });

  it('uses the configured severity if there is a team config', () => {
    assert.deepEqual(summarize(evaluateFirst([usedName('orders')], { hasTeamConfig: true })), [
      'convention',
      'warning missing-segment',
    ]);
    const convention: NamingConvention = { ...defaultConvention, severity: 'error' };
    const config = { hasTeamConfig: true, conventionFor: () => convention };
    assert.deepEqual(summarize(evaluateFirst([usedName('orders')], config)), [
      'convention',
      'error missing-segment',
    ]);
  });

  it('reports only hints in documentation, even with a team config', () => {
    const evaluation = evaluateFirst([usedName('orders', 'README.md', true)], { hasTeamConfig: true });
    assert.deepEqual(summarize(evaluation), ['convention', 'hint missing-segment']);
  });

  it('reports illegal names and collisions in every file', () => {
    const mention = usedName('or ders', 'README.md', true);
    assert.deepEqual(summarize(evaluateFirst([mention])), ['illegal', 'error illegal']);
    const [verdict, first] = summarize(evaluateFirst([usedName('a.b'), usedName('a_b')]));
    assert.deepEqual([verdict, first], ['collision', 'warning collision']);
  });

  it('reports only illegal names and collisions for baseline names', () => {
    const baseline = new Set(['orders', 'a.b', 'or ders', 'order']);
    const config = { hasTeamConfig: true, baseline };
    assert.deepEqual(summarize(evaluateFirst([usedName('orders')], config)), ['ignored']);
    assert.deepEqual(summarize(evaluateFirst([usedName('orders'), usedName('order')], config)), ['ignored']);
    assert.deepEqual(summarize(evaluateFirst([usedName('or ders')], config)), ['illegal', 'error illegal']);
    assert.deepEqual(summarize(evaluateFirst([usedName('a.b'), usedName('a_b')], config)), [
      'collision',
      'warning collision',
    ]);
    assert.deepEqual(summarize(evaluateFirst([usedName('items')], config)), [
      'convention',
      'warning missing-segment',
    ]);
  });

  it('uses the convention of each file', () => {
    const off: NamingConvention = { ...defaultConvention, severity: 'off' };
    const conventionFor = (path: string) => (path.startsWith('legacy/') ? off : defaultConvention);
    const config = { hasTeamConfig: true, conventionFor };
    assert.deepEqual(
      evaluateFirst([usedName('orders', 'legacy/a.java'), usedName('orders')], config).findings,
      [],
    );
    assert.equal(
      evaluateFirst([usedName('orders'), usedName('orders', 'legacy/a.java')], config).findings.length,
      1,
    );
  });

  it("checks a name against its own file's convention, even if it conforms in another file", () => {
    const other: NamingConvention = { ...defaultConvention, template: '{domain}-{event}' };
    const conventionFor = (path: string) => (path.startsWith('other/') ? other : defaultConvention);
    const names: readonly [UsedName, UsedName] = [
      usedName('order-created'),
      usedName('order-created', 'other/a.java'),
    ];
    assert.deepEqual(summarize(evaluateFirst(names, { conventionFor }))[1], 'warning missing-segment');
  });

  it('suggests the configured service', () => {
    const { findings } = evaluateFirst([usedName('order.created')], { service: 'ecommerce' });
    assert.equal(findings[0]?.suggestion, conforming);
  });

  it('reports several versions and near-duplicates', () => {
    const versions = evaluateFirst([usedName(conforming), usedName('ecommerce.order.event.created.v2')]);
    assert.deepEqual(summarize(versions), ['conforming', 'information several-versions']);
    const nearDuplicates = evaluateFirst([
      usedName(conforming),
      usedName('ecommerce.order.event.creatde.v1'),
    ]);
    assert.deepEqual(summarize(nearDuplicates), ['conforming', 'information near-duplicate']);
  });
});

describe('NameIndex', () => {
  const letters = fastCheck.constantFrom(...'ab._-v1');
  const name = fastCheck.string({ unit: letters, minLength: 1, maxLength: 9 });

  it('gives the same findings with the related names as with all names', async () => {
    await fastCheck.assert(
      fastCheck.property(fastCheck.uniqueArray(name, { minLength: 2, maxLength: 40 }), (names) => {
        const index = new NameIndex();
        for (const topicName of names) index.add(topicName);
        const existing = names.toSorted();
        for (const topicName of names) {
          const near = checkTopicName(topicName, defaultConvention, {
            existing: index.findRelated(topicName),
          });
          assert.deepEqual(near, checkTopicName(topicName, defaultConvention, { existing }), topicName);
        }
      }),
    );
  });

  it('finds every typo and spelling variant', async () => {
    const word = fastCheck.constantFrom(
      'order',
      'odrer',
      'shipped',
      'shiped',
      'Created',
      'creafed',
      '1',
      '12',
    );
    const separator = fastCheck.constantFrom('.', '-', '_', '');
    const names = fastCheck
      .array(fastCheck.tuple(word, separator), { minLength: 1, maxLength: 3 })
      .map((parts) => `${parts.flat().join('')}x`);
    await fastCheck.assert(
      fastCheck.property(fastCheck.uniqueArray(names, { minLength: 2, maxLength: 30 }), (all) => {
        const index = new NameIndex();
        for (const topicName of all) index.add(topicName);
        const existing = all.toSorted();
        for (const topicName of all) {
          const near = checkTopicName(topicName, defaultConvention, {
            existing: index.findRelated(topicName),
          });
          assert.deepEqual(near, checkTopicName(topicName, defaultConvention, { existing }), topicName);
        }
      }),
    );
  });

  it('returns few candidates from thousands of names', () => {
    const index = new NameIndex();
    for (let number = 0; number < 5_000; number += 1)
      index.add(`area-${number % 70}.thing-${number}.changed`);
    index.add('area-1.thing.changed');
    assert.ok(index.findRelated('area-12.thing-4212.changed').length < 60);
  });

  it('returns only the first two of thousands of other versions', () => {
    const index = new NameIndex();
    for (let version = 0; version < 5_000; version += 1) index.add(`orders.v${version}`);
    assert.deepEqual(index.findRelated('orders.v1234'), ['orders.v0', 'orders.v1', 'orders.v1234']);
  });

  it('handles an extremely long name', () => {
    const index = new NameIndex();
    const long = 'x'.repeat(100_000);
    index.add(long);
    assert.deepEqual(index.findRelated(long), [long]);
  });
});
