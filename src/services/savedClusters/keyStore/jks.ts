/** Reads Java's own key store format, JKS. It has a list of entries, followed by a keyed SHA-1 checksum. */
import { createHash } from 'node:crypto';
import { childrenOf, parseAsn1, readOctets } from './asn1.ts';
import { type EncryptedKey, type StoreContents, StoreError } from './storeContents.ts';

const digestBytes = 20;
const privateKeyTag = 1;
const trustedCertificateTag = 2;
/** The format hashes this constant between the password and the entries. */
const checksumSalt = Buffer.from('Mighty Aphrodite');

/** Without a password, the checksum is not verified, as in Java. The certificates are not encrypted. */
export function readJks(bytes: Buffer, password: string | undefined): StoreContents {
  let offset = 4;
  const take = (length: number): Buffer => {
    if (offset + length > bytes.length) throw new StoreError({ kind: 'damaged' });
    offset += length;
    return bytes.subarray(offset - length, offset);
  };
  const readInt = (): number => take(4).readUInt32BE();
  const skipString = (): Buffer => take(take(2).readUInt16BE());
  const version = readInt();
  const certificates: Buffer[] = [];
  const keys: EncryptedKey[] = [];
  for (let entries = readInt(); entries > 0; entries--) {
    const tag = readInt();
    if (tag !== privateKeyTag && tag !== trustedCertificateTag) throw new StoreError({ kind: 'damaged' });
    skipString(); // Alias
    take(8); // Creation time
    if (tag === privateKeyTag) {
      const keyInfo = take(readInt());
      keys.push((keyPassword) => decryptKey(keyInfo, keyPassword));
    }
    for (let chainLength = tag === privateKeyTag ? readInt() : 1; chainLength > 0; chainLength--) {
      if (version > 1) skipString(); // Certificate type
      certificates.push(take(readInt()));
    }
  }
  const content = bytes.subarray(0, offset);
  const checksum = take(digestBytes);
  if (password !== undefined && !digest(password, checksumSalt, content).equals(checksum))
    throw new StoreError({ kind: 'wrongPassword' });
  return { certificates, keys };
}

/** The data is a salt, the key XORed with a chain of digests that starts at the salt, and a checksum. */
function decryptKey(keyInfo: Buffer, password: string): Buffer | undefined {
  const data = readOctets(childrenOf(parseAsn1(keyInfo))[1]);
  let mask = data.subarray(0, digestBytes);
  const key = Buffer.from(data.subarray(digestBytes, -digestBytes));
  for (const [index, byte] of key.entries()) {
    if (index % digestBytes === 0) mask = digest(password, mask);
    key[index] = byte ^ mask.readUInt8(index % digestBytes);
  }
  return digest(password, key).equals(data.subarray(-digestBytes)) ? key : undefined;
}

function digest(password: string, ...parts: readonly Buffer[]): Buffer {
  const hash = createHash('sha1').update(Buffer.from(password, 'utf16le').swap16());
  for (const part of parts) hash.update(part);
  return hash.digest();
}
