/** Explains how a consumer can commit more often, while a long batch hides its progress. */
import type { Localizer } from '../../../base/localizer.ts';
import type { GroupDetail } from '../../../client/model.ts';
import { getClientLibrary, type LibraryEvidence } from '../../../cluster/diagnosis/clientFamily.ts';
import { isSinkClientId } from '../../../cluster/diagnosis/connect/parseConnectClientId.ts';
import { type GroupProgress, isPaused } from '../../../cluster/diagnosis/progress/groupProgress.ts';
import { needsAttention } from '../../../cluster/diagnosis/progress/needsAttention.ts';
import { isRetryName } from '../../../formats/naming/derivedTopics.ts';
import type { LagSample } from './lagHistory.ts';

type CommitSample = Pick<LagSample, 'at' | 'committed' | 'received'>;

/** Longer than the 5 s between the automatic commits of most clients. */
const minQuietMs = 8_000;

export function findCommitHint(
  { groupId, members, progress }: GroupDetail,
  topic: string,
  samples: readonly CommitSample[],
  l10n: Localizer,
): string | undefined {
  // The consumer of a retry topic waits on purpose.
  if (progress === undefined || !mayBeWorking(progress) || isRetryName(topic)) return undefined;
  const quietSamples = takeQuietSamples(samples);
  if (quietSamples === undefined) return undefined;
  const hasBatch = (partition: number): boolean =>
    quietSamples.every(({ received }) => (received?.[partition] ?? 0) > 1);
  const batch = progress.partitions.find(
    (item) => item.topic === topic && item.pace === undefined && hasBatch(item.partition),
  );
  if (batch === undefined || batch.family === 'eddy') return undefined;
  const owner = members.find(({ assignment }) =>
    assignment.some((item) => item.topic === topic && item.partitions.includes(batch.partition)),
  );
  return describeHint({ family: batch.family, clientId: owner?.clientId, groupId }, l10n);
}

/** More commits do not help a group that fails, is paused or has lost its coordinator. */
function mayBeWorking(progress: GroupProgress): boolean {
  if (needsAttention(progress) || isPaused(progress)) return false;
  if (progress.fact?.type === 'notReconnected') return false;
  return progress.status === 'reading' || progress.status === 'not-committing';
}

/** Returns the samples of the last `minQuietMs`, unless they cover less time or contain a commit. */
function takeQuietSamples(samples: readonly CommitSample[]): readonly CommitSample[] | undefined {
  const last = samples.at(-1);
  if (last === undefined) return undefined;
  const start = samples.findLastIndex(({ at }) => at <= last.at - minQuietMs);
  const isQuiet = samples[start]?.committed.every(
    (offset, partition) => offset === last.committed[partition],
  );
  return isQuiet ? samples.slice(start) : undefined;
}

function describeHint(client: LibraryEvidence, l10n: Localizer): string {
  const { clientId = '' } = client;
  const suggestLowering = (setting: string): string => l10n.t('To commit more often, lower {0}.', setting);
  const suggestSetting = (setting: string): string => l10n.t('To commit more often, set {0}.', setting);
  if (clientId.includes('-StreamThread-')) return suggestLowering('commit.interval.ms');
  if (isSinkClientId(clientId)) return suggestLowering('offset.flush.interval.ms');
  switch (getClientLibrary(client)) {
    case 'java':
      // The requests of a Spring listener do not identify the framework.
      return l10n.t(
        'To commit more often, set {0} in Spring, or lower {1}.',
        'spring.kafka.listener.ack-mode=record',
        'max.poll.records',
      );
    case 'kafkajs':
      return suggestSetting('autoCommitInterval: 1000');
    case 'nestjs':
      return suggestSetting('options.run.autoCommitInterval: 1000');
    case 'python':
      return suggestLowering('max_poll_records');
    default:
      return l10n.t('To commit more often, use smaller batches or a shorter commit interval.');
  }
}
