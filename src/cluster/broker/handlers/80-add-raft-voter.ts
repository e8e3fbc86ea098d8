/** AddRaftVoter: always fails, because the set of voters is static. */
import { addRaftVoterApi } from '../../../formats/protocol/messages/addRaftVoter.ts';
import { staticVotersHandler } from './staticVotersHandler.ts';

export const addRaftVoter = staticVotersHandler({
  api: addRaftVoterApi,
  change: 'adding',
  invalidVoterMessage: "Add voter request didn't include a valid voter",
});
