/** Tests which names and strings the rename of a topic affects. */
import assert from 'node:assert/strict';
import { defaultConvention } from '../../../../src/formats/naming/convention.ts';
import { findAssignedName, findQuotedName, listRenames } from '../../../../src/formats/naming/listRenames.ts';
import { NameLinter } from '../../../../src/formats/naming/nameLinter.ts';

describe('renaming a topic', () => {
  it('includes its retry and dead-letter topics, but no similar topic', () => {
    const topics = ['orders', 'orders.DLT', 'orders-retry-0', 'dlq.orders', 'orders-eu', 'orders-eu.DLT'];
    assert.deepEqual(Object.fromEntries(listRenames('orders', 'sales', new Set(topics))), {
      orders: 'sales',
      'orders.DLT': 'sales.DLT',
      'orders-retry-0': 'sales-retry-0',
      'dlq.orders': 'dlq.sales',
    });
  });

  it('finds the name only as a whole string', () => {
    assert.deepEqual(findQuotedName(`'a.b' "a.b" 'a.bc' 'axb' a.b`, 'a.b'), [1, 7]);
  });

  it('finds the name as the whole value of a variable', () => {
    const lines = ['@t = a.b', 'export T="a.b" # note', 'T=a.bc', '# T=a.b', 'URL=a.b/c'];
    assert.deepEqual(findAssignedName(lines.join('\r\n'), 'a.b'), [5, 20]);
  });

  it('does not enable the convention until the last name is fixed', () => {
    const usesConvention = (isMigrating: boolean, ...others: readonly string[]): boolean => {
      const linter = new NameLinter({
        conventionFor: () => defaultConvention,
        baseline: new Set(),
        service: undefined,
        hasTeamConfig: false,
        isMigrating,
      });
      for (const name of ['shop.order.event.paid.v1', ...others])
        linter.add({ name, path: 'a.js', mention: false });
      return linter.usesConvention;
    };
    assert.equal(usesConvention(true, 'orders'), false);
    assert.equal(usesConvention(true), true);
    assert.equal(usesConvention(false, 'orders'), true);
  });
});
