/** The metadata record with a user's SCRAM credential, which is derived from the password (KIP-900). */
import { bytes, int8, int32, message, string, struct } from '../schema.ts';

export const userScramCredentialRecord = message({
  key: 11,
  name: 'UserScramCredentialRecord',
  versions: [0, 0],
  flexible: 0,
  struct: struct({
    name: string(),
    mechanism: int8(),
    salt: bytes(),
    storedKey: bytes(),
    serverKey: bytes(),
    iterations: int32(),
  }),
});
