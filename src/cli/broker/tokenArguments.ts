/** Parses and validates the options that define which OAUTHBEARER tokens the cluster accepts. */

import { readFileSync } from 'node:fs';
import { errorMessage, UsageError } from '../../base/errors.ts';
import type { OptionValues } from '../../base/process/optionTable.ts';
import { decodeTextOrEmpty } from '../../base/text/decodeText.ts';
import { parseTokenKeys } from '../../client/auth/tokenKeys.ts';
import type { TokenSettings } from '../../cluster/server/control.ts';
import { tokenOptions } from '../definitions/brokerDefinitions.ts';

type TokenArguments = OptionValues<typeof tokenOptions>;

/** Returns the first token option that is set, so that the caller can reject it when OAUTHBEARER is off. */
export function findTokenOption(values: TokenArguments): string | undefined {
  const names = Object.keys(tokenOptions) as (keyof TokenArguments)[];
  return names.find((name) => values[name] !== undefined);
}

/** @throws {UsageError} */
export function parseTokens(values: TokenArguments): TokenSettings {
  const { 'token-keys': files = [], 'token-secret': secrets = [] } = values;
  const keys = [
    ...files.flatMap(readKeys),
    ...secrets.map((secret) => ({ kty: 'oct', k: Buffer.from(secret).toString('base64url') })),
  ];
  const settings = {
    keys: keys.length === 0 ? undefined : keys,
    issuer: values['token-issuer'],
    audience: values['token-audience'],
    scope: values['token-scope'],
    principalClaim: values['token-principal-claim'],
    scopeClaim: values['token-scope-claim'],
  };
  // Omitted settings use Kafka's defaults.
  return Object.fromEntries(Object.entries(settings).filter(([, value]) => value !== undefined));
}

function readKeys(file: string): NonNullable<TokenSettings['keys']> {
  try {
    return parseTokenKeys(decodeTextOrEmpty(readFileSync(file)));
  } catch (error) {
    const reason = errorMessage(error);
    throw new UsageError(
      `--token-keys ${file}: ${reason}. Use a JWKS, or a public key or certificate as a PEM file.`,
    );
  }
}
