/** The metadata record for a new ACL (KIP-801). */
import { int8, message, string, struct, uuid } from '../schema.ts';

export const accessControlEntryRecord = message({
  key: 18,
  name: 'AccessControlEntryRecord',
  versions: [0, 0],
  flexible: 0,
  struct: struct({
    id: uuid(),
    resourceType: int8(),
    resourceName: string(),
    patternType: int8(),
    principal: string(),
    host: string(),
    operation: int8(),
    permissionType: int8(),
  }),
});
