/** Tests names that the convention must never flag, and names that only resemble them. */
import assert from 'node:assert/strict';
import { checkTopicName, getVerdict } from '../../../../src/formats/naming/check.ts';
import { defaultConvention } from '../../../../src/formats/naming/convention.ts';

describe('names that are never flagged', () => {
  const ignored = [
    'orders-retry-0',
    'orders-retry-1000',
    'orders-retry',
    'orders-dlt',
    'orders.DLT',
    'app-KSTREAM-AGGREGATE-STATE-STORE-0000000003-changelog',
    'app-KSTREAM-KEY-SELECT-0000000001-repartition',
    'connect-configs',
    'connect-offsets',
    'connect-status',
    'connect-config',
    'my_connect_configs',
    'my_connect_offsets',
    'my_connect_statuses',
    '_connect-status',
    'connect-cluster-offsets',
    'mm2-offset-syncs.west.internal',
    'west.checkpoints.internal',
    'schema-changes.inventory',
    'schemahistory.fulfillment',
    'dbhistory.inventory',
    'inventory.schema-history',
    '_schemas',
    '_confluent-metrics',
    '__consumer_offsets',
    '__transaction_state',
    'strimzi-topic-operator-kstreams-topic-store-changelog',
    'strimzi-store-topic',
    'dbserver1.inventory.customers',
    'server1.DEBEZIUM.CUSTOMERS',
    'fulfillment.public.order_lines',
    'shop.sales.dbo.orders',
    'my-postgres.inventory.customers',
  ];
  for (const name of ignored) {
    it(name, () => {
      assert.deepEqual(checkTopicName(name, defaultConvention), []);
      assert.equal(getVerdict(name, defaultConvention), 'ignored');
    });
  }

  it('ignores regular expressions where a subscription accepts a pattern', () => {
    for (const name of ['^orders.*', 'orders-.*', 'a|b']) {
      assert.deepEqual(checkTopicName(name, defaultConvention, { pattern: true }), []);
      assert.equal(getVerdict(name, defaultConvention, { pattern: true }), 'ignored');
      assert.equal(getVerdict(name, defaultConvention), 'illegal');
    }
  });

  it('still checks conforming names that contain the same words', () => {
    assert.equal(getVerdict('shop.device.event.connect_status.v1', defaultConvention), 'conforming');
    assert.equal(getVerdict('shop.database.event.schema_changes.v1', defaultConvention), 'conforming');
  });

  it("ignores names that match the team's globs", () => {
    const convention = { ...defaultConvention, ignore: ['legacy-*', 'a.?.created', 'exact'] };
    for (const name of ['legacy-orders', 'a.b.created', 'exact']) {
      assert.equal(getVerdict(name, convention), 'ignored');
    }
    for (const name of ['my-legacy-orders', 'a.bb.created', 'exactly', 'aXbXcreated']) {
      assert.equal(getVerdict(name, convention), 'convention', name);
    }
  });
});

describe('names that only resemble framework topics', () => {
  const flagged = ['retry', 'dlt', 'connect', 'changelog', '_orders', 'orders-retries', 'strimzi'];
  for (const name of flagged) {
    it(name, () => assert.equal(getVerdict(name, defaultConvention), 'convention'));
  }

  it('does not treat three segments without a database term as a Debezium topic', () => {
    for (const name of [
      'com.acme.orders',
      'vehicle.telemetry.raw',
      'shop.order.lines',
      'adb.order.lines',
      'shop.order.created',
      'shop.order.v1',
      'order.event.lines',
      'prod.order.lines',
      'a.b.Lines',
    ]) {
      assert.equal(getVerdict(name, defaultConvention), 'convention', name);
    }
  });

  it("does not treat a name with the team's service or domain as a Debezium topic", () => {
    const name = 'shop.public.lines';
    assert.equal(getVerdict(name, defaultConvention), 'ignored');
    assert.equal(getVerdict(name, defaultConvention, { service: 'shop' }), 'convention');
    assert.equal(getVerdict(name, { ...defaultConvention, domains: ['public'] }), 'convention');
  });
});
