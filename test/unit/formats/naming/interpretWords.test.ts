import assert from 'node:assert/strict';
import { interpretWords } from '../../../../src/formats/naming/interpretWords.ts';

describe('interpretWords', () => {
  const words = ['coupon', 'issued'];
  const evidence = {
    domains: [],
    topicDomains: [],
    namespaces: [],
    publishers: ['member'],
    readers: [],
    isUsed: true,
  };

  it('takes the domain of an unknown entity from its publisher', () => {
    assert.deepEqual(interpretWords(words, evidence), {
      domain: 'member',
      type: 'event',
      description: 'coupon_issued',
    });
  });

  for (const source of ['domains', 'topicDomains', 'namespaces']) {
    it(`prefers an entity in the ${source} to the publisher`, () => {
      assert.equal(interpretWords(words, { ...evidence, [source]: ['coupon'] }).domain, 'coupon');
    });
  }
});
