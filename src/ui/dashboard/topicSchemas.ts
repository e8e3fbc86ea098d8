/**
 * Where the Messages view gets its schemas in VS Code. A person's choice is remembered for the workspace, and
 * wins over the team's.
 */

import * as vscode from 'vscode';
import { RecordDecoder } from '../../client/schemas/recordDecoder.ts';
import type { RegistryService } from '../../client/schemas/registryService.ts';
import {
  choiceFor,
  choicesPath,
  type SchemaChoice,
  type TopicChoices,
} from '../../client/schemas/topicChoices.ts';
import type { TopicSchemas } from '../../dashboard/messages/messagesDecoder.ts';
import type { WorkspaceState } from '../../dashboard/messages/savedFilters.ts';
import { anyObject } from '../../dashboard/requestSchema.ts';
import type { Side } from '../../schema/wire.ts';
import { shareChoice, workspaceChoices } from '../common/schemaChoices.ts';
import { openSchema } from '../schemas/openSchema.ts';
import { pickDecoding } from './pickDecoding.ts';

export function topicSchemas(
  memory: WorkspaceState,
  registry: () => RegistryService | undefined,
): TopicSchemas {
  const ownChoice = (topic: string, side: Side): SchemaChoice | undefined =>
    anyObject.safeParse(memory.get(keyOf(topic, side))).data;
  const inForce = (team: TopicChoices, topic: string, side: Side): SchemaChoice | undefined => {
    const own = ownChoice(topic, side);
    return own === undefined ? choiceFor(team, topic, side) : { ...own, protoPaths: team.protoPaths };
  };
  /** Of the last decoder. */
  let usesFiles = false;
  return {
    async createDecoder(topic) {
      const team = await workspaceChoices();
      const choices = { key: inForce(team, topic, 'key'), value: inForce(team, topic, 'value') };
      usesFiles = (choices.key?.file ?? choices.value?.file) !== undefined;
      const decoder = new RecordDecoder({
        registry: registry(),
        choices,
        l10n: vscode.l10n,
        skipsLarge: true,
      });
      return { decoder, problems: team.problems };
    },
    async choose(topic, side, messages) {
      const team = await workspaceChoices();
      const own = ownChoice(topic, side);
      const current = inForce(team, topic, side);
      const picked = await pickDecoding({
        topic,
        side,
        messages,
        own,
        current,
        registry: registry(),
        protoPaths: team.protoPaths,
      });
      if (picked === undefined) return false;
      if (picked === 'share' && !(await shareChoice(topic, side, own ?? {}))) return false;
      await memory.update(keyOf(topic, side), typeof picked === 'string' ? undefined : picked);
      return true;
    },
    open: openSchema,
    onDidSave: (listener) =>
      vscode.workspace.onDidSaveTextDocument(({ uri: { path } }) => {
        if (path.endsWith(choicesPath) || (usesFiles && /\.(?:avsc|proto|json)$/i.test(path))) listener();
      }),
  };
}

function keyOf(topic: string, side: Side): string {
  return `eddy.messages.${side}Schema.${topic}`;
}
