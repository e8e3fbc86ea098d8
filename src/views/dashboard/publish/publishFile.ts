/**
 * The Publish Messages from a File dialog. It reads and encodes a file, shows a preview and sends the
 * messages. Nothing is sent unless the whole file is valid.
 */

import type { Localizer } from '../../../base/localizer.ts';
import { EncodingError } from '../../../client/produce/encoding/payloadEncoders.ts';
import { TextEncodingError } from '../../../client/produce/input/inputEncoding.ts';
import { maxBufferedMb } from '../../../client/produce/input/lineBlocks.ts';
import { MessageFile } from '../../../client/produce/input/messageFile.ts';
import type { LineMessage } from '../../../client/produce/input/messageReader.ts';
import { createRowTypeFinder } from '../../../client/produce/input/rowTypes.ts';
import { fetchTopicLimits } from '../../../client/produce/stages/topicLimits.ts';
import { TopicEvidence } from '../../../client/produce/topicEvidence.ts';
import type { InputFormat } from '../../../formats/messages/input/inputFormat.ts';
import { LineError } from '../../../formats/messages/lineError.ts';
import type { MessageFixer } from '../../../services/run/fixMessages.ts';
import type { DashboardProject } from '../dashboardInputs.ts';
import type { HostDialogs, OpenedFile } from '../host/dashboardHost.ts';
import { checkFile, type FileSettings, type FileTarget } from './checkFile.ts';
import { confirmFile, type FileChoice } from './confirmFile.ts';
import { confirmShape } from './confirmShape.ts';
import { type FileApproval, fromStoredOptions, listRisks, toStoredOptions } from './fileApproval.ts';
import { appendFileRemedies, editFileOptions, pickEncoding } from './fileOptions.ts';
import { createEncoderContext } from './publishScope.ts';
import { sendFile } from './sendFile.ts';
import {
  createStatedLoader,
  ensurePeriod,
  getUnencodedLabel,
  loadFileEncoders,
  noEncoders,
} from './topicEncoding.ts';

export interface FileDialogTarget extends FileTarget, Pick<DashboardProject, 'findPayloads'> {
  /** True for an editor's text, which has no encoding to select. */
  readonly isDecoded?: boolean;
  /** Opens a file at a zero-based line. Only an editor can. */
  openLine?(file: string, line: number): Promise<unknown>;
  /** Called before the first message is sent. */
  onApproved?(approval: FileApproval): Promise<void>;
}

export async function publishFile(target: FileDialogTarget): Promise<void> {
  const { host, topic } = target;
  const { l10n } = host;
  const opened = await host.openFile({
    title: l10n.t('Publish Messages from a File to {0}', topic),
    filters: { 'JSON Lines, JSON, CSV': ['jsonl', 'ndjson', 'json', 'csv', 'tsv', 'txt'], '*': ['*'] },
  });
  if (opened !== undefined && checkFileSize(host, opened)) await publishOpenedFile(target, opened);
}

/** @param last an earlier confirmation for this file and topic, which replaces the preview on its cluster */
export async function publishOpenedFile(
  dialogTarget: FileDialogTarget,
  file: OpenedFile,
  last?: FileApproval,
): Promise<void> {
  const { service, topic } = dialogTarget;
  const target = { ...dialogTarget, evidence: new TopicEvidence(service) };
  const approval = last?.clusterId === service.profile.id ? last : undefined;
  const encoders = approval?.isUnencoded ? noEncoders : await loadFileEncoders(target);
  const limits = await fetchTopicLimits(service, topic);
  const options = fromStoredOptions(approval?.options ?? {});
  let settings = await previewAndPublish(target, file, { options, encoders, limits }, approval);
  while (settings !== undefined) settings = await previewAndPublish(target, file, settings);
}

/** Notifies the user and returns false if the file is too large. */
export function checkFileSize(host: HostDialogs, { name, sizeBytes }: OpenedFile): boolean {
  if (sizeBytes <= maxBufferedMb * 1024 * 1024) return true;
  void host.notify('info', host.l10n.t('{0} is larger than {1} MiB. Split it first.', name, maxBufferedMb));
  return false;
}

export function describeUnsentLine(name: string, error: LineError, l10n: Localizer): string {
  const reason = appendFileRemedies(ensurePeriod(error.localize(l10n)), error.remedies, l10n);
  return l10n.t('{0}, line {1}: {2} Nothing was sent.', name, error.line, reason);
}

/** Returns the settings for the next preview, or undefined if the dialog has ended. */
async function previewAndPublish(
  target: FileDialogTarget,
  file: OpenedFile,
  settings: FileSettings,
  approval?: FileApproval,
): Promise<FileSettings | undefined> {
  const { host, topic } = target;
  const { l10n } = host;
  const { options, encoders } = settings;
  const { format, encoding, separator, padsRows, usesCurrentTime, mapsSchemaIds, ...overrides } = options;
  const findRowTypes = createRowTypeFinder(
    topic,
    () => createEncoderContext(target, target.registry),
    () => target.findPayloads(topic),
  );
  // "Publish Without Encoding" sends the original bytes.
  const schemaTarget = {
    topic,
    registry: target.registry,
    mapsSchemaIds: encoders !== noEncoders && mapsSchemaIds,
    loadStated: createStatedLoader(target, encoders),
  };
  const reading = { fileName: file.name, format, overrides, encoders, schemaTarget, findRowTypes, l10n };
  const decoding = { encoding, separator, padsRows, zone: l10n.getLocalZone() };
  const content = new MessageFile(file, { ...reading, ...decoding });
  let choice: FileChoice | undefined;
  try {
    choice = await confirmAndSend(target, file.name, content, settings, approval);
  } catch (error) {
    if (!(error instanceof LineError)) throw error;
    const readings = error instanceof TextEncodingError ? error.listReadings(l10n.language) : [];
    if (readings.length > 0) {
      const changes = await pickEncoding(host, undefined, readings);
      return changes && { ...settings, options: { ...options, ...changes } };
    }
    return await changeSettings(target, settings, await showLineError(target, file, error));
  }
  return await changeSettings(target, settings, choice, content.format);
}

/**
 * Returns the user's last choice, or undefined after a cancellation.
 * @throws {LineError} before any message is sent
 */
async function confirmAndSend(
  target: FileDialogTarget,
  name: string,
  file: MessageFile,
  settings: FileSettings,
  approval?: FileApproval,
): Promise<FileChoice | undefined> {
  const { host, topic } = target;
  const { l10n } = host;
  const input = { keepsPartition: settings.options.partition !== undefined, ...settings, name };
  let summary = await checkFile(target, { ...input, source: () => file.readStart() });
  if (summary === undefined) return undefined;
  if (summary.messageCount === 0) {
    const label = await host.notify('info', l10n.t('{0} has no messages.', name), l10n.t('Options…'));
    return label === undefined ? undefined : 'options';
  }
  let risks = listRisks(file, summary, settings);
  let choice: FileChoice | undefined = approval?.choice;
  const approvedRisks = approval?.risks ?? [];
  if (choice === undefined || risks.some((risk) => !approvedRisks.includes(risk)))
    choice = await confirmFile(target, file, summary, settings);
  if (!isConfirmation(choice)) return choice;
  const shapeChoice = await confirmShape(target, target, topic, summary.sample);
  if (shapeChoice === undefined) return undefined;
  const { fix } = shapeChoice;
  const source = () => (fix === undefined ? file.read() : readFixed(file, fix));
  if (!file.isComplete || fix !== undefined) {
    const confirmedRisks = [...approvedRisks, ...risks];
    summary = await checkFile(target, { ...input, source });
    if (summary === undefined) return undefined;
    risks = listRisks(file, summary, settings);
    if (risks.some((risk) => !confirmedRisks.includes(risk)))
      choice = await confirmFile(target, file, summary, settings);
    if (!isConfirmation(choice)) return choice;
  }
  await target.onApproved?.({
    clusterId: target.service.profile.id,
    choice,
    options: toStoredOptions(settings.options),
    isUnencoded: settings.encoders === noEncoders,
    risks,
  });
  const keepsPartition = input.keepsPartition || choice === 'keepPartitions';
  await sendFile(target, { ...input, source, keepsPartition }, summary.messageCount);
  return choice;
}

function isConfirmation(choice: FileChoice | undefined): choice is FileApproval['choice'] {
  return choice === 'publish' || choice === 'keepPartitions';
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
  { host, isDecoded }: FileDialogTarget,
  settings: FileSettings,
  choice: FileChoice | undefined,
  format?: InputFormat,
): Promise<FileSettings | undefined> {
  const { options, limits } = settings;
  if (choice === 'unencoded') return { ...settings, encoders: noEncoders };
  if (choice === 'keepAfterError') return { ...settings, keepsPartition: true };
  if (choice === 'currentTime') return { ...settings, options: { ...options, usesCurrentTime: true } };
  if (choice !== 'options') return undefined;
  const edited = await editFileOptions({
    host,
    options,
    format,
    isDecoded,
    partitionCount: limits.partitionCount,
  });
  return { ...settings, options: edited ?? options };
}

async function showLineError(
  { host, openLine }: FileDialogTarget,
  { path, name }: OpenedFile,
  error: LineError,
): Promise<FileChoice | undefined> {
  const { l10n } = host;
  const [open, options, unencoded] = [l10n.t('Open File'), l10n.t('Options…'), getUnencodedLabel(l10n)];
  const text = describeUnsentLine(name, error, l10n);
  const canOpen = openLine !== undefined && path !== undefined;
  const actions = canOpen ? [open, options] : [options];
  const keep = l10n.t('Publish, Keep Partitions');
  if (error instanceof EncodingError && !['schemaRule', 'notApplied', 'notCompared'].includes(error.code))
    actions.push(unencoded);
  if (error.code === 'unknownPartition') actions.push(keep);
  const choice = await host.notify('error', text, ...actions);
  if (canOpen && choice === open) await openLine(path, error.line - 1);
  if (choice === options) return 'options';
  if (choice === keep) return 'keepAfterError';
  return choice === unencoded ? 'unencoded' : undefined;
}
