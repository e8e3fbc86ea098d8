/**
 * Provides the schemas and formats for the Messages view. The user's choice is stored in the host's state and
 * overrides `.eddy/schemas.json`.
 */

import { sep } from 'node:path';
import { createTopicDecoder, fullDetection } from '../../../../client/formats/createTopicDecoder.ts';
import {
  choicesPath,
  findTopicChoice,
  type RecordField,
  readTopicChoices,
  type SchemaChoice,
  type TopicChoices,
} from '../../../../client/schemas/topicChoices.ts';
import type { DashboardInputs } from '../../dashboardInputs.ts';
import { openSchema } from '../../host/openSchema.ts';
import { anyObject } from '../../requestSchema.ts';
import type { TopicSchemas } from '../messagesDecoder.ts';
import { pickDecoding } from './pickDecoding.ts';
import { saveSchemaChoice } from './saveSchemaChoice.ts';

export function createTopicSchemas({ host, cluster, project }: DashboardInputs): TopicSchemas {
  const getUserChoice = (topic: string, side: RecordField): SchemaChoice | undefined =>
    anyObject.safeParse(host.state.get(storageKey(topic, side))).data;
  const getEffectiveChoice = (
    projectChoices: TopicChoices,
    topic: string,
    side: RecordField,
  ): SchemaChoice | undefined => {
    const userChoice = getUserChoice(topic, side);
    return userChoice === undefined
      ? findTopicChoice(projectChoices, topic, side)
      : { ...userChoice, protoPaths: projectChoices.protoPaths };
  };
  /** The topics whose most recent decoder uses schema files. */
  const topicsWithFiles = new Set<string>();
  return {
    async createDecoder(topic) {
      const projectChoices = await readTopicChoices(project.folders());
      const override = (field: RecordField): SchemaChoice | undefined =>
        getEffectiveChoice(projectChoices, topic, field);
      if ((override('key')?.file ?? override('value')?.file) === undefined) topicsWithFiles.delete(topic);
      else topicsWithFiles.add(topic);
      const decoder = createTopicDecoder(topic, {
        registry: cluster.access.current?.registry,
        teamChoices: projectChoices,
        override,
        ...fullDetection,
        skipsLarge: true,
        l10n: host.l10n,
      });
      return { decoder, problems: projectChoices.problems };
    },
    async choose(topic, side, inspected) {
      const projectChoices = await readTopicChoices(project.folders());
      const userChoice = getUserChoice(topic, side);
      const current = getEffectiveChoice(projectChoices, topic, side);
      const picked = await pickDecoding({
        host,
        project,
        topic,
        side,
        messageTypes: inspected?.messages ?? [],
        detectedFormat: inspected?.decoded.isDetected ? inspected.decoded.format : undefined,
        userChoice,
        current,
        registry: cluster.access.current?.registry,
        protoPaths: projectChoices.protoPaths,
      });
      if (picked === undefined) return false;
      if (picked === 'share' && !(await saveSchemaChoice(host, project, { ...userChoice, topic, side })))
        return false;
      await host.state.update(storageKey(topic, side), typeof picked === 'string' ? undefined : picked);
      return true;
    },
    open: (schema) => openSchema(host, schema),
    onDidSave: (listener) =>
      project.onDidSaveFile((file) => {
        const path = file.replaceAll(sep, '/');
        if (path.endsWith(choicesPath) || (topicsWithFiles.size > 0 && /\.(?:avsc|proto|json)$/i.test(path)))
          listener();
      }),
  };
}

function storageKey(topic: string, side: RecordField): string {
  return `eddy.messages.${side}Schema.${topic}`;
}
