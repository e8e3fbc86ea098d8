/** AWS Signature Version 4. The signature proves knowledge of the secret key without sending it. */
import { createHash, createHmac } from 'node:crypto';

export const signatureAlgorithm = 'AWS4-HMAC-SHA256';

/**
 * @param scope the credential scope: date, region, service and `aws4_request`
 * @param time in the format `20130524T000000Z`
 * @param request the canonical request
 */
export function signAwsRequest(
  secretAccessKey: string,
  scope: readonly string[],
  time: string,
  request: string,
): string {
  const stringToSign = [signatureAlgorithm, time, scope.join('/'), sha256(request)].join('\n');
  const key = scope.reduce<Buffer>(hmac, Buffer.from(`AWS4${secretAccessKey}`));
  return hmac(key, stringToSign).toString('hex');
}

export function sha256(text: string): string {
  return createHash('sha256').update(text).digest('hex');
}

function hmac(key: Buffer, text: string): Buffer {
  return createHmac('sha256', key).update(text).digest();
}
