import assert from 'node:assert/strict';
import { errorByCode, errorCodes } from '../../../../src/formats/protocol/errors.ts';

describe('error codes', () => {
  it('can be looked up by name and by number', () => {
    assert.equal(errorCodes.NOT_LEADER_OR_FOLLOWER, 6);
    assert.deepEqual(errorByCode(27), {
      code: 27,
      name: 'REBALANCE_IN_PROGRESS',
      retriable: false,
      message: 'The group is rebalancing. Rejoin the group.',
    });
  });

  it('have no gaps or duplicates up to Kafka 4.4', () => {
    const codes = Object.values(errorCodes).toSorted((a, b) => a - b);
    assert.deepEqual(
      codes,
      Array.from({ length: 138 }, (_, index) => index - 1),
    );
  });

  it('fall back to UNKNOWN_SERVER_ERROR for an unknown code', () => {
    assert.equal(errorByCode(9_999).name, 'UNKNOWN_SERVER_ERROR');
  });
});
