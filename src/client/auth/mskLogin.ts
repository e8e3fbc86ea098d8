/**
 * The AWS_MSK_IAM mechanism of Amazon MSK. The client signs a `kafka-cluster:Connect` request, and the broker
 * verifies the signature with IAM. The payload is the same as in Amazon's Java login module.
 */

import { userAgent } from '../../base/kafka/userAgent.ts';
import { localError } from '../errors.ts';
import type { AwsKeys, IamOptions } from '../model.ts';
import { resolveAwsKeys } from './awsKeys.ts';
import { sha256, signAwsRequest, signatureAlgorithm } from './awsSignature.ts';
import type { SaslExchange } from './login.ts';

const signatureLifetimeSeconds = 900;

/**
 * @param host the broker's host name
 * @throws {KafkaError} `AUTHENTICATION`, with a suggested fix
 */
export async function authenticateWithIam(
  sasl: IamOptions,
  host: string,
  exchange: SaslExchange,
): Promise<void> {
  const region = parseMskRegion(host) ?? sasl.region;
  if (region === undefined) {
    const message = `The name of the broker ${host} does not contain its AWS region. Edit the cluster to enter it.`;
    throw localError('AUTHENTICATION', message);
  }
  const { keys, from } = await resolveAwsKeys(sasl);
  const now = new Date();
  try {
    await exchange(Buffer.from(createIamPayload(host, region, keys, now)));
  } catch (error) {
    const { message } = error as Error;
    // Brokers return only "Access denied" for every problem with the signature.
    if (!message.includes('Access denied')) throw error;
    throw localError(
      'AUTHENTICATION',
      `The broker rejected the AWS credentials ${from}: ${message}. Check that they have not expired, that their IAM policy allows kafka-cluster:Connect, that the region is ${region}, and that the clock of this computer is correct (${now.toUTCString()}).`,
      error,
    );
  }
}

/**
 * Extracts the region from a host name such as `b-1.demo.x1.c2.kafka.eu-west-1.amazonaws.com`. Returns
 * undefined for other names.
 */
export function parseMskRegion(host: string): string | undefined {
  return /\.kafka(?:-serverless)?\.([a-z]+(?:-[a-z]+)+-\d+)\./i.exec(host)?.[1]?.toLowerCase();
}

/** Creates the signed JSON payload for a broker. */
export function createIamPayload(host: string, region: string, keys: AwsKeys, now: Date): string {
  const time = now.toISOString().replaceAll(/[-:]|\.\d+/g, '');
  const scope = [time.slice(0, 8), region, 'kafka-cluster', 'aws4_request'];
  // The signature requires the parameters in alphabetical order.
  const query = {
    Action: 'kafka-cluster:Connect',
    'X-Amz-Algorithm': signatureAlgorithm,
    'X-Amz-Credential': [keys.accessKeyId, ...scope].join('/'),
    'X-Amz-Date': time,
    'X-Amz-Expires': String(signatureLifetimeSeconds),
    ...(keys.sessionToken ? { 'X-Amz-Security-Token': keys.sessionToken } : {}),
    'X-Amz-SignedHeaders': 'host',
  };
  const pairs = Object.entries(query);
  const queryString = pairs.map(([name, value]) => `${name}=${encodeURIComponent(value)}`).join('&');
  const request = ['GET', '/', queryString, `host:${host}`, '', 'host', sha256('')].join('\n');
  return JSON.stringify({
    version: '2020_10_22',
    host,
    'user-agent': userAgent,
    ...Object.fromEntries(pairs.map(([name, value]) => [name.toLowerCase(), value])),
    'x-amz-signature': signAwsRequest(keys.secretAccessKey, scope, time, request),
  });
}
