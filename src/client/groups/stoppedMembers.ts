/**
 * Reads an Eddy cluster's judgement of which consumers have stopped. An empty group can still have a running
 * consumer, for example one whose session has expired at a breakpoint.
 */
import { englishLocalizer, type Localizer } from '../../base/localizer.ts';
import { escapeUnprintable } from '../../base/text/textWidth.ts';
import type { AbsentConsumer, StoppedMembers } from '../../cluster/diagnosis/connections/judgeConsumer.ts';
import type { ClusterService } from '../clusterService.ts';
import { localError } from '../errors.ts';
import { queryEddy } from '../queryEddy.ts';
import { shortClientId } from './members.ts';

type Service = Pick<ClusterService, 'eddy'>;

const maxDescribedConsumers = 3;

/**
 * Returns undefined unless the cluster is an Eddy cluster.
 * @param topic omits the absent consumers that are known to read only other topics
 */
export async function readStoppedMembers(
  service: Service,
  groupId: string,
  topic?: string,
): Promise<StoppedMembers | undefined> {
  const judgement = await queryEddy(service, { type: 'listStoppedMembers', groupId }, 'stoppedMembers');
  if (topic === undefined || judgement === undefined) return judgement;
  const absent = judgement.absent.filter(({ topics }) => topics.length === 0 || topics.includes(topic));
  return { ...judgement, absent, rejoinWaitMs: absent.length === 0 ? 0 : judgement.rejoinWaitMs };
}

/** @throws {KafkaError} `MEMBER_MAY_REJOIN` if an absent consumer counts as running */
export async function requireNoAbsentConsumers(
  service: Service,
  groupId: string,
  topic?: string,
): Promise<void> {
  rejectAbsentConsumers(groupId, await readStoppedMembers(service, groupId, topic), 'Stop it first.');
}

/** @throws {KafkaError} `MEMBER_MAY_REJOIN` if an absent consumer counts as running */
export function rejectAbsentConsumers(
  groupId: string,
  judgement: StoppedMembers | undefined,
  advice: string,
): void {
  if (!judgement?.rejoinWaitMs) return;
  const problem = `Nothing was changed, because a consumer of ${groupId} may still be running.`;
  const evidence = describeAbsentConsumers(judgement.absent, englishLocalizer);
  throw localError('MEMBER_MAY_REJOIN', [problem, ...evidence, advice].join(' '));
}

/** Records the user's statement that these consumers have stopped. It also applies to the cluster's limit. */
export async function declareStopped(
  service: Service,
  groupId: string,
  consumers: readonly AbsentConsumer[],
): Promise<void> {
  const control = await service.eddy();
  for (const { memberId } of consumers)
    await control?.request({ type: 'declareStopped', groupId, memberId }, 'done');
}

/** Returns one sentence for each of the first consumers, with the reason why it counts as running. */
export function describeAbsentConsumers(
  consumers: readonly AbsentConsumer[],
  l10n: Localizer,
): readonly string[] {
  const sentences = consumers.slice(0, maxDescribedConsumers).map((item) => describeAbsence(item, l10n));
  const otherCount = consumers.length - sentences.length;
  if (otherCount > 0) sentences.push(l10n.t('Other consumers that may be running: {0}.', otherCount));
  return sentences;
}

function describeAbsence({ clientId, memberId, process, state, waitMs }: AbsentConsumer, l10n: Localizer) {
  const program = escapeUnprintable(process?.program ?? (shortClientId(clientId) || memberId));
  const name = process === undefined ? program : `${program} (PID ${process.pid})`;
  if (state === 'connected') return l10n.t('{0} sends no heartbeats, but is still connected.', name);
  if (waitMs === undefined) return l10n.t('{0} lost its connection, but its process is still running.', name);
  return l10n.t('{0} lost its connection, and has {1} s left to rejoin.', name, Math.ceil(waitMs / 1_000));
}
