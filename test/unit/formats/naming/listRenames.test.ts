/** Tests which names the rename of a topic affects. */
import assert from 'node:assert/strict';
import { defaultConvention } from '../../../../src/formats/naming/convention.ts';
import { listRenames } from '../../../../src/formats/naming/listRenames.ts';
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
