/**
 * SCRAM (RFC 5802, RFC 7677): both sides prove that they know the password without sending it. The caller
 * provides the hash functions, so this file does not depend on a crypto library.
 */
import {
  invalidCredentials,
  type SaslExchange,
  type SaslFailure,
  type SaslMechanism,
  type SaslStep,
} from './mechanism.ts';

export interface ScramHash {
  hash(data: Buffer): Buffer;
  hmac(key: Buffer, data: Buffer): Buffer;
}

export type ScramMechanismName = 'SCRAM-SHA-256' | 'SCRAM-SHA-512';

/** The hash functions by mechanism. The code that starts the broker provides them. */
export type ScramHashes = Readonly<Record<ScramMechanismName, ScramHash>>;

/** The stored form of a password. */
export interface ScramCredential {
  readonly salt: Buffer;
  readonly storedKey: Buffer;
  readonly serverKey: Buffer;
  readonly iterations: number;
}

export interface ScramOptions {
  readonly name: ScramMechanismName;
  readonly hash: ScramHash;
  /**
   * Looks up a user that was configured when the broker started. Credentials in the cluster metadata take
   * precedence.
   */
  credential(user: string): ScramCredential | undefined;
  /** Returns a new printable nonce without commas. */
  nonce(): string;
}

export function scramMechanism(options: ScramOptions): SaslMechanism {
  return {
    name: options.name,
    start: (findCredential) => {
      const credential = (user: string): ScramCredential | undefined =>
        findCredential?.(user, options.name) ?? options.credential(user);
      return new ScramExchange({ ...options, credential });
    },
  };
}

/** Derives the stored key and the server key from a salted password. */
export function deriveScramKeys(
  { hash, hmac }: ScramHash,
  saltedPassword: Buffer,
): Pick<ScramCredential, 'storedKey' | 'serverKey'> {
  return {
    storedKey: hash(hmac(saltedPassword, Buffer.from('Client Key'))),
    serverKey: hmac(saltedPassword, Buffer.from('Server Key')),
  };
}

/** The values from the first pair of messages that are needed to verify the client's final message. */
interface FirstMessages {
  readonly user: string;
  readonly clientFirstBare: string;
  readonly challenge: string;
  readonly nonce: string;
}

/** Captures the authorization ID, the message without its GS2 header, the user name and the client nonce. */
const clientFirstPattern = /^[ny],(?:a=([^,]*))?,(n=([^,]+),r=([\x21-\x2b\x2d-\x7e]+)(?:,.*)?)$/s;
/** Captures the message without its proof, the nonce and the proof. */
const clientFinalPattern = /^(c=[^,]*,r=([^,]*)(?:,[^p].*)?),p=([A-Za-z0-9+/=]+)$/s;

class ScramExchange implements SaslExchange {
  readonly #options: ScramOptions;
  #first: FirstMessages | undefined;
  #credential: ScramCredential | undefined;

  constructor(options: ScramOptions) {
    this.#options = options;
  }

  evaluate(token: Buffer): SaslStep {
    return this.#first === undefined
      ? this.#handleClientFirst(token.toString())
      : this.#handleClientFinal(token.toString(), this.#first);
  }

  #handleClientFirst(message: string): SaslStep {
    const match = clientFirstPattern.exec(message);
    if (match === null) throw this.#failure();
    const [, authorizationId, clientFirstBare = '', name = '', clientNonce = ''] = match;
    const user = name.replaceAll('=2C', ',').replaceAll('=3D', '=');
    const credential = this.#options.credential(user);
    if (credential === undefined) throw this.#failure();
    if (authorizationId !== undefined && authorizationId !== '' && authorizationId !== name)
      throw this.#failure();
    const nonce = `${clientNonce}${this.#options.nonce()}`;
    const challenge = `r=${nonce},s=${credential.salt.toString('base64')},i=${credential.iterations}`;
    this.#credential = credential;
    this.#first = { user, clientFirstBare, challenge, nonce };
    return { challenge: Buffer.from(challenge) };
  }

  #handleClientFinal(message: string, first: FirstMessages): SaslStep {
    const match = clientFinalPattern.exec(message);
    const credential = this.#credential;
    if (match === null || credential === undefined) throw this.#failure();
    const [, withoutProof = '', nonce, proof = ''] = match;
    const { hash, hmac } = this.#options.hash;
    const authMessage = Buffer.from(`${first.clientFirstBare},${first.challenge},${withoutProof}`);
    const signature = hmac(credential.storedKey, authMessage);
    const clientProof = Buffer.from(proof, 'base64');
    const clientKey = Buffer.from(signature.map((byte, index) => byte ^ (clientProof[index] ?? 0)));
    const isProofValid =
      clientProof.length === signature.length && hash(clientKey).equals(credential.storedKey);
    if (nonce !== first.nonce || !isProofValid) throw this.#failure();
    const verifier = hmac(credential.serverKey, authMessage).toString('base64');
    return { challenge: Buffer.from(`v=${verifier}`), principal: first.user };
  }

  #failure(): SaslFailure {
    return invalidCredentials(this.#options.name);
  }
}
