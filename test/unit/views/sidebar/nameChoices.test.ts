/** Tests the choices that Create Topic offers for a name: warnings, rejections and suggestions. */
import assert from 'node:assert/strict';
import { checkTopicName } from '../../../../src/formats/naming/check.ts';
import { defaultConvention } from '../../../../src/formats/naming/convention.ts';
import { WorkspaceSuggestions } from '../../../../src/formats/naming/suggestionIndex.ts';
import { type NameChoice, nameChoices } from '../../../../src/views/sidebar/nameChoices.ts';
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
  it('offers nothing for a blank name', () => {
    assert.deepEqual(choices('  '), []);
  });

  it('offers only the name itself if it follows the convention', () => {
    assert.deepEqual(actions(choices(orders)), [`take ${orders}`]);
  });

  it('allows a name that breaks the convention, with a warning and a suggestion', () => {
    const offered = choices('order-created');
    assert.equal(offered[0]?.action, 'take');
    assert.equal(offered[0]?.icon, 'warning');
    assert.ok((offered[0]?.detail ?? '').length > 0);
    assert.equal(offered[1]?.icon, 'lightbulb');
    assert.deepEqual(checkTopicName(offered[1]?.name ?? '', defaultConvention), []);
  });

  it('rejects that name if the convention is enforced, and lists the suggestion first', () => {
    const offered = choices('order-created', true);
    assert.deepEqual(
      offered.map((choice) => choice.action),
      ['take', 'refuse'],
    );
    assert.equal(offered[0]?.icon, 'lightbulb');
  });

  it('lets the user edit a suggestion that contains a placeholder', () => {
    const suggested = 'ecommerce.orders.event.<description>.v1';
    assert.deepEqual(actions(choices('orders')), ['take orders', `edit ${suggested}`]);
    assert.deepEqual(actions(choices(suggested)), [`edit ${suggested}`]);
  });

  it('offers a name that the workspace uses only until its topic exists', () => {
    const used = 'ecommerce.seat.event.held.v1';
    const context = { service: 'ecommerce' };
    const suggestions = new WorkspaceSuggestions([used], () => context);
    const check = (name: string, topics: readonly string[]) =>
      suggestions.makeUnique(
        name,
        checkTopicName(name, defaultConvention, context),
        defaultConvention,
        topics,
      );
    const offer = (existing: string[]) =>
      actions(nameChoices('seat-held', { existing, enforce: false, check }, l10n));
    const edit = 'edit ecommerce.seat.event.held_<qualifier>.v1';
    assert.deepEqual(offer([]), ['take seat-held', `take ${used}`, edit]);
    assert.deepEqual(offer([used]), ['take seat-held', edit]);
  });

  it('rejects names that Kafka rejects', () => {
    for (const name of ['order created', 'é', '..', 'a'.repeat(250)]) {
      assert.equal(choices(name)[0]?.action, 'refuse', name);
    }
  });

  it('rejects a name that would collide in metric names', () => {
    const offered = choices('ecommerce_order.event.created.v1', false, ['ecommerce.order.event.created.v1']);
    assert.equal(offered[0]?.action, 'refuse');
  });

  it('rejects an existing name', () => {
    assert.deepEqual(actions(choices(orders, false, [orders])), [`refuse ${orders}`]);
  });
});
