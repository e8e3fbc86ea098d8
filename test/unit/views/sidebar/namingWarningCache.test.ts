/** Tests that naming warnings are cached until the topic list changes. */
import assert from 'node:assert/strict';
import { checkTopicName } from '../../../../src/formats/naming/check.ts';
import { checkNewName } from '../../../../src/formats/naming/checkNewName.ts';
import { defaultConvention } from '../../../../src/formats/naming/convention.ts';
import { NamingWarningCache } from '../../../../src/views/sidebar/namingWarningCache.ts';
import { l10n, orders } from './support.ts';

describe('NamingWarningCache', () => {
  it('returns a label, an explanation and a suggestion for an invalid name', () => {
    const cache = new NamingWarningCache(
      (name, existing) => checkTopicName(name, defaultConvention, { service: 'ecommerce', existing }),
      l10n,
    );
    const warning = cache.get('order-created', ['order-created']);
    assert.equal(warning?.label, 'naming issue');
    assert.ok((warning?.explanation ?? '').length > 0);
    assert.ok((warning?.suggestion ?? '').startsWith('ecommerce.'));
    assert.equal(cache.get(orders, [orders]), undefined);
  });

  it('finds a collision without comparing every pair of topics', () => {
    const names = [...Array.from({ length: 200 }, (_, index) => `shop.step${index}`), 'shop_step7'];
    let readCount = 0;
    const allTopics = new Proxy(names, {
      get(target, key) {
        readCount++;
        return Reflect.get(target, key);
      },
    });
    const cache = new NamingWarningCache(
      (name, existing) => checkNewName(name, defaultConvention, { existing }, undefined),
      l10n,
    );
    const colliding = names.filter((name) => cache.get(name, allTopics)?.label === 'name collision');
    assert.deepEqual(colliding, ['shop.step7', 'shop_step7']);
    assert.ok(readCount < 20 * names.length, `${readCount} reads`);
  });

  it('checks a name again only after the topic list changes or the cache is cleared', () => {
    let checkCount = 0;
    const cache = new NamingWarningCache(() => {
      checkCount++;
      return [];
    }, l10n);
    cache.get('a', ['a', 'b']);
    cache.get('a', ['a', 'b']);
    assert.equal(checkCount, 1);
    cache.get('a', ['a', 'b', 'c']);
    assert.equal(checkCount, 2);
    cache.clear();
    cache.get('a', ['a', 'b', 'c']);
    assert.equal(checkCount, 3);
  });
});
