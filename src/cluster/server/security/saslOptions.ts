/**
 * Creates the broker's SASL mechanisms from the configured users. SCRAM passwords are salted and hashed up
 * front.
 */
import { createHash, createHmac, pbkdf2Sync, randomBytes, timingSafeEqual } from 'node:crypto';
import type { SaslMechanism } from '../../broker/sasl/mechanism.ts';
import { oauthBearerMechanism } from '../../broker/sasl/oauthBearer.ts';
import { plainMechanism } from '../../broker/sasl/plain.ts';
import {
  deriveScramKeys,
  type ScramCredential,
  type ScramHash,
  type ScramHashes,
  type ScramMechanismName,
  scramMechanism,
} from '../../broker/sasl/scram.ts';
import { checkToken } from '../../broker/sasl/tokenRules.ts';
import type { ListenerSecurity } from '../control.ts';
import { createSignatureCheck } from './tokenKeys.ts';

type SaslSettings = NonNullable<ListenerSecurity['sasl']>;

const noSasl: SaslSettings = { mechanisms: [], users: [], maxReauthMs: 0 };

/** Kafka's minimum for both SCRAM mechanisms. */
const iterations = 4_096;

const scramHashes: ScramHashes = {
  'SCRAM-SHA-256': createScramHash('sha256'),
  'SCRAM-SHA-512': createScramHash('sha512'),
};

function createScramHash(algorithm: 'sha256' | 'sha512'): ScramHash {
  return {
    hash: (data) => createHash(algorithm).update(data).digest(),
    hmac: (key, data) => createHmac(algorithm, key).update(data).digest(),
  };
}

/** Returns the cluster's SASL options. Without `sasl`, clients need no authentication. */
export function createSaslOptions(sasl?: SaslSettings) {
  return { saslMechanisms: createMechanisms(sasl), scramHashes };
}

function createMechanisms({
  mechanisms,
  users,
  tokens = {},
}: SaslSettings = noSasl): readonly SaslMechanism[] {
  const passwords = new Map(users.map(({ name, password }) => [name, password]));
  return mechanisms.map((name) => {
    if (name === 'PLAIN') {
      return plainMechanism((user, password) => passwordMatches(passwords.get(user) ?? '', password));
    }
    if (name === 'OAUTHBEARER') {
      const checkSignature = tokens.keys && createSignatureCheck(tokens.keys);
      return oauthBearerMechanism((token, now) => checkToken(token, tokens, now, checkSignature));
    }
    return createScramMechanism(name, passwords);
  });
}

function createScramMechanism(
  name: ScramMechanismName,
  passwords: ReadonlyMap<string, string>,
): SaslMechanism {
  const algorithm = name === 'SCRAM-SHA-256' ? 'sha256' : 'sha512';
  const hash = scramHashes[name];
  const createCredential = (password: string): ScramCredential => {
    const salt = randomBytes(20);
    const length = algorithm === 'sha256' ? 32 : 64;
    const saltedPassword = pbkdf2Sync(password, salt, iterations, length, algorithm);
    return { salt, iterations, ...deriveScramKeys(hash, saltedPassword) };
  };
  const credentials = new Map([...passwords].map(([user, password]) => [user, createCredential(password)]));
  return scramMechanism({
    name,
    hash,
    credential: (user) => credentials.get(user),
    nonce: () => randomBytes(18).toString('base64'),
  });
}

function passwordMatches(expected: string, actual: string): boolean {
  const [expectedHash, actualHash] = [expected, actual].map((text) =>
    createHash('sha256').update(text).digest(),
  );
  return (
    expectedHash !== undefined &&
    actualHash !== undefined &&
    expected !== '' &&
    timingSafeEqual(expectedHash, actualHash)
  );
}
