/** What is wrong with a heartbeat by itself, in whichever protocol the coordinator assigns. */
import { errorCodes } from '../../protocol/errors.ts';
import { Refusal } from '../controller/refusal.ts';

const longestOwnId = 36;

interface Names {
  readonly memberId: string;
  readonly groupId: string;
  readonly instanceId: string | null;
  readonly rackId: string | null;
}

/** @param needsId false for one that has none yet. @throws Refusal with INVALID_REQUEST */
export function checkNames({ memberId, groupId, instanceId, rackId }: Names, needsId = true): void {
  refuseWhen(needsId && isBlank(memberId), "MemberId can't be empty.");
  refuseWhen(isBlank(groupId), "GroupId can't be empty.");
  refuseWhen(isBlank(instanceId), "InstanceId can't be empty.");
  refuseWhen(isBlank(rackId), "RackId can't be empty.");
}

/**
 * Members of share groups make up their ids themselves, as long as a UUID at most.
 * @throws Refusal with INVALID_REQUEST
 */
export function checkOwnId(memberId: string | null): asserts memberId is string {
  refuseWhen(!memberId || memberId.length > longestOwnId, 'Invalid member id in the request.');
}

/** @throws Refusal with INVALID_REQUEST */
export function refuseWhen(isWrong: boolean, why: string): void {
  if (isWrong) throw new Refusal(errorCodes.INVALID_REQUEST, why);
}

function isBlank(text: string | null): boolean {
  return text?.trim() === '';
}
