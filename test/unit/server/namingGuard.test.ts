/**
 * The convention as the cluster enforces it: the same verdict and the same sentence as in Create Topic,
 * changed while it runs.
 */

import assert from 'node:assert/strict';
import { createFormattingLocalizer } from '../../../src/base/formattingLocalizer.ts';
import { englishLocalizer } from '../../../src/base/localizer.ts';
import { checkTopicName } from '../../../src/naming/check.ts';
import { defaultConvention, type NamingConvention } from '../../../src/naming/convention.ts';
import { NamingGuard } from '../../../src/server/namingGuard.ts';
import { nameChoices } from '../../../src/sidebar/nameChoices.ts';

const english = createFormattingLocalizer(englishLocalizer, 'en');

function createGuard(
  change: Partial<NamingConvention> = {},
  service?: string,
): { guard: NamingGuard; lines: string[] } {
  const lines: string[] = [];
  const guard = new NamingGuard((line) => lines.push(line));
  guard.enforce({ convention: { ...defaultConvention, ...change }, service });
  return { guard, lines };
}

describe('the naming guard', () => {
  it('refuses what Create Topic refuses, in the same words', () => {
    const { guard } = createGuard();
    const rules = {
      existing: [],
      enforce: true,
      check: (name: string) =>
        checkTopicName(name, defaultConvention, { existing: ['shop.order.event.placed.v2'] }),
    };
    const names = ['orders', 'Shop.Order', 'shop.order.event.created.prod.v1', 'shop.order.event.placed.v1'];
    for (const name of [...names, 'orders-dlt', '__consumer_offsets', 'shop.order.event.create.v1']) {
      const expected = nameChoices(name, rules, english).find(({ action }) => action === 'refuse')?.detail;
      assert.equal(guard.validate(name), expected, name);
    }
    assert.equal(
      guard.validate('orders'),
      '"orders" is missing service, type, description, version. Expected format: {service}.{domain}.{type}.{description}.{version}.',
    );
  });

  it('lets pass what the convention says nothing about', () => {
    const { guard, lines } = createGuard({ ignore: ['legacy-*'] });
    const ignored = [
      '__transaction_state',
      '_schemas',
      'orders-retry-0',
      'orders-dlt',
      'app-store-changelog',
    ];
    for (const name of [...ignored, 'legacy-orders', 'inventory.public.customers', 'a.b.event.created.v1'])
      assert.equal(guard.validate(name), undefined, name);
    assert.deepEqual(lines, []);
  });

  it('knows the own service: a name that begins with it is not one of Debezium', () => {
    assert.equal(createGuard().guard.validate('shop.public.customers'), undefined);
    assert.notEqual(createGuard({}, 'shop').guard.validate('shop.public.customers'), undefined);
  });

  it('lets names pass that were there when the convention was adopted, and no others', () => {
    const { guard } = createGuard();
    guard.enforce({ convention: defaultConvention, baseline: new Set(['orders']) });
    assert.equal(guard.validate('orders'), undefined);
    assert.notEqual(guard.validate('payments'), undefined);
  });

  it('leaves illegal names and collisions to Kafka', () => {
    assert.equal(createGuard().guard.validate('not legal'), undefined);
  });

  it('refuses nothing where a departure is no more than a remark', () => {
    for (const severity of ['information', 'hint', 'off'] as const)
      assert.equal(createGuard({ severity }).guard.validate('orders'), undefined);
  });

  it('changes while it runs', () => {
    const { guard } = createGuard();
    assert.notEqual(guard.validate('shop-order'), undefined);
    guard.enforce({ convention: { ...defaultConvention, template: '{service}-{domain}' } });
    assert.equal(guard.validate('shop-order'), undefined);
    guard.enforce(undefined);
    assert.equal(guard.validate('orders'), undefined);
  });

  it('tells of a refusal once, however often a client asks again', () => {
    const { guard, lines } = createGuard();
    for (const name of ['orders', 'orders', 'payments', 'orders']) guard.validate(name);
    assert.deepEqual(
      lines.map((line) => line.replace(/:.*/, '')),
      ['topic orders was not created', 'topic payments was not created', 'topic orders was not created'],
    );
  });
});
