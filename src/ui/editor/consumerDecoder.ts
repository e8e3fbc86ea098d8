/** The decoder of a consumer block that runs in the editor. */
import * as vscode from 'vscode';
import { RecordDecoder } from '../../client/schemas/recordDecoder.ts';
import type { RegistryService } from '../../client/schemas/registryService.ts';
import type { TopicChoices } from '../../client/schemas/topicChoices.ts';
import type { ConsumerPlan } from '../../kafkaFile/record.ts';
import { consumerChoices } from '../../run/consumerChoices.ts';
import { fileAccessOf } from '../schemas/encoders.ts';

/** @param file the `.kafka` file: paths are relative to it */
export function consumerDecoder(
  plan: ConsumerPlan,
  file: vscode.Uri,
  team: TopicChoices,
  registry: RegistryService | undefined,
): RecordDecoder {
  const choices = consumerChoices(plan, { ...fileAccessOf(file), choices: team });
  return new RecordDecoder({ registry, l10n: vscode.l10n, choices, skipsLarge: true });
}
