/**
 * The Publish Messages from a File dialog. It reads and encodes a file, shows a preview and sends the
 * messages. Nothing is sent unless the whole file is valid.
 */

import { buffer } from 'node:stream/consumers';
import { type FileMessages, readMessages } from '../../client/produce/fileMessages.ts';
import { maxBufferedMb } from '../../client/produce/lineBlocks.ts';
import { EncodingError } from '../../client/produce/payloadEncoders.ts';
import { createRowTypeFinder } from '../../client/produce/rowTypes.ts';
import { withoutTimestamps } from '../../client/produce/timestampWarner.ts';
import { fetchTopicLimits } from '../../client/produce/topicLimits.ts';
import type { RegistryService } from '../../client/schemas/registryService.ts';
import type { InputFormat } from '../../messages/inputFormat.ts';
import { FileSyntaxError, LineError } from '../../messages/lineError.ts';
import type { DashboardProject } from '../dashboardInputs.ts';
import { confirmFile, type FileChoice, type FileSettings } from './confirmFile.ts';
import { confirmShape } from './confirmShape.ts';
import { editFileOptions } from './fileOptions.ts';
import { createEncoderContext } from './publishScope.ts';
import { type FileTarget, sendFile } from './sendFile.ts';
import { ensurePeriod, getUnencodedLabel, loadEncodersOrPrompt, noEncoders } from './topicEncoding.ts';

interface PublishTarget extends FileTarget, Pick<DashboardProject, 'findPayloads'> {
  readonly registry: RegistryService | undefined;
  /** Opens a file at a zero-based line. Only an editor can. */
  openLine?(file: string, line: number): Promise<unknown>;
}

interface MessageFile {
  readonly path: string | undefined;
  readonly name: string;
  readonly bytes: Uint8Array;
}

export async function publishFile(target: PublishTarget): Promise<void> {
  const { host, topic, registry } = target;
  const { l10n } = host;
  const opened = await host.openFile({
    title: l10n.t('Publish Messages from a File to {0}', topic),
    filters: { 'JSON Lines, JSON, CSV': ['jsonl', 'ndjson', 'json', 'csv', 'tsv', 'txt'], '*': ['*'] },
  });
  if (opened === undefined) return;
  const { name, path, sizeBytes } = opened;
  if (sizeBytes > maxBufferedMb * 1024 * 1024) {
    return void host.notify(
      'info',
      l10n.t('{0} is larger than {1} MB. Split it first.', name, maxBufferedMb),
    );
  }
  const file = { name, path, bytes: await buffer(opened.read()) };
  const encoders = await loadEncodersOrPrompt(target, topic, registry);
  if (encoders === undefined) return;
  const limits = await fetchTopicLimits(target.service, topic);
  let settings: FileSettings | undefined = { options: {}, encoders, limits };
  while (settings !== undefined) settings = await previewAndPublish(target, file, settings);
}

/** Returns the settings for the next preview, or undefined if the dialog has ended. */
async function previewAndPublish(
  target: PublishTarget,
  file: MessageFile,
  settings: FileSettings,
): Promise<FileSettings | undefined> {
  const { host, topic } = target;
  const { l10n } = host;
  const { options, encoders, limits } = settings;
  const { format, usesCurrentTime, ...overrides } = options;
  const findRowTypes = createRowTypeFinder(
    topic,
    () => createEncoderContext(target, target.registry),
    () => target.findPayloads(topic),
  );
  const reading = { fileName: file.name, format, overrides, encoders, findRowTypes, l10n };
  let content: FileMessages | undefined;
  try {
    content = await host.withProgress(l10n.t('Reading {0}', file.name), (signal) =>
      readMessages(file.bytes, reading, limits, signal),
    );
  } catch (error) {
    if (!(error instanceof LineError)) throw error;
    return await changeSettings(target, settings, await showLineError(target, file, error));
  }
  if (content === undefined) return undefined;
  if (content.messages.length === 0) {
    const label = await host.notify('info', l10n.t('{0} has no messages.', file.name), l10n.t('Options…'));
    return label === undefined
      ? undefined
      : await changeSettings(target, settings, 'options', content.format);
  }
  const choice = await confirmFile(target, content, settings);
  if (choice !== 'publish' && choice !== 'keepPartitions')
    return await changeSettings(target, settings, choice, content.format);
  const messages = usesCurrentTime ? withoutTimestamps(content.messages) : content.messages;
  const confirmed = await confirmShape(target, target, topic, messages);
  const keepsPartitions = choice === 'keepPartitions' || options.partition !== undefined;
  if (confirmed !== undefined) await sendFile(target, file.name, confirmed, keepsPartitions);
  return undefined;
}

async function changeSettings(
  { host }: PublishTarget,
  settings: FileSettings,
  choice: FileChoice | undefined,
  format?: InputFormat,
): Promise<FileSettings | undefined> {
  const { options, limits } = settings;
  if (choice === 'unencoded') return { ...settings, encoders: noEncoders };
  if (choice === 'currentTime') return { ...settings, options: { ...options, usesCurrentTime: true } };
  if (choice !== 'options') return undefined;
  const edited = await editFileOptions({ host, options, format, partitionCount: limits.partitionCount });
  return { ...settings, options: edited ?? options };
}

async function showLineError(
  { host, openLine }: PublishTarget,
  { path, name }: MessageFile,
  error: LineError,
): Promise<FileChoice | undefined> {
  const { l10n } = host;
  const [open, options, unencoded] = [l10n.t('Open File'), l10n.t('Options…'), getUnencodedLabel(l10n)];
  const reason = ensurePeriod(error.localize(l10n));
  let text = l10n.t('{0}, line {1}: {2} Nothing was sent.', name, error.line, reason);
  if (error instanceof FileSyntaxError)
    text += ` ${l10n.t('To use another format or a key separator, select Options.')}`;
  const canOpen = openLine !== undefined && path !== undefined;
  const actions = canOpen ? [open, options] : [options];
  if (error instanceof EncodingError) actions.push(unencoded);
  const choice = await host.notify('error', text, ...actions);
  if (canOpen && choice === open) await openLine(path, error.line - 1);
  if (choice === options) return 'options';
  return choice === unencoded ? 'unencoded' : undefined;
}
