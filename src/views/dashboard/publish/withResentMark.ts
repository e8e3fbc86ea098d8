/** Marks the dead letter of "Edit and resend", so that Send back prompts before it delivers it again. */
import type { UntypedStorage } from '../../../base/storedData/stateStorage.ts';
import type { ClusterInfo } from '../../../client/model.ts';
import type { PublishOutcome } from './publishing.ts';
import type { Draft } from './publishRequests.ts';
import { getSourceId, SentMarks } from './sentMarks.ts';

/**
 * Stores the mark before the send, because a reload can lose the outcome. Removes it if certainly nothing was
 * stored. The mark stays uncertain, because the user can have typed another message over the dead letter.
 */
export async function withResentMark(
  { topic, deadLetter }: Draft,
  cluster: ClusterInfo,
  state: UntypedStorage,
  send: () => Promise<PublishOutcome>,
): Promise<PublishOutcome> {
  if (deadLetter?.target !== topic || deadLetter.sourceId !== getSourceId(cluster, deadLetter.topic))
    return await send();
  const marks = new SentMarks(state);
  const findMark = () => marks.createCheck(cluster)(deadLetter);
  if (findMark() !== undefined) return await send();
  await marks.set(cluster, [deadLetter], 'possiblySent');
  const outcome = await send();
  if (isUnsent(outcome) && findMark() === 'possiblySent') await marks.set(cluster, [deadLetter], undefined);
  return outcome;
}

function isUnsent(outcome: PublishOutcome): boolean {
  if ('problem' in outcome) return true;
  const { partitions, error } = outcome.send;
  return error !== null && partitions.length === 0 && error.possiblyStored === undefined;
}
