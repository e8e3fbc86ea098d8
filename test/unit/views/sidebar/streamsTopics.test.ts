/** Tests which topics are attributed to a Kafka Streams application. */
import assert from 'node:assert/strict';
import type { GroupDetail } from '../../../../src/client/model.ts';
import { findStreamsTopics, type StreamsTopics } from '../../../../src/views/sidebar/streamsTopics.ts';
import { topic } from './support.ts';

function group(groupId: string, change: Partial<GroupDetail> = {}): GroupDetail {
  const emptyGroup = { state: 'Empty', protocolType: 'consumer', protocol: '', coordinator: 1 };
  return { groupId, ...emptyGroup, members: [], partitions: [], ...change };
}

/** Returns the application of each topic. */
function find(names: readonly string[], groups: readonly GroupDetail[], previous?: StreamsTopics) {
  const found = findStreamsTopics(
    names.map((name) => topic(name, [])),
    groups,
    previous,
  );
  return names.map((name) => found.get(name));
}

describe('findStreamsTopics', () => {
  const shop = group('shop', { protocol: 'stream' });

  it('finds the changelog, repartition and foreign-key topics of a running application', () => {
    const names = ['shop-totals-changelog', 'shop-by-id-repartition', 'shop-fk-subscription-response-topic'];
    assert.deepEqual(find(names, [shop]), ['shop', 'shop', 'shop']);
  });

  it("ignores a user's topics that only have the suffix or only the prefix", () => {
    const names = ['product-changelog', 'shop-changelog', 'shop-orders', 'billing-price-changelog'];
    const groups = [shop, group('billing', { protocol: 'range' })];
    assert.deepEqual(find(names, groups).filter(Boolean), []);
  });

  it('prefers the longest application ID', () => {
    const groups = [shop, group('shop-eu', { protocol: 'stream' })];
    assert.deepEqual(find(['shop-eu-a-changelog', 'shop-us-a-changelog'], groups), ['shop-eu', 'shop']);
  });

  it('recognizes an application during a rebalance', () => {
    const member = { memberId: 'm', clientId: 'shop-1f-StreamThread-1-consumer', host: '', assignment: [] };
    assert.deepEqual(find(['shop-a-changelog'], [group('shop', { members: [member] })]), ['shop']);
  });

  it('recognizes a stopped application by a generated name', () => {
    const join = 'my-app-KSTREAM-JOINTHIS-0000000004-store-changelog';
    assert.deepEqual(find([join, 'my-app-orders-changelog'], []), ['my-app', 'my-app']);
    assert.deepEqual(find(['shop-users-STATE-STORE-0000000000-changelog'], [group('shop')]), ['shop']);
  });

  it('retains the topics of an application that has stopped', () => {
    const previous = new Map([['shop-a-changelog', 'shop']]);
    assert.deepEqual(find(['shop-a-changelog'], [group('shop')], previous), ['shop']);
  });

  it('uses the topology if the group reports one', () => {
    const [own, input] = ['shop-a-changelog', 'shop-price-changelog'];
    const topology = [{ id: '0', sourceTopics: [input], repartitionTopics: [], changelogTopics: [own] }];
    assert.deepEqual(find([own, input], [group('shop', { type: 'streams', topology })]), ['shop', undefined]);
  });
});
