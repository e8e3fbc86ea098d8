/** The `token` command: prints a test token like one from an identity provider. */

import { createPrivateKey, createSecretKey, type KeyObject } from 'node:crypto';
import { readFileSync } from 'node:fs';
import { errorMessage, UsageError } from '../../base/errors.ts';
import { parseOptions } from '../../base/process/parseOptions.ts';
import { decodeTextOrEmpty } from '../../base/text/decodeText.ts';
import { signToken } from '../../client/auth/signToken.ts';
import { writeStdout } from '../common/output.ts';
import { tokenDefinition } from '../definitions/brokerDefinitions.ts';

export async function tokenCommand(args: readonly string[]): Promise<number> {
  const values = parseOptions({ args: [...args], options: tokenDefinition.options }).values;
  const { user, issuer, audience, scope, claim = [] } = values;
  if (user === undefined || user === '') throw new UsageError('token requires --user NAME');
  const lifetimeSeconds = Number(values.lifetime);
  // A negative lifetime creates an expired token, which is useful for testing applications.
  if (!Number.isInteger(lifetimeSeconds))
    throw new UsageError('--lifetime: expected a whole number of seconds');
  const issuedAt = Date.now() + Math.min(0, lifetimeSeconds - 1) * 1_000;
  const others = {
    sub: user,
    ...(issuer === undefined ? {} : { iss: issuer }),
    ...(audience === undefined ? {} : { aud: audience.length === 1 ? audience[0] : audience }),
    ...(scope === undefined ? {} : { scope: scope.join(' ') }),
    ...Object.fromEntries(claim.map(parseClaim)),
  };
  const expiresAt = Date.now() + lifetimeSeconds * 1_000;
  const token = signToken({ issuedAt, expiresAt, others }, loadSigningKey(values), values['key-id']);
  await writeStdout(`${token}\n`);
  return 0;
}

function parseClaim(text: string): readonly [string, unknown] {
  const end = text.indexOf('=');
  if (end < 1) throw new UsageError(`--claim ${text}: expected name=value`);
  const value = text.slice(end + 1);
  try {
    return [text.slice(0, end), JSON.parse(value)];
  } catch {
    return [text.slice(0, end), value];
  }
}

function loadSigningKey({
  secret,
  key,
}: {
  readonly secret?: string;
  readonly key?: string;
}): KeyObject | undefined {
  if (secret !== undefined && key !== undefined)
    throw new UsageError('use either --secret or --key, not both');
  if (secret !== undefined) return createSecretKey(Buffer.from(secret));
  if (key === undefined) return undefined;
  try {
    return createPrivateKey(decodeTextOrEmpty(readFileSync(key)));
  } catch (error) {
    const reason = errorMessage(error);
    throw new UsageError(`--key ${key}: ${reason}. Use a private key as a PEM file without a passphrase.`);
  }
}
