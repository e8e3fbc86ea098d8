/** Encodes the messages of a file or a selection with the topic's schemas or formats. */
import { basename } from 'node:path';
import * as vscode from 'vscode';
import type { PayloadEncoder, PayloadEncoders } from '../../client/produce/payloadEncoders.ts';
import { loadTopicEncoders } from '../../client/produce/topicEncoders.ts';
import type { RegistryService } from '../../client/schemas/registryService.ts';
import { readWorkspaceSchemaChoices } from '../common/schemaChoices.ts';
import { getFileAccess } from './encoders.ts';

export const noEncoders: PayloadEncoders = new Map();

/** If a schema cannot be loaded, offers to publish without it. Returns undefined if the user declines. */
export async function loadEncodersOrPrompt(
  topic: string,
  registry: RegistryService | undefined,
): Promise<PayloadEncoders | undefined> {
  const context = { ...getFileAccess(), registry, choices: await readWorkspaceSchemaChoices() };
  const loaded = await loadTopicEncoders(topic, context);
  if ('encoders' in loaded) return loaded.encoders;
  return (await offerUnencoded(loaded.failure.message)) ? noEncoders : undefined;
}

/** Shows an encoding error. Returns true if the user selects to publish the text unchanged. */
export async function offerUnencoded(reason: string): Promise<boolean> {
  const text = vscode.l10n.t('{0} Nothing was sent.', ensurePeriod(reason));
  return (await vscode.window.showErrorMessage(text, getUnencodedLabel())) !== undefined;
}

export function getUnencodedLabel(): string {
  return vscode.l10n.t('Publish Without Encoding');
}

/** Returns one sentence for each encoder. */
export function describeEncoders(encoders: PayloadEncoders): readonly string[] {
  return [...encoders].map(([side, encoder]) =>
    side === 'key'
      ? vscode.l10n.t('Keys are encoded with {0}.', getEncoderName(encoder))
      : vscode.l10n.t('Values are encoded with {0}.', getEncoderName(encoder)),
  );
}

function getEncoderName({ format, schema }: PayloadEncoder): string {
  if (schema === undefined) return format.name === 'string' ? `string(${format.encoding})` : format.name;
  const { registered, file = '' } = schema;
  return registered
    ? vscode.l10n.t('{0}, version {1}', registered.subject, registered.version)
    : basename(file);
}

export function ensurePeriod(text: string): string {
  return /[.!?。]$/.test(text) ? text : `${text}.`;
}
