/** Request validation shared by the heartbeats of consumer, share and streams groups. */
import { errorCodes } from '../../../formats/protocol/errors.ts';
import { ApiError } from '../controller/apiError.ts';

const maxMemberIdLength = 36;

interface HeartbeatIds {
  readonly memberId: string;
  readonly groupId: string;
  readonly instanceId: string | null;
  readonly rackId: string | null;
}

/**
 * @param needsId false if an empty member ID is allowed, because the member may not have received an ID yet
 * @throws INVALID_REQUEST
 */
export function checkHeartbeatIds(
  { memberId, groupId, instanceId, rackId }: HeartbeatIds,
  needsId = true,
): void {
  throwInvalidRequestIf(needsId && isBlank(memberId), "MemberId can't be empty.");
  throwInvalidRequestIf(isBlank(groupId), "GroupId can't be empty.");
  throwInvalidRequestIf(isBlank(instanceId), "InstanceId can't be empty.");
  throwInvalidRequestIf(isBlank(rackId), "RackId can't be empty.");
}

/**
 * Checks an ID that a share group member generated. It cannot be longer than a UUID.
 * @throws INVALID_REQUEST
 */
export function checkShareMemberId(memberId: string | null): asserts memberId is string {
  throwInvalidRequestIf(
    !memberId || memberId.length > maxMemberIdLength,
    'Invalid member id in the request.',
  );
}

export function throwInvalidRequestIf(condition: boolean, message: string): void {
  if (condition) throw new ApiError(errorCodes.INVALID_REQUEST, message);
}

function isBlank(text: string | null): boolean {
  return text?.trim() === '';
}
