/** Selects the partitioner and the compression for one run: a command, a file, or a click on Publish. */
import type { ProduceOptions } from '../../clusterService.ts';
import type { CompressionChoice } from './batchCompression.ts';
import { detectPartitioner, type KeySampleSource } from './detectPartitioner.ts';
import { type PartitionerName, partitionerNames } from './partitioner.ts';

export const partitionerChoices = ['auto', ...partitionerNames] as const;

export interface SendChoices {
  /** If undefined, murmur2 is used, with a warning if the topic uses another hash. */
  readonly partitioner?: (typeof partitionerChoices)[number] | undefined;
  readonly compression?: CompressionChoice | undefined;
}

export type SendSettings = Pick<ProduceOptions, 'choosePartitioner' | 'compression' | 'awaitsRecovery'>;

/** Returns the settings of the editor and the dashboard. */
export function followTopic(service: KeySampleSource): SendSettings {
  return createSendSettings(service, { partitioner: 'auto', compression: 'auto' }, () => {});
}

/**
 * The partitioner of a topic is chosen once, so that a key never changes its partition during the run.
 * @param onWarning receives at most one text per topic, in the terms of the command line
 */
export function createSendSettings(
  service: KeySampleSource,
  { partitioner, compression }: SendChoices,
  onWarning: (text: string) => void,
): SendSettings {
  const choose = async (topic: string, partitionCount: number): Promise<PartitionerName> => {
    if (partitioner !== undefined && partitioner !== 'auto') return partitioner;
    const detected = await detectPartitioner(service, topic, partitionCount);
    if (partitioner === 'auto') {
      if (detected !== undefined) return detected;
      onWarning(
        `Eddy uses murmur2, because the readable messages of ${topic} do not identify a hash. To select another one, pass its name to --partitioner.`,
      );
    } else if (detected !== undefined && detected !== 'murmur2') {
      onWarning(
        `The keys of ${topic} are partitioned with ${detected}, but Eddy uses murmur2. A key can go to another partition, where a tombstone does not delete its earlier values. Add --partitioner auto.`,
      );
    }
    return 'murmur2';
  };
  const chosen = new Map<string, Promise<PartitionerName>>();
  return {
    compression,
    choosePartitioner(topic, partitionCount) {
      const choice = chosen.get(topic) ?? choose(topic, partitionCount);
      chosen.set(topic, choice);
      return choice;
    },
  };
}
