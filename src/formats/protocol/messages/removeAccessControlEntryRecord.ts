/** The metadata record that deletes an ACL (KIP-801). */
import { message, struct, uuid } from '../schema.ts';

export const removeAccessControlEntryRecord = message({
  key: 19,
  name: 'RemoveAccessControlEntryRecord',
  versions: [0, 0],
  flexible: 0,
  struct: struct({ id: uuid() }),
});
