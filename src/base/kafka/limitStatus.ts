/** The state of a cluster's memory and disk limits. The brokers report it, and all front ends show it. */
import { englishLocalizer, type Localizer } from '../localizer.ts';
import { formatSize } from '../text/formatSize.ts';

/** Unlike the sizes of the logs, this does not change with every write. */
export interface LimitStatus {
  /** Set while the cluster rejects writes. */
  readonly full?: FullCluster | undefined;
}

/** Replicas count once. */
export interface UsedLimit {
  readonly limitBytes: number;
  readonly heldBytes: number;
}

/** Its own limit is the memory limit of a temporary cluster, or the disk limit of a stored one. */
export interface LimitUsage extends LimitStatus, UsedLimit {
  /** The size of all replicas' messages in files. Omitted for a temporary cluster without files. */
  readonly diskBytes?: number | undefined;
  /** The disk limit of a temporary cluster that has files. */
  readonly overflow?: UsedLimit | undefined;
  /** The free disk space, if the cluster has files and that space is low enough for a warning. */
  readonly lowFreeBytes?: number | undefined;
}

export interface FullCluster {
  readonly cause: FullCause;
  readonly largestTopic?: LargestTopic | undefined;
  readonly isTemporary: boolean;
  /** It determines the name of the limit's setting. */
  readonly startedBy?: FrontEnd | undefined;
  /** The size of all replicas' files, if the limit counts less. */
  readonly replicatedBytes?: number | undefined;
}

export type FrontEnd = 'editor' | 'cli' | 'package';

export type FullCause =
  | { readonly type: 'memoryLimit' | 'diskLimit'; readonly limitBytes: number }
  | { readonly type: 'freeSpace' }
  | { readonly type: 'writeError'; readonly code: string; readonly folder: string };

export interface LargestTopic {
  readonly name: string;
  readonly obstacle: TopicObstacle;
}

/**
 * The reason why a topic keeps its messages. `retention` means that it has no `retention.bytes`. The last
 * three apply to a topic that is only compacted.
 */
export type TopicObstacle =
  'retention' | 'retentionBytes' | 'stoppedBroker' | 'openTransaction' | 'compactionLag' | 'liveKeys';

const limitSettings = {
  editor: { memoryLimit: 'eddy.cluster.memoryLimit', diskLimit: 'eddy.cluster.diskLimit' },
  cli: { memoryLimit: '--memory-limit', diskLimit: '--disk-limit' },
  package: { memoryLimit: 'memoryLimit', diskLimit: 'diskLimit' },
} as const satisfies Record<FrontEnd, unknown>;

const cliCommands = {
  deleteTopic: '"eddy topic delete"',
  deleteMessages: '"eddy topic purge"',
  editConfigs: '"eddy topic alter"',
  startBroker: '"eddy fault start"',
};

/**
 * Returns the notice, which is also the error message that producers get.
 * @param reader the front end whose commands it names
 */
export function describeFullCluster(
  full: FullCluster,
  reader: FrontEnd | undefined,
  l10n: Localizer = englishLocalizer,
): string {
  const details = listFullDetails(full, reader, l10n);
  return [l10n.t('The cluster is full, and rejects writes.'), ...details].join(' ');
}

/** Returns the cause and the remedies. Each sentence is short enough for a row of the side bar. */
export function listFullDetails(
  full: FullCluster,
  reader: FrontEnd | undefined,
  l10n: Localizer,
  nameTopic = (name: string): readonly string[] => [l10n.t('The largest topic is {0}.', name)],
): readonly string[] {
  const { cause, largestTopic, startedBy, replicatedBytes } = full;
  const details = [describeFullCause(cause, l10n)];
  if (cause.type === 'diskLimit' && replicatedBytes !== undefined)
    details.push(
      l10n.t('Replicas count once.'),
      l10n.t('Together they use {0}.', formatSize(replicatedBytes)),
    );
  if (largestTopic !== undefined) {
    const commands = reader === 'editor' ? nameEditorCommands(l10n) : cliCommands;
    details.push(...nameTopic(largestTopic.name));
    details.push(...listTopicRemedies(largestTopic.obstacle, commands, l10n));
  }
  if (cause.type === 'freeSpace') return [...details, l10n.t('Or free disk space.')];
  if (cause.type === 'writeError') return [...details, l10n.t('Or make that folder writable.')];
  details.push(l10n.t('Or restart with a higher limit.'));
  if (startedBy !== undefined) details.push(l10n.t('Set {0}.', limitSettings[startedBy][cause.type]));
  if (full.isTemporary) details.push(l10n.t('A restart deletes all messages.'));
  return details;
}

export function describeFullCause(cause: FullCause, l10n: Localizer): string {
  switch (cause.type) {
    case 'memoryLimit':
      return l10n.t('Its memory limit is {0}.', formatSize(cause.limitBytes));
    case 'diskLimit':
      return l10n.t('Its disk limit is {0}.', formatSize(cause.limitBytes));
    case 'freeSpace':
      return l10n.t('The disk is almost full.');
    case 'writeError':
      return l10n.t('Eddy cannot write to {0} ({1}).', cause.folder, cause.code);
  }
}

function nameEditorCommands(l10n: Localizer): typeof cliCommands {
  return {
    deleteTopic: l10n.t('Delete Topic'),
    deleteMessages: l10n.t('Delete Messages'),
    editConfigs: l10n.t('Edit Topic Configs'),
    startBroker: l10n.t('Start Broker'),
  };
}

/** Kafka rejects DeleteRecords for a topic that is only compacted. */
function listTopicRemedies(
  obstacle: TopicObstacle,
  { deleteTopic, deleteMessages, editConfigs, startBroker }: typeof cliCommands,
  l10n: Localizer,
): readonly string[] {
  const deleteTopics = l10n.t('Or run {0}.', deleteTopic);
  const deletions = [l10n.t('Run {0}.', deleteMessages), deleteTopics];
  const useConfigs = l10n.t('Use {0}.', editConfigs);
  switch (obstacle) {
    case 'retention':
      return [...deletions, l10n.t('Or set its retention.bytes per partition.'), useConfigs];
    case 'retentionBytes':
      return deletions;
    case 'stoppedBroker':
      return [l10n.t('Start the stopped brokers.'), l10n.t('Use {0}.', startBroker), deleteTopics];
    case 'openTransaction':
      return [l10n.t('End its open transaction.'), deleteTopics];
    case 'compactionLag':
      return [l10n.t('Lower its min.compaction.lag.ms.'), useConfigs, deleteTopics];
    case 'liveKeys':
      return [l10n.t('Wait for its compaction.'), l10n.t('Or publish tombstones.'), deleteTopics];
  }
}
