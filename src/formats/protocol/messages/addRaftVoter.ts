/**
 * AddRaftVoter: adds a voter to the controller quorum (KIP-853). In v1, the response can be sent before the
 * change is committed.
 */
import { api, array, boolean, int16, int32, string, struct, uint16, uuid } from '../schema.ts';

export const addRaftVoterApi = api({
  key: 80,
  name: 'AddRaftVoter',
  versions: [0, 1],
  flexible: 0,
  request: struct({
    clusterId: string({ nullable: true }),
    timeoutMs: int32(),
    voterId: int32(),
    voterDirectoryId: uuid(),
    listeners: array(struct({ name: string({ mapKey: true }), host: string(), port: uint16() })),
    ackWhenCommitted: boolean({ since: 1, default: true }),
  }),
  response: struct({
    throttleTimeMs: int32({ default: 0 }),
    errorCode: int16(),
    errorMessage: string({ nullable: true, ignorable: true }),
  }),
});
