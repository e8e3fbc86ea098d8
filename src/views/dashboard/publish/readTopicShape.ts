/** Reads the shape of a topic's recent messages, with the project's schema choices. */

import type { ClusterService } from '../../../client/clusterService.ts';
import { createTopicDecoder } from '../../../client/formats/createTopicDecoder.ts';
import { loadTopicShape } from '../../../client/formats/loadTopicShape.ts';
import type { TopicEvidence } from '../../../client/produce/topicEvidence.ts';
import type { RegistryService } from '../../../client/schemas/registryService.ts';
import { readTopicChoices } from '../../../client/schemas/topicChoices.ts';
import type { TopicShape } from '../../../formats/messages/shape/topicShape.ts';
import type { PublishScope } from './publishScope.ts';

export interface ShapeSource {
  readonly service: ClusterService;
  readonly registry?: RegistryService | undefined;
  readonly evidence?: TopicEvidence;
}

/** Returns undefined if the topic is empty, missing or unreadable. Never rejects. */
export async function readTopicShape(
  { host, project }: PublishScope,
  { service, registry, evidence }: ShapeSource,
  topic: string,
  { avoidsFailed = false } = {},
): Promise<TopicShape | undefined> {
  const teamChoices = await readTopicChoices(project.folders());
  const decoder = createTopicDecoder(topic, { registry, teamChoices, detects: true, l10n: host.l10n });
  const shared = evidence && { readSample: async () => (await evidence.read(topic)).applications };
  return await loadTopicShape(service, topic, decoder, { avoidsFailed, ...shared });
}
