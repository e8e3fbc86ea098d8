/** Reads the shape of a topic's recent messages, with the workspace's schema choices. */
import * as vscode from 'vscode';
import type { ClusterService } from '../../client/clusterService.ts';
import { createTopicDecoder } from '../../client/formats/createTopicDecoder.ts';
import { loadTopicShape } from '../../client/formats/loadTopicShape.ts';
import type { RegistryService } from '../../client/schemas/registryService.ts';
import type { TopicShape } from '../../messages/shape/topicShape.ts';
import { readWorkspaceSchemaChoices } from '../common/schemaChoices.ts';

export interface ShapeSource {
  readonly service: ClusterService;
  readonly registry?: RegistryService | undefined;
}

/** Returns undefined if the topic is empty, missing or unreadable. Never rejects. */
export async function readTopicShape(
  { service, registry }: ShapeSource,
  topic: string,
): Promise<TopicShape | undefined> {
  const teamChoices = await readWorkspaceSchemaChoices();
  const decoder = createTopicDecoder(topic, { registry, teamChoices, detects: true, l10n: vscode.l10n });
  return await loadTopicShape(service, topic, decoder);
}
