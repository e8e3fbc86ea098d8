/** Encodes and decodes the few frames that `probeConnection.ts` exchanges on raw sockets. */
import { Reader } from '../../formats/protocol/bytes.ts';
import { decodeResponseHeader, encodeRequestFrame } from '../../formats/protocol/frames.ts';
import { apiVersionsApi } from '../../formats/protocol/messages/apiVersions.ts';
import { saslHandshakeApi } from '../../formats/protocol/messages/saslHandshake.ts';

/** Every broker since Kafka 1.0 supports these versions. */
const apiVersionsVersion = 0;
const saslHandshakeVersion = 1;
const header = { correlationId: 0, clientId: 'eddy' };
/** Responses to these requests are always smaller than this. */
const maxFrameBytes = 1024 * 1024;

export const apiVersionsRequest: Buffer = Buffer.concat(
  encodeRequestFrame(apiVersionsApi, apiVersionsVersion, header, {
    clientSoftwareName: '',
    clientSoftwareVersion: '',
  }),
);

export function saslHandshakeRequest(mechanism: string): Buffer {
  return Buffer.concat(encodeRequestFrame(saslHandshakeApi, saslHandshakeVersion, header, { mechanism }));
}

/** Returns the mechanisms in a SaslHandshake response. */
export function readOfferedMechanisms(frame: Buffer): readonly string[] {
  const reader = new Reader(frame);
  decodeResponseHeader(reader, saslHandshakeApi, saslHandshakeVersion);
  return saslHandshakeApi.response.read(saslHandshakeVersion, reader).mechanisms;
}

/**
 * Returns the first frame without its length prefix, `more` if it is incomplete, or `none` if the bytes are
 * not a Kafka frame.
 */
export function readProbeFrame(bytes: Buffer): Buffer | 'more' | 'none' {
  if (bytes.length < 4) return bytes.length > 0 && bytes[0] !== 0 ? 'none' : 'more';
  const length = bytes.readInt32BE(0);
  if (length < 4 || length > maxFrameBytes) return 'none';
  return bytes.length < 4 + length ? 'more' : bytes.subarray(4, 4 + length);
}
