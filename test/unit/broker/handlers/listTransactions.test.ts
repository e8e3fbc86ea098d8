/**
 * ListTransactions with a pattern: Kafka's kind of regular expression, which takes no longer for some texts
 * than for others.
 */
import assert from 'node:assert/strict';
import { errorByCode } from '../../../../src/protocol/errors.ts';
import { listTransactionsApi } from '../../../../src/protocol/messages/listTransactions.ts';
import { TestCluster } from '../testCluster.ts';

describe('ListTransactions', () => {
  for (const [pattern, error] of [
    ['orders-.*', 'NONE'],
    ['(?=o)orders', 'INVALID_REGULAR_EXPRESSION'],
    ['(', 'INVALID_REGULAR_EXPRESSION'],
  ] as const) {
    it(`answers ${pattern} with ${error}`, () => {
      const test = TestCluster.started({ nodes: 1 });
      const { errorCode } = test.ask(1, listTransactionsApi, { transactionalIdPattern: pattern });
      assert.equal(errorByCode(errorCode).name, error);
    });
  }
});
