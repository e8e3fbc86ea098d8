/**
 * Tests how the cluster enforces the naming convention. Its results and messages match those of Create Topic.
 */

import assert from 'node:assert/strict';
import { createFormattingLocalizer } from '../../../../src/base/formattingLocalizer.ts';
import { englishLocalizer } from '../../../../src/base/localizer.ts';
import { NamingGuard } from '../../../../src/cluster/server/namingGuard.ts';
import { checkTopicName } from '../../../../src/formats/naming/check.ts';
import { defaultConvention, type NamingConvention } from '../../../../src/formats/naming/convention.ts';
import { nameChoices } from '../../../../src/views/sidebar/nameChoices.ts';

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

describe('NamingGuard', () => {
  it('rejects the same names as Create Topic, with the same messages', () => {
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

  it('accepts names that the convention does not cover', () => {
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

  it("does not treat a name that starts with the project's service as a Debezium topic", () => {
    assert.equal(createGuard().guard.validate('shop.public.customers'), undefined);
    assert.notEqual(createGuard({}, 'shop').guard.validate('shop.public.customers'), undefined);
  });

  it('exempts only the names in the baseline', () => {
    const { guard } = createGuard();
    guard.enforce({ convention: defaultConvention, baseline: new Set(['orders']) });
    assert.equal(guard.validate('orders'), undefined);
    assert.notEqual(guard.validate('payments'), undefined);
  });

  it('leaves illegal names and collisions to Kafka', () => {
    assert.equal(createGuard().guard.validate('not legal'), undefined);
  });

  it('rejects nothing if the severity is information, hint or off', () => {
    for (const severity of ['information', 'hint', 'off'] as const)
      assert.equal(createGuard({ severity }).guard.validate('orders'), undefined);
  });

  it('applies convention changes at runtime', () => {
    const { guard } = createGuard();
    assert.notEqual(guard.validate('shop-order'), undefined);
    guard.enforce({ convention: { ...defaultConvention, template: '{service}-{domain}' } });
    assert.equal(guard.validate('shop-order'), undefined);
    guard.enforce(undefined);
    assert.equal(guard.validate('orders'), undefined);
  });

  it('logs consecutive rejections of the same name only once', () => {
    const { guard, lines } = createGuard();
    for (const name of ['orders', 'orders', 'payments', 'orders']) guard.validate(name);
    assert.deepEqual(
      lines.map((line) => line.replace(/:.*/, '')),
      ['topic orders was not created', 'topic payments was not created', 'topic orders was not created'],
    );
  });
});
