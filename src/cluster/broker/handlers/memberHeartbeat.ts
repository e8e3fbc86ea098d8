/** Applies fast rejoin to the heartbeats of consumer, share and streams groups, which also join members. */
import type { FastRejoin, MemberContext } from '../group/fastRejoin.ts';

interface HeartbeatRequest {
  readonly groupId: string;
  readonly memberId: string;
  /** 0 if the member is joining. */
  readonly memberEpoch: number;
}

interface HeartbeatResponse {
  readonly memberId?: string | null | undefined;
  readonly heartbeatIntervalMs: number;
}

/** @param handle executes the heartbeat */
export function handleMemberHeartbeat<Response extends HeartbeatResponse>(
  fastRejoin: FastRejoin | undefined,
  request: HeartbeatRequest,
  context: MemberContext,
  respond: (response: Response) => void,
  handle: (respond: (response: Response) => void) => void,
): void {
  if (fastRejoin === undefined) {
    handle(respond);
    return;
  }
  const execute = (onResponse?: (memberId: string) => void): void =>
    handle((response) => {
      const member = { groupId: request.groupId, memberId: response.memberId || request.memberId };
      onResponse?.(member.memberId);
      const heartbeatIntervalMs = fastRejoin.limitHeartbeatInterval(member, response.heartbeatIntervalMs);
      respond({ ...response, heartbeatIntervalMs });
    });
  if (request.memberEpoch === 0) {
    fastRejoin.join(request, context, execute);
  } else {
    fastRejoin.track(request, context);
    execute();
  }
}
