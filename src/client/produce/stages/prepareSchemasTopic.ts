/** Prepares the restoration of a registry's backup. Automatic topic creation would use the wrong settings. */
import { describeSchemasTopic, schemasTopic } from '../../../formats/schema/schemasTopic.ts';
import type { ClusterService } from '../../clusterService.ts';
import { toKafkaError } from '../../errors.ts';
import type { PipelineOptions } from './publishStage.ts';

interface Target extends Pick<PipelineOptions, 'topic' | 'l10n' | 'onWarning'> {
  readonly service: Pick<ClusterService, 'metadata' | 'createTopic'>;
}

/** Does nothing for other topics. A failure is only a warning. */
export async function prepareSchemasTopic({ service, topic, l10n, onWarning }: Target): Promise<void> {
  if (topic !== schemasTopic) return;
  // Sending reports an unreachable cluster.
  const cluster = await service.metadata().catch(() => undefined);
  if (cluster === undefined) return;
  const warn = (reason: string): void => {
    const need = l10n.t('A registry needs {0} with one partition and cleanup.policy=compact.', topic);
    onWarning({ kind: 'note', line: 1, text: `${need} ${reason}` });
  };
  const partitionCount = cluster.topics.find(({ name }) => name === topic)?.partitions.length;
  if (partitionCount !== undefined) {
    if (partitionCount > 1) warn(l10n.t('The topic has more partitions, so schemas can be missing.'));
    return;
  }
  try {
    await service.createTopic(describeSchemasTopic(cluster.brokers.length));
  } catch (thrown) {
    const { name, message } = toKafkaError(thrown);
    if (name !== 'TOPIC_ALREADY_EXISTS') warn(l10n.t('Eddy could not create it. {0}', message));
  }
}
