import assert from 'node:assert/strict';
import { fillPlaceholders } from '../../../../src/base/localizer.ts';
import {
  filterListOptions,
  filterOptions,
  maxShownOptions,
} from '../../../../webview/controls/filterOptions.ts';
import {
  byteLength,
  formatClock,
  NumberFormatter,
  normalizeLanguage,
} from '../../../../webview/format/format.ts';

describe('formatting', () => {
  it('fills placeholders and leaves those without a value', () => {
    assert.equal(fillPlaceholders('{1} of {0} {2}', 'a', 3), '3 of a {2}');
    assert.equal(fillPlaceholders('nothing'), 'nothing');
  });

  it('does not expand placeholders inside values', () => {
    assert.equal(fillPlaceholders('{0} {1}', '{1}', 'x'), '{1} x');
  });

  it('formats a long duration in the largest whole unit', () => {
    const numbers = new NumberFormatter('en');
    assert.deepEqual(
      [10_080, 2_160, 90].map((minutes) => numbers.span(minutes)),
      ['7 days', '36 hours', '90 minutes'],
    );
  });

  it('normalizes system locales for Intl', () => {
    assert.deepEqual(['en-US@posix', 'de_DE.UTF-8', 'ko'].map(normalizeLanguage), ['en-US', 'en', 'ko']);
  });

  it('formats counts with separators, and rates below 100 with one decimal', () => {
    const numbers = new NumberFormatter('en');
    assert.equal(numbers.count(1_204.4), '1,204');
    assert.equal(numbers.rate(21.16), '21.2');
    assert.equal(numbers.rate(32), '32.0');
    assert.equal(numbers.rate(150.4), '150');
  });

  it('formats durations in seconds or minutes', () => {
    const numbers = new NumberFormatter('en');
    assert.equal(numbers.duration(400), '0.4 s');
    assert.equal(numbers.duration(37_640), '37.6 s');
    assert.equal(numbers.duration(125_000), '2 min 5 s');
    assert.deepEqual([numbers.age(37_640), numbers.age(125_000)], ['37.6 s', '2.1 min']);
    assert.deepEqual([numbers.age(5 * 3_600_000), numbers.age(72 * 3_600_000)], ['5.0 h', '3.0 d']);
    assert.equal(numbers.seconds(40), '40 s');
    assert.equal(numbers.seconds(190), '3 min 10 s');
  });

  it('uses the locale, and falls back to English for an invalid one', () => {
    assert.equal(new NumberFormatter('de').count(1_204), '1.204');
    assert.equal(new NumberFormatter('qps-ploc_!').count(1_204), '1,204');
  });

  it('formats the local time of day', () => {
    assert.equal(formatClock(new Date(2026, 0, 2, 4, 5, 6).getTime()), '2026-01-02 04:05:06');
  });

  it('measures text in UTF-8 bytes', () => assert.equal(byteLength('aé값'), 6));
});

describe('filterOptions', () => {
  const options = ['ecommerce.order.event.created.v1', 'ecommerce.pay.cmd.refund_requested.v1', 'Shipping'];

  it('keeps options that contain every typed word, in their original order', () => {
    assert.deepEqual(filterOptions(options, 'v1 ecom').shown, options.slice(0, 2));
    assert.deepEqual(filterOptions(options, 'SHIP').shown, ['Shipping']);
    assert.deepEqual(filterOptions(options, ' ').shown, options);
    assert.deepEqual(filterOptions(options, 'x').shown, []);
  });

  it('filters a list by its last entry or pattern, and omits the earlier entries', () => {
    const topics = ['orders', 'orders-dlq', 'stock-orders'];
    assert.deepEqual(filterListOptions(topics, 'orders, ord').shown, ['orders-dlq', 'stock-orders']);
    assert.deepEqual(filterListOptions(topics, '*-orders').shown, ['stock-orders']);
  });

  it('shows at most 100 options and counts the rest', () => {
    const manyOptions = Array.from({ length: 250 }, (_, index) => `topic-${index}`);
    const { shown, more } = filterOptions(manyOptions, 'topic');
    assert.equal(shown.length, maxShownOptions);
    assert.equal(more, 150);
  });
});
