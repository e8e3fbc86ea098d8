/**
 * Share sessions, which track the partitions that each member fetches from this broker (KIP-932). A member's
 * records are released when its session or its connection closes.
 */
import { errorByCode, errorCodes } from '../../../formats/protocol/errors.ts';
import { ApiError } from '../controller/apiError.ts';

export interface SessionPartition {
  readonly topicId: string;
  readonly partition: number;
}

export interface ShareSession {
  readonly groupId: string;
  readonly memberId: string;
  /** The epoch that the next request must have. */
  epoch: number;
  /** The partitions in the order in which they were first requested. */
  readonly partitions: Map<string, SessionPartition>;
  /** Removes the listener for the connection's close event. */
  unwatch: () => void;
}

export interface SessionRequest {
  readonly groupId: string;
  readonly memberId: string;
  readonly epoch: number;
}

const initialEpoch = 0;
export const finalEpoch = -1;
const maxInt32 = 0x7fffffff;

export class ShareSessions {
  readonly #sessions = new Map<string, ShareSession>();

  /** @throws SHARE_SESSION_LIMIT_REACHED if there are already `maxSessions` sessions */
  open({ groupId, memberId }: SessionRequest, maxSessions: number): ShareSession {
    const key = sessionKey(groupId, memberId);
    this.#sessions.get(key)?.unwatch();
    this.#sessions.delete(key);
    if (this.#sessions.size >= maxSessions) throw sessionError('SHARE_SESSION_LIMIT_REACHED');
    const session = { groupId, memberId, epoch: 1, partitions: new Map(), unwatch: () => {} };
    this.#sessions.set(key, session);
    return session;
  }

  /**
   * Returns the session that a request continues or closes, and advances its epoch.
   * @throws SHARE_SESSION_NOT_FOUND or INVALID_SHARE_SESSION_EPOCH
   */
  next({ groupId, memberId, epoch }: SessionRequest): ShareSession {
    if (epoch === initialEpoch) throw sessionError('INVALID_SHARE_SESSION_EPOCH');
    const session = this.#sessions.get(sessionKey(groupId, memberId));
    if (session === undefined) throw sessionError('SHARE_SESSION_NOT_FOUND');
    if (epoch === finalEpoch) return session;
    if (session.epoch !== epoch) throw sessionError('INVALID_SHARE_SESSION_EPOCH');
    session.epoch = epoch === maxInt32 ? 1 : epoch + 1;
    return session;
  }

  /** @returns false if the session has already ended */
  end(session: ShareSession): boolean {
    const key = sessionKey(session.groupId, session.memberId);
    if (this.#sessions.get(key) !== session) return false;
    session.unwatch();
    return this.#sessions.delete(key);
  }

  /** Returns true if any member of the group has a session. */
  hasGroup(groupId: string): boolean {
    for (const session of this.#sessions.values()) if (session.groupId === groupId) return true;
    return false;
  }
}

function sessionKey(groupId: string, memberId: string): string {
  return `${memberId.length} ${memberId}${groupId}`;
}

function sessionError(
  name: 'SHARE_SESSION_LIMIT_REACHED' | 'SHARE_SESSION_NOT_FOUND' | 'INVALID_SHARE_SESSION_EPOCH',
): ApiError {
  const code = errorCodes[name];
  return new ApiError(code, errorByCode(code).message);
}
