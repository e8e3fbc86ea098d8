import assert from 'node:assert/strict';
import { findProjectVocabulary } from '../../../../../src/analysis/workspace/model/projectVocabulary.ts';

describe('findProjectVocabulary', () => {
  it("spells a module's domain as the conforming names do", () => {
    const topics = ['shop.order.event.paid.v1', 'shop.users.event.joined.v1', 'coupon-issued'];
    const { domains } = findProjectVocabulary([], ['orders', 'user', 'coupons'], topics);
    assert.deepEqual(domains, ['order', 'users', 'coupons']);
  });
});
