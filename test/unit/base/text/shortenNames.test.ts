/** Tests the labels of long names. */
import assert from 'node:assert/strict';
import { shortenNames } from '../../../../src/base/text/shortenNames.ts';

const created = 'ecommerce.order.event.created.v1';

function shorten(names: readonly string[], maxLength: number): readonly string[] {
  return [...shortenNames(names, maxLength).values()];
}

describe('shortenNames', () => {
  it('changes neither a name that fits nor a single word', () => {
    assert.deepEqual(shorten(['a.b.c', '', 'reservations', 'a.b.c'], 5), ['a.b.c', '', 'reservations']);
  });

  it('keeps the end of a single name', () => {
    assert.deepEqual(shorten([created], 24), ['…order.event.created.v1']);
    assert.deepEqual(shorten([created], 0), ['…created.v1']);
    assert.deepEqual(shorten(['ecommerceOrderWasCreated'], 16), ['…OrderWasCreated']);
  });

  it('omits the most common words first', () => {
    assert.deepEqual(shorten([created, `${created}.dlq`, 'ecommerce.coupon.event.issued.v1'], 21), [
      '…order…created.v1',
      '…order…created.v1.dlq',
      '…coupon…issued.v1',
    ]);
  });

  it('keeps the domain if there is room', () => {
    const labels = {
      'payment.event.authorization_approved.v1': 'payment…approved.v1',
      'bank.loan.cmd.creditworthiness_check.v1': '…loan…check.v1',
      'inventory.event.reserved.v1': 'inventory…reserved.v1',
      'loan.event.creditworthiness_log.v1': 'loan…log.v1',
      'gift_card.event.creditworthiness_sent.v1': 'gift_card…sent.v1',
      'reconciliation.event.finished.v1': '…event.finished.v1',
    };
    for (const [name, label] of Object.entries(labels)) assert.deepEqual(shorten([name], 23), [label]);
  });

  it('keeps a domain that other names share', () => {
    const names = ['loan.event.creditworthiness_checked.v1', 'loan.event.paid.v1', 'loan.cmd.pay.v1'];
    assert.equal(shorten(names, 23)[0], 'loan…checked.v1');
  });

  it('keeps a common word that is the only difference', () => {
    const names = ['paid', 'sent', 'lost'].flatMap((verb) => [
      `shop.order.${verb}.v1`,
      `mall.order.${verb}.v1`,
    ]);
    assert.deepEqual(shorten(names, 8).slice(0, 2), ['shop…paid.v1', 'mall…paid.v1']);
  });

  it('treats the start of a name with very many words as one word', () => {
    const start = 'ab-'.repeat(5_000);
    assert.deepEqual(shorten([`${start}paid.v1`, `${start}sent.v1`], 8), ['…paid.v1', '…sent.v1']);
    assert.equal(new Set(shorten([`${start}v1`, `${start}ab-v1`], 8)).size, 2);
  });

  it('gives different names different labels at every length', () => {
    const extend = (names: readonly string[]) =>
      names.flatMap((name) => ['', 'a.', 'a-', 'bb.', '…'].map((word) => name + word));
    const names = new Set(extend(extend(extend(extend([''])))));
    for (let maxLength = 0; maxLength < 12; maxLength += 1)
      assert.equal(new Set(shortenNames(names, maxLength).values()).size, names.size);
  });
});
