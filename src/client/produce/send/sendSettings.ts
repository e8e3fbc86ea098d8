/** Selects the partitioner and the compression for one run: a command, a file, or a click on Publish. */
import type { Remedy } from '../../../formats/messages/remedy.ts';
import type { ClusterService, ProduceOptions } from '../../clusterService.ts';
import { TopicEvidence } from '../topicEvidence.ts';
import type { CompressionChoice } from './batchCompression.ts';
import { detectPartitioner } from './detectPartitioner.ts';
import { type KeyRouting, partitionerNames } from './partitioner.ts';

export const partitionerChoices = ['auto', ...partitionerNames] as const;

export interface SendChoices {
  /** The default is `auto`, which uses murmur2 unless the topic's keys show another hash. */
  readonly partitioner?: (typeof partitionerChoices)[number] | undefined;
  readonly compression?: CompressionChoice | undefined;
}

export interface SendSettings
  extends Pick<ProduceOptions, 'choosePartitioner' | 'compression' | 'awaitsRecovery'> {
  /** The partitioner's evidence. The choice of the schemas and the warnings use it too. */
  readonly evidence?: TopicEvidence;
}

/** Returns the settings of the editor and the dashboard. */
export function followTopic(service: ClusterService, evidence?: TopicEvidence): SendSettings {
  return createSendSettings(service, { compression: 'auto' }, () => {}, evidence);
}

/**
 * The partitioner of a topic is chosen once, so that a key never changes its partition during the run.
 * @param onWarning receives at most one text per topic
 */
export function createSendSettings(
  service: ClusterService,
  { partitioner = 'auto', compression }: SendChoices,
  onWarning: (text: string, remedies: readonly Remedy[]) => void,
  evidence = new TopicEvidence(service),
): SendSettings {
  const choose = async (topic: string, partitionCount: number): Promise<KeyRouting> => {
    if (partitioner !== 'auto') return { partitioner };
    const detected = await detectPartitioner(service, topic, partitionCount, evidence);
    if (detected.isUnread)
      onWarning(`Eddy could not read ${topic} to detect its partitioner, and uses murmur2.`, [
        { option: 'partitioner', goal: 'To select one, {0}.' },
      ]);
    return detected;
  };
  const chosen = new Map<string, Promise<KeyRouting>>();
  return {
    compression,
    evidence,
    choosePartitioner(topic, partitionCount) {
      const choice = chosen.get(topic) ?? choose(topic, partitionCount);
      chosen.set(topic, choice);
      return choice;
    },
  };
}
