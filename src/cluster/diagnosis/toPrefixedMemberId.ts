/**
 * Returns the ID by which removals and the group's state name a member. With the consumer protocol, they add
 * the client ID as a prefix. The ID of a classic member usually has that prefix already.
 */
export function toPrefixedMemberId(memberId: string, clientId: string): string {
  return memberId.startsWith(`${clientId}-`) ? memberId : `${clientId}-${memberId}`;
}
