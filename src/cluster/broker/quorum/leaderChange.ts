/** Encodes the LeaderChange control record, which starts every epoch of the metadata log (KIP-595). */
import { zeroUuid } from '../../../formats/protocol/bytes.ts';
import { leaderChangeMessage } from '../../../formats/protocol/messages/leaderChangeMessage.ts';
import { type Encodable, encodeMessage } from '../../../formats/protocol/schema.ts';

/** Kafka writes version 0 if the voters have no directory IDs (KIP-853). */
const writtenVersion = 0;

/** Returns the encoded value of the record. */
export function encodeLeaderChange(
  leaderId: number,
  voters: readonly number[],
  grantingVoters: readonly number[],
): Buffer {
  const value: Encodable<typeof leaderChangeMessage> = {
    version: writtenVersion,
    leaderId,
    voters: voters.map(toVoter),
    grantingVoters: grantingVoters.map(toVoter),
  };
  return Buffer.concat(encodeMessage(leaderChangeMessage, writtenVersion, value));
}

function toVoter(voterId: number) {
  return { voterId, voterDirectoryId: zeroUuid };
}
