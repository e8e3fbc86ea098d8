/** The version of the request determines the rules, also if the coordinator has ended the transaction. */
import assert from 'node:assert/strict';
import { validateEndTxn } from '../../../../../src/cluster/broker/transaction/endTransaction.ts';
import { newTransaction } from '../../../../../src/cluster/broker/transaction/transactionMetadata.ts';
import { errorByCode } from '../../../../../src/formats/protocol/errors.ts';

describe('validateEndTxn for an abort, when the current epoch is 5', () => {
  const cases = [
    ['PrepareAbort', 2, 4, 'CONCURRENT_TRANSACTIONS'],
    ['PrepareAbort', 2, 5, 'PRODUCER_FENCED'],
    ['PrepareAbort', 0, 5, 'CONCURRENT_TRANSACTIONS'],
    ['PrepareCommit', 2, 4, 'INVALID_TXN_STATE'],
    ['CompleteAbort', 2, 4, 'NONE'],
    ['CompleteAbort', 2, 5, 'end'],
    ['CompleteAbort', 0, 4, 'PRODUCER_FENCED'],
    ['CompleteAbort', 0, 5, 'NONE'],
  ] as const;
  for (const [state, version, producerEpoch, expected] of cases) {
    it(`returns ${expected} in ${state} for version ${version} and epoch ${producerEpoch}`, () => {
      const transaction = { ...newTransaction('a', 7), state, producerEpoch: 5, version: 2 };
      const decision = validateEndTxn(transaction, {
        producerId: 7,
        producerEpoch,
        version,
        isCommit: false,
      });
      assert.equal(decision === 'end' ? decision : errorByCode(decision.errorCode).name, expected);
    });
  }
});
