/**
 * The Publish Messages from a File dialog. It reads and encodes a file, shows a preview and sends the
 * messages. Nothing is sent unless the whole file is valid.
 */

import { maxBufferedMb } from '../../../client/produce/lineBlocks.ts';
import { MessageFile } from '../../../client/produce/messageFile.ts';
import type { LineMessage } from '../../../client/produce/messageReader.ts';
import { EncodingError } from '../../../client/produce/payloadEncoders.ts';
import { createRowTypeFinder } from '../../../client/produce/rowTypes.ts';
import { fetchTopicLimits } from '../../../client/produce/topicLimits.ts';
import type { InputFormat } from '../../../formats/messages/inputFormat.ts';
import { FileSyntaxError, LineError } from '../../../formats/messages/lineError.ts';
import type { MessageFixer } from '../../../services/run/fixMessages.ts';
import type { DashboardProject } from '../dashboardInputs.ts';
import type { OpenedFile } from '../host/dashboardHost.ts';
import { checkFile, type FileSettings, type FileSummary, type FileTarget } from './checkFile.ts';
import { confirmFile, type FileChoice } from './confirmFile.ts';
import { confirmShape } from './confirmShape.ts';
import { editFileOptions } from './fileOptions.ts';
import { createEncoderContext } from './publishScope.ts';
import { sendFile } from './sendFile.ts';
import { ensurePeriod, getUnencodedLabel, loadEncodersOrPrompt, noEncoders } from './topicEncoding.ts';

interface PublishTarget extends FileTarget, Pick<DashboardProject, 'findPayloads'> {
  /** Opens a file at a zero-based line. Only an editor can. */
  openLine?(file: string, line: number): Promise<unknown>;
}

export async function publishFile(target: PublishTarget): Promise<void> {
  const { host, topic, registry } = target;
  const { l10n } = host;
  const opened = await host.openFile({
    title: l10n.t('Publish Messages from a File to {0}', topic),
    filters: { 'JSON Lines, JSON, CSV': ['jsonl', 'ndjson', 'json', 'csv', 'tsv', 'txt'], '*': ['*'] },
  });
  if (opened === undefined) return;
  const { name, sizeBytes } = opened;
  if (sizeBytes > maxBufferedMb * 1024 * 1024) {
    return void host.notify(
      'info',
      l10n.t('{0} is larger than {1} MB. Split it first.', name, maxBufferedMb),
    );
  }
  const encoders = await loadEncodersOrPrompt(target, topic, registry);
  if (encoders === undefined) return;
  const limits = await fetchTopicLimits(target.service, topic);
  let settings: FileSettings | undefined = { options: {}, encoders, limits };
  while (settings !== undefined) settings = await previewAndPublish(target, opened, settings);
}

/** Returns the settings for the next preview, or undefined if the dialog has ended. */
async function previewAndPublish(
  target: PublishTarget,
  file: OpenedFile,
  settings: FileSettings,
): Promise<FileSettings | undefined> {
  const { host, topic } = target;
  const { l10n } = host;
  const { options, encoders } = settings;
  const { format, usesCurrentTime, ...overrides } = options;
  const findRowTypes = createRowTypeFinder(
    topic,
    () => createEncoderContext(target, target.registry),
    () => target.findPayloads(topic),
  );
  // "Publish Without Encoding" sends the original bytes.
  const foreignIds = encoders === noEncoders ? 'keep' : 'mapOrKeep';
  const schemaTarget = { topic, registry: target.registry, foreignIds } as const;
  const reading = { fileName: file.name, format, overrides, encoders, schemaTarget, findRowTypes, l10n };
  const content = new MessageFile(file, { ...reading, hasPreview: true });
  let choice: FileChoice | undefined;
  try {
    choice = await confirmAndSend(target, file.name, content, settings);
  } catch (error) {
    if (!(error instanceof LineError)) throw error;
    return await changeSettings(target, settings, await showLineError(target, file, error));
  }
  return await changeSettings(target, settings, choice, content.format);
}

/**
 * Returns the user's last choice, or undefined after a cancellation.
 * @throws {LineError} before any message is sent
 */
async function confirmAndSend(
  target: PublishTarget,
  name: string,
  file: MessageFile,
  settings: FileSettings,
): Promise<FileChoice | undefined> {
  const { host, topic } = target;
  const { l10n } = host;
  const input = { ...settings, name, keepsPartition: settings.options.partition !== undefined };
  let summary = await checkFile(target, { ...input, source: () => file.readStart() });
  if (summary === undefined) return undefined;
  if (summary.messageCount === 0) {
    const label = await host.notify('info', l10n.t('{0} has no messages.', name), l10n.t('Options…'));
    return label === undefined ? undefined : 'options';
  }
  let choice = await confirmFile(target, file, summary, settings);
  if (!isConfirmation(choice)) return choice;
  const shapeChoice = await confirmShape(target, target, topic, summary.sample);
  if (shapeChoice === undefined) return undefined;
  const { fix } = shapeChoice;
  const source = () => (fix === undefined ? file.read() : readFixed(file, fix));
  if (!file.isComplete || fix !== undefined) {
    const confirmedRisks = countRisks(file, summary, settings);
    summary = await checkFile(target, { ...input, source });
    if (summary === undefined) return undefined;
    if (countRisks(file, summary, settings) > confirmedRisks)
      choice = await confirmFile(target, file, summary, settings);
    if (!isConfirmation(choice)) return choice;
  }
  const keepsPartition = input.keepsPartition || choice === 'keepPartitions';
  await sendFile(target, { ...input, source, keepsPartition }, summary.messageCount);
  return choice;
}

function isConfirmation(choice: FileChoice | undefined): boolean {
  return choice === 'publish' || choice === 'keepPartitions';
}

/** If the rest of a file adds to this number, the user must confirm again. */
function countRisks(file: MessageFile, summary: FileSummary, { limits }: FileSettings): number {
  const hasTombstones = summary.tombstoneCount > 0;
  const lacksPartition = summary.maxPartition >= (limits.partitionCount ?? 0);
  return file.warnings.size + summary.warnings.length + Number(hasTombstones) + Number(lacksPartition);
}

async function* readFixed(file: MessageFile, fix: MessageFixer): AsyncGenerator<readonly LineMessage[]> {
  for await (const batch of file.read())
    yield batch.map((message) => {
      const fixed = fix(message);
      if (fixed !== undefined) return { ...message, ...fixed };
      throw new LineError(
        message.line,
        'The fix does not apply to this message. Edit it, or publish without the fix.',
      );
    });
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
  { path, name }: OpenedFile,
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
