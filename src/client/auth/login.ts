/**
 * The client's side of each SASL mechanism: what it says, and what it makes of the answers. Knows no
 * connection.
 */
import { randomBytes } from 'node:crypto';
import { localError } from '../errors.ts';
import type { SaslOptions } from '../model.ts';
import { authenticateWithIam } from './mskLogin.ts';
import { ScramClient } from './scramClient.ts';
import { tokenOf } from './tokens.ts';

/**
 * Sends the client's bytes.
 * @returns the broker's
 * @throws {KafkaError} `AUTHENTICATION` when it refuses them
 */
export type SaslExchange = (bytes: Buffer) => Promise<Buffer>;

/** @param host the broker's name @throws {KafkaError} `AUTHENTICATION` */
export async function logIn(sasl: SaslOptions, host: string, exchange: SaslExchange): Promise<void> {
  if (sasl.mechanism === 'OAUTHBEARER') {
    await authenticateWithToken(await tokenOf(sasl), sasl.extensions ?? {}, exchange);
  } else if (sasl.mechanism === 'AWS_MSK_IAM') {
    await authenticateWithIam(sasl, host, exchange);
  } else if (sasl.mechanism === 'PLAIN') {
    await exchange(Buffer.from(`\0${sasl.username}\0${sasl.password}`));
  } else {
    const client = new ScramClient(sasl.mechanism, sasl, randomBytes(18).toString('base64url'));
    const challenge = await exchange(Buffer.from(client.clientFirstMessage()));
    const proof = await client.clientFinalMessage(challenge.toString());
    client.verifyServerFinal((await exchange(Buffer.from(proof))).toString());
  }
}

/**
 * RFC 7628: a broker that refuses says why in an answer without an error code, and ends the login when that
 * is confirmed.
 */
async function authenticateWithToken(
  token: string,
  extensions: Readonly<Record<string, string>>,
  exchange: SaslExchange,
): Promise<void> {
  const pairs = Object.entries({ auth: `Bearer ${token}`, ...extensions });
  const message = `n,,\x01${pairs.map(([key, value]) => `${key}=${value}\x01`).join('')}\x01`;
  const rejection = (await exchange(Buffer.from(message))).toString();
  if (rejection === '') return;
  const finalMessage = await exchange(Buffer.from('\x01')).then(
    () => rejection,
    (error: Error) => error.message,
  );
  // Kafka says the same twice, others say more the second time.
  const reasons = new Set([rejection, finalMessage].map(parseErrorStatus));
  throw localError('AUTHENTICATION', `The broker refuses the token: ${[...reasons].join('. ')}.`);
}

/** The status of a refusal in JSON, e.g. `invalid_token`; any other text as it is. */
function parseErrorStatus(text: string): string {
  try {
    const { status } = JSON.parse(text) as { readonly status?: unknown };
    return typeof status === 'string' ? status : text;
  } catch {
    return text;
  }
}
