/** Typed access to the ASN.1 values that node-forge parses. Each function throws if the type differs. */
import forge from 'node-forge';

export type Asn1 = forge.asn1.Asn1;

/** Accepts BER as well as DER, because Bouncy Castle writes indefinite lengths. */
export function parseAsn1(bytes: Buffer): Asn1 {
  return forge.asn1.fromDer(bytes.toString('latin1'));
}

export function encodeAsn1(node: Asn1): Buffer {
  return Buffer.from(forge.asn1.toDer(node).getBytes(), 'latin1');
}

export function childrenOf(node: Asn1 | undefined): readonly Asn1[] {
  if (!Array.isArray(node?.value)) throw new TypeError('Expected a constructed ASN.1 value');
  return node.value;
}

/** Returns the value inside an explicit tag. */
export function untag(node: Asn1 | undefined): Asn1 {
  const [value] = childrenOf(node);
  if (value === undefined) throw new TypeError('Expected a tagged ASN.1 value');
  return value;
}

/** BER can split an octet string into chunks, which are joined. */
export function readOctets(node: Asn1 | undefined): Buffer {
  return typeof node?.value === 'string'
    ? Buffer.from(node.value, 'latin1')
    : Buffer.concat(childrenOf(node).map(readOctets));
}

export function readObjectId(node: Asn1 | undefined): string {
  return forge.asn1.derToOid(readOctets(node).toString('latin1'));
}

export function readUnsigned(node: Asn1 | undefined): number {
  return readOctets(node).reduce((value, byte) => value * 256 + byte, 0);
}
