/** What is wrong with a heartbeat by itself, in whichever protocol the coordinator assigns. */
import { errorCodes } from '../../protocol/errors.ts';
import { Refusal } from '../controller/refusal.ts';

const maxMemberIdLength = 36;

interface HeartbeatIds {
  readonly memberId: string;
  readonly groupId: string;
  readonly instanceId: string | null;
  readonly rackId: string | null;
}

/** @param needsId false for one that has none yet. @throws Refusal with INVALID_REQUEST */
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
 * Members of share groups make up their ids themselves, as long as a UUID at most.
 * @throws Refusal with INVALID_REQUEST
 */
export function checkShareMemberId(memberId: string | null): asserts memberId is string {
  throwInvalidRequestIf(
    !memberId || memberId.length > maxMemberIdLength,
    'Invalid member id in the request.',
  );
}

/** @throws Refusal with INVALID_REQUEST */
export function throwInvalidRequestIf(condition: boolean, message: string): void {
  if (condition) throw new Refusal(errorCodes.INVALID_REQUEST, message);
}

function isBlank(text: string | null): boolean {
  return text?.trim() === '';
}
