/** The metadata record that deletes a user's SCRAM credential (KIP-900). */
import { int8, message, string, struct } from '../schema.ts';

export const removeUserScramCredentialRecord = message({
  key: 22,
  name: 'RemoveUserScramCredentialRecord',
  versions: [0, 0],
  flexible: 0,
  struct: struct({ name: string(), mechanism: int8() }),
});
