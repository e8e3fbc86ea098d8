/** Create Topic warns, blocks only what Kafka would refuse, and offers the better name. */
import assert from 'node:assert/strict';
import { checkTopicName } from '../../../src/naming/check.ts';
import { defaultConvention } from '../../../src/naming/convention.ts';
import { type NameChoice, nameChoices } from '../../../src/sidebar/nameChoices.ts';
import { l10n, orders } from './support.ts';

function choices(name: string, enforce = false, existing: readonly string[] = []): readonly NameChoice[] {
  const rules = {
    existing,
    enforce,
    check: (typed: string, others: readonly string[]) =>
      checkTopicName(typed, defaultConvention, { service: 'ecommerce', existing: others }),
  };
  return nameChoices(name, rules, l10n);
}

const actions = (offered: readonly NameChoice[]): readonly string[] =>
  offered.map((choice) => `${choice.action} ${choice.name}`);

describe('name choices', () => {
  it('offers nothing for nothing', () => {
    assert.deepEqual(choices('  '), []);
  });

  it('takes a name that follows the convention, and only that', () => {
    assert.deepEqual(actions(choices(orders)), [`take ${orders}`]);
  });

  it('lets a name through that departs from it, says why, and offers the better one', () => {
    const offered = choices('order-created');
    assert.equal(offered[0]?.action, 'take');
    assert.equal(offered[0]?.icon, 'warning');
    assert.ok((offered[0]?.detail ?? '').length > 0);
    assert.equal(offered[1]?.icon, 'lightbulb');
    assert.deepEqual(checkTopicName(offered[1]?.name ?? '', defaultConvention), []);
  });

  it('refuses it when the convention is enforced, with the better one first', () => {
    const offered = choices('order-created', true);
    assert.deepEqual(
      offered.map((choice) => choice.action),
      ['take', 'refuse'],
    );
    assert.equal(offered[0]?.icon, 'lightbulb');
  });

  it('has a name completed that holds a part which only the person knows, instead of refusing it', () => {
    const suggested = 'ecommerce.orders.event.<description>.v1';
    assert.deepEqual(actions(choices('orders')), ['take orders', `edit ${suggested}`]);
    assert.deepEqual(actions(choices(suggested)), [`edit ${suggested}`]);
  });

  it('never takes what Kafka refuses', () => {
    for (const name of ['order created', 'é', '..', 'a'.repeat(250)]) {
      assert.equal(choices(name)[0]?.action, 'refuse', name);
    }
  });

  it('never takes a name that would collide in metric names', () => {
    const offered = choices('ecommerce_order.event.created.v1', false, ['ecommerce.order.event.created.v1']);
    assert.equal(offered[0]?.action, 'refuse');
  });

  it('refuses a name that exists', () => {
    assert.deepEqual(actions(choices(orders, false, [orders])), [`refuse ${orders}`]);
  });
});
