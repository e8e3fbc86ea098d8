/** The few frames that the doctor speaks by itself, before a client could. Pure. */
import { Reader } from '../../protocol/bytes.ts';
import { decodeResponseHeader, encodeRequestFrame } from '../../protocol/frames.ts';
import { apiVersionsApi } from '../../protocol/messages/apiVersions.ts';
import { saslHandshakeApi } from '../../protocol/messages/saslHandshake.ts';

/** Every broker since 1.0 knows these versions. */
const apiVersionsVersion = 0;
const saslHandshakeVersion = 1;
const header = { correlationId: 0, clientId: 'eddy' };
/** No answer to these is as long. */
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

/** Mechanisms that the broker has, from its answer to SaslHandshake. */
export function readOfferedMechanisms(frame: Buffer): readonly string[] {
  const reader = new Reader(frame);
  decodeResponseHeader(reader, saslHandshakeApi, saslHandshakeVersion);
  return saslHandshakeApi.response.read(saslHandshakeVersion, reader).mechanisms;
}

/** The first frame without its length; `none` = what there is cannot be one. */
export function readProbeFrame(bytes: Buffer): Buffer | 'more' | 'none' {
  if (bytes.length < 4) return bytes.length > 0 && bytes[0] !== 0 ? 'none' : 'more';
  const length = bytes.readInt32BE(0);
  if (length < 4 || length > maxFrameBytes) return 'none';
  return bytes.length < 4 + length ? 'more' : bytes.subarray(4, 4 + length);
}
