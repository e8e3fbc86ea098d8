/** Tests whether the first word of a name becomes the domain of its suggestion, or remains a service. */
import assert from 'node:assert/strict';
import { findProjectVocabulary } from '../../../../src/analysis/workspace/model/projectVocabulary.ts';
import { checkTopicName } from '../../../../src/formats/naming/check.ts';
import { defaultConvention } from '../../../../src/formats/naming/convention.ts';

/** Each example has the repository, the name, the other names, and the expected service and domain. */
const examples = [
  ['shop', 'seat.reservation.failed', ['seat.reserved'], 'mall.seat'],
  ['shop', 'seat.reservation.failed', ['seat-reserved'], 'mall.seat'],
  ['shop', 'seat.reservation.failed', ['seat-events'], 'mall.seat'],
  ['shop', 'seat.reservation.failed', ['seat-reserved-topic'], 'mall.seat'],
  ['shop', 'seat.reservation.failed', ['seats.reserved.v1'], 'mall.seat'],
  ['shop', 'seat.reservation.failed', ['mall.seat.event.reserved.v1'], 'mall.seat'],
  ['shop', 'seat.reservation.failed', ['shop.seat.reserved'], 'mall.seat'],
  ['voucher-system', 'voucher.issue', [], 'mall.voucher'],
  ['voucher-system', 'voucher.issue', ['voucher.stock.low'], 'mall.voucher'],
  ['voucher-system', 'voucher-issue', [], 'mall.voucher'],
  ['voucher-system', 'voucher.issued', [], 'mall.voucher'],
  ['shop', 'erp.order.created', [], 'erp.order'],
  ['shop', 'erp.order.created', ['order.paid', 'seat.reserved'], 'erp.order'],
  ['shop', 'erp.order.created', ['erp.invoice.sent', 'seat.reserved'], 'erp.order'],
  ['shop', 'erp.order.created', ['erp.orders', 'seat.reserved'], 'erp.order'],
  ['shop', 'erp.order.created', ['erp.stock.event.changed.v1', 'erp.started'], 'erp.order'],
  ['shop', 'seat.map.event.changed', ['seat.reserved'], 'seat.map'],
  ['shop', 'mall.order.created', ['mall.opened'], 'mall.order'],
  ['shop', 'shop.orders', [], 'mall.orders'],
  ['shop', 'shop.order', ['shop.payment'], 'mall.order'],
  ['shop', 'shop.order', ['shop.payment.failed'], 'mall.order'],
  ['shop', 'shop-review', [], 'mall.review'],
  ['tracker', 'tracker-issue-created', [], 'mall.issue'],
  ['mall', 'mall.issue', [], 'mall.issue'],
] as const;

describe('the first word of a name, with the service "mall"', () => {
  for (const [repository, name, others, expected] of examples) {
    it(`gives ${expected} for ${name} in ${repository} with [${others}]`, () => {
      const project = {
        ...findProjectVocabulary([repository], [], [name, ...others]),
        chosenService: 'mall',
        isUsed: true,
        isInMainCode: true,
        publishers: [],
        readers: [],
      };
      const [finding] = checkTopicName(name, defaultConvention, { origin: { project } });
      assert.equal(finding?.suggestion?.split('.', 2).join('.'), expected);
    });
  }
});
