/**
 * The client side of SCRAM (RFC 5802, RFC 7677). It proves that it knows the password and verifies the
 * broker's proof.
 */
import { createHash, createHmac, pbkdf2, timingSafeEqual } from 'node:crypto';
import { promisify } from 'node:util';
import { localError } from '../errors.ts';

interface Credentials {
  readonly username: string;
  readonly password: string;
}

/** The minimum from RFC 7677. A broker that requests fewer iterations may be trying to crack passwords. */
const minIterations = 4_096;

export class ScramClient {
  readonly #password: string;
  readonly #digest: 'sha256' | 'sha512';
  readonly #nonce: string;
  readonly #clientFirstBare: string;
  #serverSignature: Buffer = Buffer.alloc(0);

  /** @param nonce a fresh, printable string without commas */
  constructor(
    mechanism: 'SCRAM-SHA-256' | 'SCRAM-SHA-512',
    { username, password }: Credentials,
    nonce: string,
  ) {
    this.#password = password;
    this.#digest = mechanism === 'SCRAM-SHA-256' ? 'sha256' : 'sha512';
    this.#nonce = nonce;
    this.#clientFirstBare = `n=${username.replaceAll('=', '=3D').replaceAll(',', '=2C')},r=${nonce}`;
  }

  clientFirstMessage(): string {
    return `n,,${this.#clientFirstBare}`;
  }

  /** @throws {KafkaError} `AUTHENTICATION` if the challenge is invalid */
  async clientFinalMessage(challenge: string): Promise<string> {
    const [, nonce = '', salt = '', iterations = ''] = /^r=([^,]+),s=([^,]+),i=(\d+)/.exec(challenge) ?? [];
    if (!nonce.startsWith(this.#nonce) || Number(iterations) < minIterations) {
      throw localError('AUTHENTICATION', 'The broker sent an invalid SCRAM challenge.');
    }
    const length = this.#digest === 'sha256' ? 32 : 64;
    const salted = await promisify(pbkdf2)(
      this.#password,
      Buffer.from(salt, 'base64'),
      Number(iterations),
      length,
      this.#digest,
    );
    const withoutProof = `c=biws,r=${nonce}`;
    const authMessage = `${this.#clientFirstBare},${challenge},${withoutProof}`;
    const clientKey = this.#hmac(salted, 'Client Key');
    const storedKey = createHash(this.#digest).update(clientKey).digest();
    const signature = this.#hmac(storedKey, authMessage);
    const proof = Buffer.from(clientKey.map((byte, index) => byte ^ (signature[index] ?? 0)));
    this.#serverSignature = this.#hmac(this.#hmac(salted, 'Server Key'), authMessage);
    return `${withoutProof},p=${proof.toString('base64')}`;
  }

  /** @throws {KafkaError} `AUTHENTICATION` if the server signature is wrong */
  verifyServerFinal(serverFinal: string): void {
    const received = Buffer.from(/^v=([^,]+)/.exec(serverFinal)?.[1] ?? '', 'base64');
    if (
      received.length !== this.#serverSignature.length ||
      !timingSafeEqual(received, this.#serverSignature)
    ) {
      throw localError(
        'AUTHENTICATION',
        'The SCRAM signature of the broker is invalid, so its identity cannot be verified.',
      );
    }
  }

  #hmac(key: Buffer, text: string): Buffer {
    return createHmac(this.#digest, key).update(text).digest();
  }
}
