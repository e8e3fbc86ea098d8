/**
 * SaslHandshake: selects the SASL mechanism. After v0, raw tokens follow on the connection. After v1,
 * SaslAuthenticate requests follow (KIP-152). No version is flexible.
 */
import { api, array, int16, string, struct } from '../schema.ts';

export const saslHandshakeApi = api({
  key: 17,
  name: 'SaslHandshake',
  versions: [0, 1],
  flexible: 'none',
  request: struct({ mechanism: string() }),
  response: struct({
    errorCode: int16(),
    // The mechanisms that the broker has enabled.
    mechanisms: array(string()),
  }),
});
