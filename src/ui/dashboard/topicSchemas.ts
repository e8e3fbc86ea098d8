/**
 * Provides the schemas and formats for the Messages view. The user's choice is stored in `workspaceState` and
 * overrides `.eddy/schemas.json`.
 */

import * as vscode from 'vscode';
import { createTopicDecoder } from '../../client/formats/createTopicDecoder.ts';
import type { RegistryService } from '../../client/schemas/registryService.ts';
import {
  choicesPath,
  findTopicChoice,
  type RecordField,
  type SchemaChoice,
  type TopicChoices,
} from '../../client/schemas/topicChoices.ts';
import type { TopicSchemas } from '../../dashboard/messages/messagesDecoder.ts';
import type { WorkspaceState } from '../../dashboard/messages/savedFilters.ts';
import { anyObject } from '../../dashboard/requestSchema.ts';
import { readWorkspaceSchemaChoices, saveWorkspaceSchemaChoice } from '../common/schemaChoices.ts';
import { openSchema } from '../schemas/openSchema.ts';
import { pickDecoding } from './pickDecoding.ts';

export function topicSchemas(
  workspaceState: WorkspaceState,
  registry: () => RegistryService | undefined,
): TopicSchemas {
  const getUserChoice = (topic: string, side: RecordField): SchemaChoice | undefined =>
    anyObject.safeParse(workspaceState.get(storageKey(topic, side))).data;
  const getEffectiveChoice = (
    workspaceChoices: TopicChoices,
    topic: string,
    side: RecordField,
  ): SchemaChoice | undefined => {
    const userChoice = getUserChoice(topic, side);
    return userChoice === undefined
      ? findTopicChoice(workspaceChoices, topic, side)
      : { ...userChoice, protoPaths: workspaceChoices.protoPaths };
  };
  /** The topics whose most recent decoder uses schema files. */
  const topicsWithFiles = new Set<string>();
  return {
    async createDecoder(topic) {
      const workspaceChoices = await readWorkspaceSchemaChoices();
      const override = (field: RecordField): SchemaChoice | undefined =>
        getEffectiveChoice(workspaceChoices, topic, field);
      if ((override('key')?.file ?? override('value')?.file) === undefined) topicsWithFiles.delete(topic);
      else topicsWithFiles.add(topic);
      const decoder = createTopicDecoder(topic, {
        registry: registry(),
        teamChoices: workspaceChoices,
        override,
        detects: true,
        skipsLarge: true,
        l10n: vscode.l10n,
      });
      return { decoder, problems: workspaceChoices.problems };
    },
    async choose(topic, side, inspected) {
      const workspaceChoices = await readWorkspaceSchemaChoices();
      const userChoice = getUserChoice(topic, side);
      const current = getEffectiveChoice(workspaceChoices, topic, side);
      const picked = await pickDecoding({
        topic,
        side,
        messageTypes: inspected?.messages ?? [],
        detectedFormat: inspected?.decoded.isDetected ? inspected.decoded.format : undefined,
        userChoice,
        current,
        registry: registry(),
        protoPaths: workspaceChoices.protoPaths,
      });
      if (picked === undefined) return false;
      if (picked === 'share' && !(await saveWorkspaceSchemaChoice(topic, side, userChoice ?? {})))
        return false;
      await workspaceState.update(storageKey(topic, side), typeof picked === 'string' ? undefined : picked);
      return true;
    },
    open: openSchema,
    onDidSave: (listener) =>
      vscode.workspace.onDidSaveTextDocument(({ uri: { path } }) => {
        if (path.endsWith(choicesPath) || (topicsWithFiles.size > 0 && /\.(?:avsc|proto|json)$/i.test(path)))
          listener();
      }),
  };
}

function storageKey(topic: string, side: RecordField): string {
  return `eddy.messages.${side}Schema.${topic}`;
}
