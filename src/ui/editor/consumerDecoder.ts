/** The schemas of a consumer block: those that its formats name, else the team's, else those that the messages name. */
import { dirname } from 'node:path';
import * as vscode from 'vscode';
import { RecordDecoder, undecoded } from '../../client/schemas/recordDecoder.ts';
import type { RegistryService } from '../../client/schemas/registryService.ts';
import {
  choiceFor,
  choiceOf,
  type SchemaChoice,
  type TopicChoices,
} from '../../client/schemas/topicChoices.ts';
import { plainText } from '../../kafkaFile/formats.ts';
import type { ConsumerPlan } from '../../kafkaFile/record.ts';
import type { Side } from '../../schema/wire.ts';

/** @param file the `.kafka` file: paths are relative to it */
export function consumerDecoder(
  plan: ConsumerPlan,
  file: vscode.Uri,
  team: TopicChoices,
  registry: RegistryService | undefined,
): RecordDecoder {
  const { workspace, l10n } = vscode;
  const folder =
    file.scheme === 'untitled' ? (workspace.workspaceFolders?.[0]?.uri.fsPath ?? '') : dirname(file.fsPath);
  const root = workspace.isTrusted ? undefined : (workspace.getWorkspaceFolder(file)?.uri.fsPath ?? folder);
  const choose = (side: Side): SchemaChoice | undefined => {
    const format = plan[`${side}Format`];
    const ofTeam = choiceFor(team, plan.topic.text, side);
    if (format.name !== 'schema') return format === plainText ? ofTeam : undecoded;
    const own = choiceOf(format.origin, folder);
    const choice =
      own === undefined ? ofTeam : { ...own, protoPaths: team.protoPaths, ...(root && { root }) };
    return format.message === undefined ? choice : { ...choice, message: format.message };
  };
  return new RecordDecoder({
    registry,
    l10n,
    choices: { key: choose('key'), value: choose('value') },
    skipsLarge: true,
  });
}
