/**
 * The users that may log in, as the broker's mechanisms want them. Passwords of SCRAM are salted and hashed
 * at once.
 */
import { createHash, createHmac, pbkdf2Sync, randomBytes, timingSafeEqual } from 'node:crypto';
import type { SaslMechanism } from '../broker/sasl/mechanism.ts';
import { oauthBearerMechanism } from '../broker/sasl/oauthBearer.ts';
import { plainMechanism } from '../broker/sasl/plain.ts';
import {
  deriveScramKeys,
  type ScramCredential,
  type ScramHash,
  type ScramHashes,
  type ScramMechanismName,
  scramMechanism,
} from '../broker/sasl/scram.ts';
import { checkToken } from '../broker/sasl/tokenRules.ts';
import type { ListenerSecurity } from './control.ts';
import { signatureCheck } from './tokenKeys.ts';

type Logins = NonNullable<ListenerSecurity['sasl']>;

const noLogins: Logins = { mechanisms: [], users: [], maxReauthMs: 0 };

/** Kafka's least, for both of its mechanisms. */
const iterations = 4_096;

const scramHashes: ScramHashes = {
  'SCRAM-SHA-256': hashBy('sha256'),
  'SCRAM-SHA-512': hashBy('sha512'),
};

function hashBy(algorithm: 'sha256' | 'sha512'): ScramHash {
  return {
    hash: (data) => createHash(algorithm).update(data).digest(),
    hmac: (key, data) => createHmac(algorithm, key).update(data).digest(),
  };
}

/** What the cluster needs of them; without any, whoever connects is served. */
export function logins(sasl?: Logins) {
  return { saslMechanisms: saslMechanisms(sasl), scramHashes };
}

function saslMechanisms({ mechanisms, users, tokens = {} }: Logins = noLogins): readonly SaslMechanism[] {
  const passwords = new Map(users.map(({ name, password }) => [name, password]));
  return mechanisms.map((name) => {
    if (name === 'PLAIN') {
      return plainMechanism((user, password) => same(passwords.get(user) ?? '', password));
    }
    if (name === 'OAUTHBEARER') {
      const check = tokens.keys && signatureCheck(tokens.keys);
      return oauthBearerMechanism((token, now) => checkToken(token, tokens, now, check));
    }
    return scram(name, passwords);
  });
}

function scram(name: ScramMechanismName, passwords: ReadonlyMap<string, string>): SaslMechanism {
  const algorithm = name === 'SCRAM-SHA-256' ? 'sha256' : 'sha512';
  const hash = scramHashes[name];
  const credentialOf = (password: string): ScramCredential => {
    const salt = randomBytes(20);
    const length = algorithm === 'sha256' ? 32 : 64;
    const salted = pbkdf2Sync(password, salt, iterations, length, algorithm);
    return { salt, iterations, ...deriveScramKeys(hash, salted) };
  };
  const credentials = new Map([...passwords].map(([user, password]) => [user, credentialOf(password)]));
  return scramMechanism({
    name,
    hash,
    credential: (user) => credentials.get(user),
    nonce: () => randomBytes(18).toString('base64'),
  });
}

function same(known: string, given: string): boolean {
  const [one, other] = [known, given].map((text) => createHash('sha256').update(text).digest());
  return one !== undefined && other !== undefined && known !== '' && timingSafeEqual(one, other);
}
