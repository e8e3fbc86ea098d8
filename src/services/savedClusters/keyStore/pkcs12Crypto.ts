/**
 * The password-based encryption and integrity check of one PKCS12 file (RFC 7292 and RFC 8018). node-forge
 * provides the RC2 cipher, which Node lacks.
 */
import { createDecipheriv, createHmac, hash, pbkdf2Sync } from 'node:crypto';
import forge from 'node-forge';
import { type Asn1, childrenOf, parseAsn1, readObjectId, readOctets, readUnsigned } from './asn1.ts';
import { StoreError } from './storeContents.ts';

/** The limit for the sum of all key derivations, which block the thread. `keytool` uses 10,000 for each. */
const maxIterations = 2_000_000;

interface Cipher {
  readonly name: string;
  readonly keyBytes: number;
}

interface Digest {
  readonly name: string;
  readonly sizeBytes: number;
  readonly blockBytes: number;
}

const pbes2 = '1.2.840.113549.1.5.13';
const pbkdf2 = '1.2.840.113549.1.5.12';
const tripleDes: Cipher = { name: 'des-ede3-cbc', keyBytes: 24 };
const pbes2Ciphers: Readonly<Record<string, Cipher>> = {
  '2.16.840.1.101.3.4.1.2': { name: 'aes-128-cbc', keyBytes: 16 },
  '2.16.840.1.101.3.4.1.22': { name: 'aes-192-cbc', keyBytes: 24 },
  '2.16.840.1.101.3.4.1.42': { name: 'aes-256-cbc', keyBytes: 32 },
  '1.2.840.113549.3.7': tripleDes,
};
const legacyCiphers: Readonly<Record<string, Cipher>> = {
  '1.2.840.113549.1.12.1.3': tripleDes,
  '1.2.840.113549.1.12.1.5': { name: 'rc2', keyBytes: 16 },
  '1.2.840.113549.1.12.1.6': { name: 'rc2', keyBytes: 5 },
};
const pbkdf2Digests: Readonly<Record<string, string>> = {
  '1.2.840.113549.2.7': 'sha1',
  '1.2.840.113549.2.8': 'sha224',
  '1.2.840.113549.2.9': 'sha256',
  '1.2.840.113549.2.10': 'sha384',
  '1.2.840.113549.2.11': 'sha512',
};
const sha1: Digest = { name: 'sha1', sizeBytes: 20, blockBytes: 64 };
const macDigests: Readonly<Record<string, Digest>> = {
  '1.3.14.3.2.26': sha1,
  '2.16.840.1.101.3.4.2.1': { name: 'sha256', sizeBytes: 32, blockBytes: 64 },
  '2.16.840.1.101.3.4.2.2': { name: 'sha384', sizeBytes: 48, blockBytes: 128 },
  '2.16.840.1.101.3.4.2.3': { name: 'sha512', sizeBytes: 64, blockBytes: 128 },
  '2.16.840.1.101.3.4.2.4': { name: 'sha224', sizeBytes: 28, blockBytes: 64 },
};
/** The ID byte of the key derivation (RFC 7292, B.3). */
const purposes = { key: 1, iv: 2, mac: 3 } as const;

interface CipherSetup {
  readonly cipher: Cipher;
  readonly key: Buffer;
  readonly iv: Buffer;
}

export class Pkcs12Crypto {
  #iterationsLeft = maxIterations;

  verifyMac(macData: Asn1, content: Buffer, password: string): boolean {
    const [digestInfo, salt, count] = childrenOf(macData);
    const [algorithm, expected] = childrenOf(digestInfo);
    const digest = findAlgorithm(macDigests, childrenOf(algorithm)[0]);
    const iterations = count === undefined ? 1 : this.#spendIterations(count);
    const key = deriveKey(password, salt, purposes.mac, iterations, digest.sizeBytes, digest);
    return createHmac(digest.name, key).update(content).digest().equals(readOctets(expected));
  }

  /** Returns undefined if the password is wrong. */
  decrypt(algorithm: Asn1 | undefined, data: Buffer, password: string): Asn1 | undefined {
    const [id, parameters] = childrenOf(algorithm);
    const setup =
      readObjectId(id) === pbes2
        ? this.#setUpPbes2(parameters, password)
        : this.#setUpLegacy(findAlgorithm(legacyCiphers, id), parameters, password);
    try {
      return parseAsn1(decipher(setup, data));
    } catch {
      // A wrong key results in invalid padding or in invalid ASN.1.
      return undefined;
    }
  }

  #setUpPbes2(parameters: Asn1 | undefined, password: string): CipherSetup {
    const [derivation, encryption] = childrenOf(parameters);
    const [derivationId, derivationParameters] = childrenOf(derivation);
    const derive = findAlgorithm({ [pbkdf2]: pbkdf2Sync }, derivationId);
    // The key length and the digest are both optional. Only the digest is a sequence.
    const [salt, count, ...optional] = childrenOf(derivationParameters);
    const prf = optional.find(({ constructed }) => constructed);
    const digest = prf === undefined ? 'sha1' : findAlgorithm(pbkdf2Digests, childrenOf(prf)[0]);
    const [cipherId, iv] = childrenOf(encryption);
    const cipher = findAlgorithm(pbes2Ciphers, cipherId);
    const key = derive(password, readOctets(salt), this.#spendIterations(count), cipher.keyBytes, digest);
    return { cipher, key, iv: readOctets(iv) };
  }

  #setUpLegacy(cipher: Cipher, parameters: Asn1 | undefined, password: string): CipherSetup {
    const [salt, count] = childrenOf(parameters);
    const iterations = this.#spendIterations(count);
    const key = deriveKey(password, salt, purposes.key, iterations, cipher.keyBytes);
    return { cipher, key, iv: deriveKey(password, salt, purposes.iv, iterations, 8) };
  }

  #spendIterations(count: Asn1 | undefined): number {
    const iterations = readUnsigned(count);
    this.#iterationsLeft -= iterations;
    if (this.#iterationsLeft < 0) throw new StoreError({ kind: 'tooManyIterations', max: maxIterations });
    return iterations;
  }
}

function findAlgorithm<Value>(algorithms: Readonly<Record<string, Value>>, id: Asn1 | undefined): Value {
  const name = readObjectId(id);
  const algorithm = algorithms[name];
  if (algorithm === undefined) throw new StoreError({ kind: 'unsupportedAlgorithm', name });
  return algorithm;
}

/** PKCS12's own key derivation (RFC 7292, B.2). node-forge's version takes twice as long. */
function deriveKey(
  password: string,
  salt: Asn1 | undefined,
  purpose: number,
  iterations: number,
  sizeBytes: number,
  { name, blockBytes }: Digest = sha1,
): Buffer {
  const fillBlocks = (bytes: Buffer) =>
    Buffer.alloc(Math.ceil(bytes.length / blockBytes) * blockBytes, bytes);
  const passwordBytes = Buffer.from(`${password}\0`, 'utf16le').swap16();
  const input = Buffer.concat([fillBlocks(readOctets(salt)), fillBlocks(passwordBytes)]);
  let key = Buffer.alloc(0);
  while (key.length < sizeBytes) {
    const part = hash(name, Buffer.concat([Buffer.alloc(blockBytes, purpose), input]), 'buffer');
    // A string result avoids the allocation of a buffer, which costs more than the digest.
    for (let round = 1; round < iterations; round++) part.write(hash(name, part, 'binary'), 'binary');
    key = Buffer.concat([key, part]);
    // Adds the repeated part plus one to each block of the input, as big-endian numbers.
    const addend = Buffer.alloc(blockBytes, part);
    for (let index = input.length - 1, carry = 0; index >= 0; index--) {
      if ((index + 1) % blockBytes === 0) carry = 1;
      const sum = input.readUInt8(index) + addend.readUInt8(index % blockBytes) + carry;
      input[index] = sum & 0xff;
      carry = sum >> 8;
    }
  }
  return key.subarray(0, sizeBytes);
}

function decipher({ cipher, key, iv }: CipherSetup, data: Buffer): Buffer {
  if (cipher.name !== 'rc2') {
    const stream = createDecipheriv(cipher.name, key, iv);
    return Buffer.concat([stream.update(data), stream.final()]);
  }
  const rc2 = forge.rc2.createDecryptionCipher(toForge(key), key.length * 8);
  rc2.start(toForge(iv));
  rc2.update(toForge(data));
  if (!rc2.finish()) throw new Error('Invalid padding');
  return Buffer.from(rc2.output.getBytes(), 'latin1');
}

function toForge(bytes: Buffer): forge.util.ByteBuffer {
  return forge.util.createBuffer(bytes.toString('latin1'));
}
