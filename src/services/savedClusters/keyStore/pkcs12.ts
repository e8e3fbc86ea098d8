/**
 * Reads the certificates and private keys of a PKCS12 file (RFC 7292). node-forge's own reader does not fit:
 * it rejects secret key entries, a separate key password, and non-ASCII passwords with AES.
 */
import { type Asn1, childrenOf, encodeAsn1, parseAsn1, readObjectId, readOctets, untag } from './asn1.ts';
import { Pkcs12Crypto } from './pkcs12Crypto.ts';
import { type EncryptedKey, type StoreContents, StoreError } from './storeContents.ts';

const plainData = '1.2.840.113549.1.7.1';
const encryptedData = '1.2.840.113549.1.7.6';
const keyBag = '1.2.840.113549.1.12.10.1.1';
const encryptedKeyBag = '1.2.840.113549.1.12.10.1.2';
const certificateBag = '1.2.840.113549.1.12.10.1.3';

/** Without a password, the MAC is not verified, as in Java, and the empty password is used to decrypt. */
export function readPkcs12(bytes: Buffer, password: string | undefined): StoreContents {
  const crypto = new Pkcs12Crypto();
  const [, authenticatedSafe, macData] = childrenOf(parseAsn1(bytes));
  const content = readOctets(untag(childrenOf(authenticatedSafe)[1]));
  if (password !== undefined && macData !== undefined && !crypto.verifyMac(macData, content, password))
    throw new StoreError({ kind: 'wrongPassword' });
  const certificates: Buffer[] = [];
  const keys: EncryptedKey[] = [];
  for (const bag of childrenOf(parseAsn1(content)).flatMap((safe) => readBags(safe, crypto, password))) {
    const [id, tagged] = childrenOf(bag);
    const [type, value] = [readObjectId(id), untag(tagged)];
    if (type === certificateBag) certificates.push(readOctets(untag(childrenOf(value)[1])));
    else if (type === keyBag) keys.push(() => encodeAsn1(value));
    else if (type === encryptedKeyBag) keys.push((keyPassword) => decryptKey(value, crypto, keyPassword));
  }
  return { certificates, keys };
}

function readBags(safe: Asn1, crypto: Pkcs12Crypto, password: string | undefined): readonly Asn1[] {
  const [id, content] = childrenOf(safe);
  const type = readObjectId(id);
  if (type === plainData) return childrenOf(parseAsn1(readOctets(untag(content))));
  if (type !== encryptedData) throw new StoreError({ kind: 'unsupportedAlgorithm', name: type });
  const [, algorithm, data] = childrenOf(childrenOf(untag(content))[1]);
  const bags = crypto.decrypt(algorithm, readOctets(data), password ?? '');
  if (bags !== undefined) return childrenOf(bags);
  throw new StoreError({ kind: password === undefined ? 'missingPassword' : 'wrongPassword' });
}

function decryptKey(keyInfo: Asn1, crypto: Pkcs12Crypto, password: string): Buffer | undefined {
  const [algorithm, data] = childrenOf(keyInfo);
  const key = crypto.decrypt(algorithm, readOctets(data), password);
  return key && encodeAsn1(key);
}
