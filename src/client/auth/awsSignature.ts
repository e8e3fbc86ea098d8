/**
 * Amazon's signature of a request (Signature Version 4): it proves that one knows a secret key, which is
 * never sent.
 */
import { createHash, createHmac } from 'node:crypto';

export const signatureAlgorithm = 'AWS4-HMAC-SHA256';

/**
 * @param scope where the signature holds: day, region, service, and `aws4_request`
 * @param time as `20130524T000000Z`
 * @param request in Amazon's canonical form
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
