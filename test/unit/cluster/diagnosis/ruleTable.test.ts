/** Checks that the manual and `ruleIds` list every diagnosis rule. */
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { ruleIds } from '../../../../src/cluster/diagnosis/ruleIds.ts';
import { explainedRules, rules } from '../../../../src/cluster/diagnosis/ruleTable.ts';

const read = (path: string): string => readFileSync(join(import.meta.dirname, '../../../..', path), 'utf8');
const ids = explainedRules.map(({ id }) => id).sort();

describe('the table of diagnosis rules', () => {
  it('has a section in the manual for each rule, and no other', () => {
    const headings = Array.from(read('docs/reference/diagnosis.md').matchAll(/^### (.+)$/gm), ([, id]) => id);
    assert.deepEqual(headings.sort(), ids);
  });

  it('matches the IDs that disabledRules accepts', () => {
    assert.deepEqual(ruleIds.toSorted(), ids);
  });

  it('has six rules that also run on a remote cluster', () => {
    assert.deepEqual(
      rules.filter(({ needsActivity }) => !needsActivity).map(({ id }) => id),
      [
        'mixed-subscriptions',
        'stuck-consumer',
        'mixed-partitioners',
        'mixed-formats',
        'open-transaction',
        'failed-connector',
      ],
    );
  });
});
