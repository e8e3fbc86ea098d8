/** Tests out-of-order share state updates, and acknowledgements that arrive while the state is loading. */
import assert from 'node:assert/strict';
import {
  LeaderSharePartition,
  type LeaderSharePartitionHost,
} from '../../../../../../src/cluster/broker/share/leaderSharePartition.ts';
import {
  applyStateUpdate,
  type ShareState,
} from '../../../../../../src/cluster/broker/share/state/shareState.ts';
import { errorCodes } from '../../../../../../src/formats/protocol/errors.ts';

const initialState: ShareState = {
  snapshotEpoch: 0,
  stateEpoch: 1,
  leaderEpoch: 0,
  startOffset: 4,
  deliveryCompleteCount: 0,
  stateBatches: [],
};

describe('share state', () => {
  it('ignores a late update for records below the start offset', () => {
    const released = { firstOffset: 4, lastOffset: 5, deliveryState: 0, deliveryCount: 1 };
    const later = applyStateUpdate(initialState, { ...initialState, startOffset: 32 });
    const state = applyStateUpdate(later, { ...initialState, stateBatches: [released] });
    assert.deepEqual([state.startOffset, state.stateBatches], [32, []]);
  });

  it('rejects acknowledgements before the state is loaded', () => {
    const host = {
      timers: { now: 0 },
      getConfigs: () => ({}),
      createDeadLetterWriter() {},
    } as unknown as LeaderSharePartitionHost;
    const partition = { leaderEpoch: 0 } as ConstructorParameters<typeof LeaderSharePartition>[2];
    const sharePartition = new LeaderSharePartition(host, 'billing', partition, () => {});
    const results: number[] = [];
    sharePartition.acknowledge('alice', [{ firstOffset: 0, lastOffset: 1, acknowledgeTypes: [1] }], (code) =>
      results.push(code),
    );
    assert.deepEqual(results, [errorCodes.INVALID_RECORD_STATE]);
  });
});
