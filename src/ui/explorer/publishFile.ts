/**
 * "Publish Messages from a File…": choose a file, see what is in it, send it. Nothing is sent from a file
 * that cannot be read whole.
 */

import { basename } from 'node:path';
import * as vscode from 'vscode';
import { type DecodedText, decodeText, encodingNames } from '../../base/decodeText.ts';
import type { FormattingLocalizer } from '../../base/formattingLocalizer.ts';
import type { ClusterService } from '../../client/clusterService.ts';
import { firstRows, type Outcome, readMessages, sendMessages } from '../../client/produce/fileMessages.ts';
import type { Refusal } from '../../messages/jsonLine.ts';
import type { MessageToSend } from '../../messages/message.ts';
import { runCommand } from '../commands/runCommand.ts';
import { createCountReporter, withProgress } from '../common/progress.ts';

/** MB: a text of 512 is more than the editor can hold. */
const largest = 256;

interface Target {
  readonly service: ClusterService;
  readonly topic: string;
  readonly l10n: FormattingLocalizer;
}

export async function publishFile(target: Target): Promise<void> {
  const { topic, l10n } = target;
  const [uri] =
    (await vscode.window.showOpenDialog({
      title: l10n.t('Publish Messages from a File to {0}', topic),
      openLabel: l10n.t('Read the File'),
      filters: { 'JSON Lines, JSON, CSV': ['jsonl', 'ndjson', 'json', 'csv', 'tsv', 'txt'], '*': ['*'] },
    })) ?? [];
  if (uri === undefined) return;
  const name = basename(uri.path);
  if ((await vscode.workspace.fs.stat(uri)).size > largest * 1024 * 1024) {
    return say(l10n.t('{0} is larger than {1} MB. Split it first.', name, largest));
  }
  const decoded = decodeText(await vscode.workspace.fs.readFile(uri));
  if (decoded === undefined) return say(l10n.t('{0} is not a text file.', name));
  const read = await withProgress(l10n.t('Reading {0}', name), (signal) =>
    readMessages(decoded.text, signal),
  );
  if (read === undefined) return;
  if ('refusal' in read) return await sayWhere(uri, name, read, l10n);
  const { messages } = read;
  if (messages.length === 0) return say(l10n.t('{0} has no messages.', name));
  const keepsPartitions = await confirm(target, name, decoded, messages);
  if (keepsPartitions === undefined) return;
  sayOutcome(await send(target, messages, keepsPartitions), messages.length, target);
}

async function sayWhere(
  uri: vscode.Uri,
  name: string,
  { line, refusal }: { readonly line: number; readonly refusal: Refusal },
  l10n: FormattingLocalizer,
): Promise<void> {
  const why = l10n.t(refusal.template, ...refusal.values);
  const open = l10n.t('Open the File');
  const text = l10n.t('{0}, line {1}: {2} Nothing was sent.', name, line, sentence(why));
  if ((await vscode.window.showErrorMessage(text, open)) !== open) return;
  const start = new vscode.Position(line - 1, 0);
  await vscode.window.showTextDocument(uri, { selection: new vscode.Range(start, start) });
}

function sentence(text: string): string {
  return /[.!?。]$/.test(text) ? text : `${text}.`;
}

/** Whether messages go to the partitions that the file names; undefined = nowhere. */
async function confirm(
  { service, topic, l10n }: Target,
  name: string,
  { encoding, isGuessed }: DecodedText,
  messages: readonly MessageToSend[],
): Promise<boolean | undefined> {
  const partitions =
    (await service.metadata()).topics.find((one) => one.name === topic)?.partitions.length ?? 0;
  const canKeep = messages.every(({ partition }) => partition !== undefined && partition < partitions);
  const publish = l10n.t('Publish');
  const keep = l10n.t('Publish, Keep Partitions');
  const guess = l10n.t(
    '{0} was read as {1}. If letters are wrong, save it as UTF-8 first.',
    name,
    encodingNames[encoding],
  );
  const question =
    messages.length === 1
      ? l10n.t('Publish 1 message to {0} on {1}?', topic, service.profile.name)
      : l10n.t(
          'Publish {0} messages to {1} on {2}?',
          l10n.count(messages.length),
          topic,
          service.profile.name,
        );
  const detail = [firstRows(messages, l10n), ...(isGuessed ? [guess] : [])].join('\n\n');
  const actions = canKeep && partitions > 1 ? [publish, keep] : [publish];
  const answer = await vscode.window.showInformationMessage(question, { modal: true, detail }, ...actions);
  return answer === undefined ? undefined : answer === keep;
}

async function send(
  { service, topic, l10n }: Target,
  messages: readonly MessageToSend[],
  keepsPartitions: boolean,
): Promise<Outcome> {
  return await withProgress(l10n.t('Publishing to {0}', topic), (signal, progress) => {
    const onProgress = createCountReporter(progress, messages.length, l10n);
    return sendMessages({ service, topic, messages, keepsPartitions, signal, onProgress });
  });
}

function sayOutcome({ sent, failure }: Outcome, all: number, { topic, l10n }: Target): void {
  const [done, total] = [l10n.count(sent), l10n.count(all)];
  if (failure !== undefined) {
    const text = l10n.t(
      'Sent {0} of {1} messages to {2}, then it failed: {3}',
      done,
      total,
      topic,
      sentence(failure.message),
    );
    // The acknowledged messages of a failed batch are not contiguous, so report the range of the batch.
    const [first, last] = [sent - failure.acknowledged + 1, sent + failure.unsure];
    const unsure =
      failure.acknowledged === 0
        ? l10n.t('Of the next {0}, some may have arrived.', l10n.count(failure.unsure))
        : l10n.t(
            'Of the messages {0} to {1}, only some were acknowledged.',
            l10n.count(first),
            l10n.count(last),
          );
    void vscode.window.showErrorMessage(`${text} ${unsure}`);
  } else if (sent < all) {
    say(l10n.t('Cancelled. Sent {0} of {1} messages to {2}.', done, total, topic));
  } else {
    void offerToLook(l10n.t('Messages sent to {0}: {1}', topic, done), topic, l10n);
  }
}

async function offerToLook(text: string, topic: string, l10n: FormattingLocalizer): Promise<void> {
  const look = l10n.t('View Messages');
  if ((await vscode.window.showInformationMessage(text, look)) === look) {
    await runCommand('eddy.topic.messages', { topic });
  }
}

function say(text: string): void {
  void vscode.window.showInformationMessage(text);
}
