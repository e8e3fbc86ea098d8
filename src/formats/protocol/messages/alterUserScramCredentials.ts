/**
 * AlterUserScramCredentials: sets or deletes SCRAM credentials. The client salts and hashes the password
 * (KIP-554).
 */
import { api, array, bytes, int8, int16, int32, string, struct } from '../schema.ts';

export const alterUserScramCredentialsApi = api({
  key: 51,
  name: 'AlterUserScramCredentials',
  versions: [0, 0],
  flexible: 0,
  request: struct({
    deletions: array(struct({ name: string(), mechanism: int8() })),
    upsertions: array(
      struct({
        name: string(),
        // 1 = SCRAM-SHA-256, 2 = SCRAM-SHA-512.
        mechanism: int8(),
        iterations: int32(),
        salt: bytes(),
        saltedPassword: bytes(),
      }),
    ),
  }),
  response: struct({
    throttleTimeMs: int32({ default: 0 }),
    results: array(struct({ user: string(), errorCode: int16(), errorMessage: string({ nullable: true }) })),
  }),
});
