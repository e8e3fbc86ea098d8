/**
 * DescribeUserScramCredentials: lists the users that have SCRAM credentials, without the secrets (KIP-554).
 */
import { api, array, int8, int16, int32, string, struct } from '../schema.ts';

export const describeUserScramCredentialsApi = api({
  key: 50,
  name: 'DescribeUserScramCredentials',
  versions: [0, 0],
  flexible: 0,
  // A null or empty list selects all users.
  request: struct({ users: array(struct({ name: string() }), { nullable: true }) }),
  response: struct({
    throttleTimeMs: int32({ default: 0 }),
    errorCode: int16(),
    errorMessage: string({ nullable: true }),
    results: array(
      struct({
        user: string(),
        errorCode: int16(),
        errorMessage: string({ nullable: true }),
        // 1 = SCRAM-SHA-256, 2 = SCRAM-SHA-512.
        credentialInfos: array(struct({ mechanism: int8(), iterations: int32() })),
      }),
    ),
  }),
});
