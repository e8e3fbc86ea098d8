/** Tests the search for a publisher and a listener that use two similar topic names. */
import assert from 'node:assert/strict';
import { findMismatchedTopics } from '../../../../../src/analysis/workspace/model/mismatchedTopics.ts';
import {
  type ServiceLocation,
  topicLocations,
} from '../../../../../src/analysis/workspace/model/topicMap.ts';
import { defaultConvention, type NamingConvention } from '../../../../../src/formats/naming/convention.ts';
import { usageFindings } from '../../../../../src/formats/naming/usage.ts';

function use(service: string, act: ServiceLocation['act'], name: string): ServiceLocation {
  return { service, act, name, path: `${service}/main.ts`, line: 0 };
}

function findPairs(...locations: readonly ServiceLocation[]): readonly string[] {
  return [...findMismatchedTopics(locations)].map(([name, other]) => `${name} → ${other.name}`).sort();
}

describe('mismatched topics', () => {
  const pair = [use('shop', 'writes', 'parcel.create.failed'), use('mail', 'reads', 'parcel.failed')];

  for (const [published, read] of [
    ['parcel.create.failed', 'parcel.failed'],
    ['invoice.received', 'invoice.recieved'],
    ['invoice.paid', 'invoice-paid'],
    ['InvoicePaid', 'invoice_paid'],
    ['invoices.paid', 'invoice.paid'],
    ['deliveries', 'delivery-topic'],
    ['invoice.event.paid.v1', 'invoice.paid.v1'],
  ] as const) {
    it(`pairs ${published} with ${read}, in both directions`, () => {
      const expected = [`${published} → ${read}`, `${read} → ${published}`].sort();
      assert.deepEqual(findPairs(use('shop', 'writes', published), use('mail', 'reads', read)), expected);
      assert.deepEqual(findPairs(use('shop', 'reads', published), use('mail', 'writes', read)), expected);
    });
  }

  for (const [first, second] of [
    ['orders.in', 'orders.out'],
    ['price.request', 'price.reply'],
    ['orders', 'orders-dlt'],
    ['orders', 'orders.retry'],
    ['orders.v1', 'orders.v2'],
    ['orders', 'orders.v2'],
    ['shard-1-2', 'shard-12'],
    ['topic1', 'topic2'],
    ['order.created', 'order.deleted'],
    ['order.create', 'order.created'],
    ['order.update', 'order.updates'],
    ['user.locked', 'user.unlocked'],
    ['user.locked', 'user.blocked'],
    ['payment.failed', 'payment.refund.failed'],
    ['order.failed', 'order.cancel.failed'],
    ['orders', 'order-events'],
    ['orders', 'orders.processed'],
    ['prod.orders', 'dev.orders'],
    ['order-payment', 'payment-order'],
  ] as const) {
    it(`does not pair ${first} with ${second}`, () => {
      assert.deepEqual(findPairs(use('shop', 'writes', first), use('mail', 'reads', second)), []);
      assert.deepEqual(findPairs(use('shop', 'reads', first), use('mail', 'writes', second)), []);
    });
  }

  it('pairs the input and output of one service only if they are two spellings', () => {
    assert.deepEqual(findPairs(...pair.map((location) => ({ ...location, service: 'shop' }))), []);
    assert.equal(findPairs(use('shop', 'writes', 'cart.paid'), use('shop', 'reads', 'cart-paid')).length, 2);
  });

  it('skips a pair that another use may explain', () => {
    for (const other of [
      use('audit', 'reads', 'parcel.create.failed'),
      use('audit', 'writes', 'parcel.failed'),
      use('audit', 'unknown', 'parcel.create.failed'),
      use('audit', 'unknown', 'parcel.failed'),
      use('audit', 'reads', ''),
      use('audit', 'writes', ''),
    ]) {
      assert.deepEqual(findPairs(...pair, other), [], `${other.act} "${other.name}"`);
    }
  });

  it('does not count a test as a listener', () => {
    const uses = [
      { name: 'cart.paid', role: 'writes', path: 'src/cart.ts', line: 0 },
      { name: 'cart-paid', role: 'reads', path: 'test/cart.ts', line: 0 },
    ] as const;
    assert.deepEqual(
      findPairs(...topicLocations([], uses).map((location) => ({ ...location, service: 'shop' }))),
      [],
    );
  });

  it('puts a topic in one pair only, and prefers another spelling', () => {
    assert.deepEqual(findPairs(...pair, use('post', 'writes', 'parcel-failed')), [
      'parcel-failed → parcel.failed',
      'parcel.failed → parcel-failed',
    ]);
  });

  it('finds the only pair among 5,000 numbered topics', () => {
    const numbered = Array.from({ length: 5_000 }, (_, index) =>
      index % 2 === 0 ? use('shop', 'writes', `tenant.${index}`) : use('mail', 'reads', `tenant.${index}`),
    );
    assert.deepEqual(findPairs(...numbered, ...pair), findPairs(...pair));
  });

  describe('the finding', () => {
    const oneSided = { name: 'cart-paid', act: 'reads', file: 'mail/main.ts', line: 4 } as const;
    const getFindings = (convention: Partial<NamingConvention>) =>
      usageFindings(
        { name: 'cart.paid', path: 'application.yml', oneSided },
        { ...defaultConvention, ...convention },
      );

    it('is information that names the other side, also in a configuration file', () => {
      const [finding] = getFindings({ severity: 'error' });
      assert.equal(finding?.severity, 'information');
      assert.match(finding.message, /"cart-paid" is read at mail\/main\.ts:5 /);
    });

    it('is omitted if the other name is ignored, or if unused topics are not reported', () => {
      assert.deepEqual(getFindings({ ignore: ['cart-*'] }), []);
      assert.deepEqual(getFindings({ unusedTopics: false }), []);
    });
  });
});
