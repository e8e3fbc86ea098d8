/** Marks are kept as long as they hold. */
import assert from 'node:assert/strict';
import { checkTopicName } from '../../../src/naming/check.ts';
import { defaultConvention } from '../../../src/naming/convention.ts';
import { NamingWarningCache } from '../../../src/sidebar/namingWarningCache.ts';
import { orders, words } from './support.ts';

describe('naming marks', () => {
  it('marks a departure with a word, the reason and the better name', () => {
    const marks = new NamingWarningCache(
      (name, existing) => checkTopicName(name, defaultConvention, { service: 'ecommerce', existing }),
      words,
    );
    const mark = marks.get('order-created', ['order-created']);
    assert.equal(mark?.label, 'naming issue');
    assert.ok((mark?.explanation ?? '').length > 0);
    assert.ok((mark?.suggestion ?? '').startsWith('ecommerce.'));
    assert.equal(marks.get(orders, [orders]), undefined);
  });

  it('judges again only when the names on the cluster change', () => {
    let judged = 0;
    const marks = new NamingWarningCache(() => {
      judged++;
      return [];
    }, words);
    marks.get('a', ['a', 'b']);
    marks.get('a', ['a', 'b']);
    assert.equal(judged, 1);
    marks.get('a', ['a', 'b', 'c']);
    assert.equal(judged, 2);
    marks.clear();
    marks.get('a', ['a', 'b', 'c']);
    assert.equal(judged, 3);
  });
});
