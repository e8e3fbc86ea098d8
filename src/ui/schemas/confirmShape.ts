/** Warns before publishing messages that differ from the recent messages of their topic. */
import * as vscode from 'vscode';
import type { MessageToSend } from '../../messages/message.ts';
import type { ShapeWarning } from '../../messages/shape/compareShape.ts';
import { compareFirstMessages, fixMessages } from '../../run/fixMessages.ts';
import { withDelayedProgress } from '../common/progress.ts';
import { loadWorkspaceEncoder } from './encoders.ts';
import { readTopicShape, type ShapeSource } from './readTopicShape.ts';

/** Returns the messages to publish, with or without fixes. Returns undefined if the user cancels. */
export async function confirmShape(
  source: ShapeSource,
  topic: string,
  messages: readonly MessageToSend[],
): Promise<readonly MessageToSend[] | undefined> {
  const title = vscode.l10n.t('Comparing with the recent messages in {0}…', topic);
  const { warnings, fixed, isCancelled } = await withDelayedProgress(title, async (signal) => {
    const shape = await readTopicShape(source, topic);
    const found = shape === undefined ? [] : compareFirstMessages(messages, shape);
    const result =
      shape && found.length > 0
        ? await fixMessages(
            messages,
            shape,
            (request) => loadWorkspaceEncoder(request, source.registry),
            signal,
          )
        : undefined;
    return { warnings: found, fixed: result, isCancelled: signal.aborted };
  });
  if (isCancelled) return undefined;
  if (warnings.length === 0) return messages;
  const choices = new Map<string, readonly MessageToSend[]>();
  if (fixed !== undefined) choices.set(vscode.l10n.t('Fix and Publish'), fixed);
  choices.set(vscode.l10n.t('Publish Anyway'), messages);
  const heading =
    messages.length === 1
      ? vscode.l10n.t('The message differs from the recent messages in {0}.', topic)
      : vscode.l10n.t('The messages differ from the recent messages in {0}.', topic);
  const detail = warnings.map((warning) => describeWarning(warning, fixed !== undefined)).join('\n\n');
  const label = await vscode.window.showWarningMessage(heading, { modal: true, detail }, ...choices.keys());
  return label === undefined ? undefined : choices.get(label);
}

function describeWarning({ template, values, fix }: ShapeWarning, showsFix: boolean): string {
  const text = vscode.l10n.t(template, ...values);
  return fix && showsFix ? `${text}\n→ ${vscode.l10n.t(fix.template, ...fix.values)}` : text;
}
