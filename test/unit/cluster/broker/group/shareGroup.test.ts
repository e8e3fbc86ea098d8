/** Tests member expiry in a share group. */
import assert from 'node:assert/strict';
import type {
  ShareHeartbeatRequest,
  ShareHeartbeatResponse,
} from '../../../../../src/cluster/broker/group/share/heartbeat.ts';
import { errorCodes } from '../../../../../src/formats/protocol/errors.ts';
import { assertError, context, groupId, ResponseCapture, ShardHarness } from './shardHarness.ts';

const sessionTimeoutMs = 45_000;

describe('share group', () => {
  it('expires a member whose leave could not be written', () => {
    const harness = new ShardHarness();
    const joined = heartbeat(harness, { memberEpoch: 0, subscribedTopicNames: ['created'] });
    assertError(joined.errorCode, 'NONE');
    harness.appendErrorCode = errorCodes.NOT_ENOUGH_REPLICAS;
    assertError(heartbeat(harness, { memberEpoch: -1 }).errorCode, 'COORDINATOR_NOT_AVAILABLE');
    harness.appendErrorCode = 0;
    assert.equal(harness.shard.describeShareGroup(groupId, false).members.length, 1);
    harness.advance(sessionTimeoutMs);
    assert.equal(harness.shard.describeShareGroup(groupId, false).members.length, 0);
  });
});

function heartbeat(harness: ShardHarness, request: Partial<ShareHeartbeatRequest>): ShareHeartbeatResponse {
  const capture = new ResponseCapture<ShareHeartbeatResponse>();
  const fullRequest = {
    groupId,
    memberId: 'a',
    memberEpoch: 1,
    rackId: null,
    subscribedTopicNames: null,
    ...request,
  };
  harness.shard.shareHeartbeat(fullRequest, context(1), capture.respond);
  return capture.value;
}
