/** RemoveRaftVoter: always fails, because the set of voters is static. */
import { removeRaftVoterApi } from '../../../formats/protocol/messages/removeRaftVoter.ts';
import { staticVotersHandler } from './staticVotersHandler.ts';

export const removeRaftVoter = staticVotersHandler({
  api: removeRaftVoterApi,
  change: 'removing',
  invalidVoterMessage: "Remove voter request didn't include a valid voter",
});
