/** Tests that ListTransactions accepts only Kafka's linear-time regular expression syntax. */
import assert from 'node:assert/strict';
import { errorByCode } from '../../../../../src/formats/protocol/errors.ts';
import { listTransactionsApi } from '../../../../../src/formats/protocol/messages/listTransactions.ts';
import { TestCluster } from '../testCluster.ts';

describe('ListTransactions', () => {
  for (const [pattern, error] of [
    ['orders-.*', 'NONE'],
    ['(?=o)orders', 'INVALID_REGULAR_EXPRESSION'],
    ['(', 'INVALID_REGULAR_EXPRESSION'],
  ] as const) {
    it(`returns ${error} for ${pattern}`, () => {
      const test = TestCluster.started({ nodes: 1 });
      const { errorCode } = test.request(1, listTransactionsApi, { transactionalIdPattern: pattern });
      assert.equal(errorByCode(errorCode).name, error);
    });
  }
});
