/** A share group at its coordinator: when members go. */
import assert from 'node:assert/strict';
import type {
  ShareHeartbeatRequest,
  ShareHeartbeatResponse,
} from '../../../../src/broker/group/share/heartbeat.ts';
import { errorCodes } from '../../../../src/protocol/errors.ts';
import { Answer, assertError, context, groupId, ShardHarness } from './shardHarness.ts';

const session = 45_000;

describe('a share group', () => {
  it('loses a silent member whose leaving the log did not take', () => {
    const harness = new ShardHarness();
    const joined = beat(harness, { memberEpoch: 0, subscribedTopicNames: ['created'] });
    assertError(joined.errorCode, 'NONE');
    harness.refuses = errorCodes.NOT_ENOUGH_REPLICAS;
    assertError(beat(harness, { memberEpoch: -1 }).errorCode, 'COORDINATOR_NOT_AVAILABLE');
    harness.refuses = 0;
    assert.equal(harness.shard.describeShareGroup(groupId, false).members.length, 1);
    harness.advance(session);
    assert.equal(harness.shard.describeShareGroup(groupId, false).members.length, 0);
  });
});

function beat(harness: ShardHarness, request: Partial<ShareHeartbeatRequest>): ShareHeartbeatResponse {
  const answer = new Answer<ShareHeartbeatResponse>();
  const full = {
    groupId,
    memberId: 'a',
    memberEpoch: 1,
    rackId: null,
    subscribedTopicNames: null,
    ...request,
  };
  harness.shard.shareHeartbeat(full, context(1), answer.respond);
  return answer.value;
}
