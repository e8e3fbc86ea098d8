/** Extracts the client ID. A member ID is the client ID followed by a UUID or by 16 bytes in Base64. */
export function toClientId(memberId: string): string {
  return memberId.replace(/-[0-9a-f]{8}-[0-9a-f-]{27}$|-[A-Za-z0-9_+/-]{22}$/, '');
}
