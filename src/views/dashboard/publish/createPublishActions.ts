/**
 * The actions of the Publish view: selecting, loading, opening and registering schemas, and publishing a
 * file.
 */

import type { ClusterProfile } from '../../../client/model.ts';
import { TopicEncoders } from '../../../client/produce/encoding/topicEncoders.ts';
import { loadEncoder, type RegistrationHint } from '../../../client/schemas/encoder.ts';
import { readSchemaFile } from '../../../client/schemas/schemaFile.ts';
import { isUserTopic } from '../../../formats/naming/derivedTopics.ts';
import { type ActionInputs, runWrite } from '../actionInputs.ts';
import type { DashboardConnection } from '../dashboardInputs.ts';
import { openSchema } from '../host/openSchema.ts';
import { confirmMany } from './confirmMany.ts';
import type { FormSchemas } from './draftSchemas.ts';
import { pickSchema } from './pickSchema.ts';
import { pickSchemaFile } from './pickSchemaFile.ts';
import { publishFile } from './publishFile.ts';
import { createEncoderContext } from './publishScope.ts';
import { registerSchemaFile } from './registerSchemaFile.ts';

export function createPublishActions(inputs: ActionInputs) {
  const { host } = inputs;
  const formSchemas: FormSchemas = {
    l10n: host.l10n,
    load: async (request, registry) => loadEncoder(request, await createEncoderContext(inputs, registry)),
    openTopic: async (target) =>
      new TopicEncoders({ ...(await createEncoderContext(inputs, target.registry)), ...target }),
    pick: (topic, side, registry) => pickSchema(inputs, topic, side, registry),
    open: ({ file, registered }) => openSchema(host, { ...registered, file }),
    register: (hint) =>
      runWrite(inputs, ['eddy.kafkaFile.registerSchema', hint], (connection) =>
        register(inputs, connection, hint),
      ),
  };
  return {
    formSchemas,
    confirmMany: (profile: ClusterProfile, topic: string, count: number) =>
      confirmMany(host, profile, topic, count),
    publishFile: (topic: string | undefined) =>
      runWrite(inputs, ['eddy.topic.publishFile', topic && { topic }], (connection) =>
        pickTopicAndPublish(inputs, connection, topic),
      ),
  };
}

async function register(
  inputs: ActionInputs,
  { service, registry }: DashboardConnection,
  { subject, file: knownFile }: RegistrationHint,
): Promise<void> {
  const { host, project } = inputs;
  if (registry === undefined) return;
  const file = knownFile ?? (await pickSchemaFile(host, project));
  if (file === undefined) return;
  const { choices, root } = await createEncoderContext(inputs, registry);
  const source = await readSchemaFile(file, { protoPaths: choices.protoPaths, root });
  await registerSchemaFile(host, { registry, profile: service.profile, file, source, subject });
}

async function pickTopicAndPublish(
  { host, project, cluster: { publishHistory } }: ActionInputs,
  { service, registry }: DashboardConnection,
  knownTopic: string | undefined,
): Promise<void> {
  let topic = knownTopic;
  if (topic === undefined) {
    const { topics } = await service.metadata();
    const items = topics.filter(isUserTopic).map(({ name }) => ({ label: name, value: name }));
    topic = await host.pick(items, { title: host.l10n.t('Select a topic') });
  }
  if (topic === undefined) return;
  const findPayloads = (name: string) => project.findPayloads(name);
  await publishFile({ host, project, service, registry, topic, publishHistory, findPayloads });
}
