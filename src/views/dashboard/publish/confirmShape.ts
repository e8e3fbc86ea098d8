/** Warns before publishing messages that differ from the recent messages of their topic. */

import type { Localizer } from '../../../base/localizer.ts';
import { prefixClusterName } from '../../../client/clusterName.ts';
import { loadEncoder } from '../../../client/schemas/encoder.ts';
import type { MessageToSend } from '../../../formats/messages/message.ts';
import type { ShapeWarning } from '../../../formats/messages/shape/compareShape.ts';
import {
  compareFirstMessages,
  fixMessages,
  loadMessageFixer,
  type MessageFixer,
} from '../../../services/run/fixMessages.ts';
import { createEncoderContext, type PublishScope } from './publishScope.ts';
import { readTopicShape, type ShapeSource } from './readTopicShape.ts';

interface ShapeChoice {
  /** The messages to publish, with or without fixes. */
  readonly messages: readonly MessageToSend[];
  /** Set if the user has chosen the fixes. It is for the further messages of a file. */
  readonly fix?: MessageFixer;
}

/** Returns undefined if the user cancels. */
export async function confirmShape(
  scope: PublishScope,
  source: ShapeSource,
  topic: string,
  messages: readonly MessageToSend[],
): Promise<ShapeChoice | undefined> {
  const { host } = scope;
  const { l10n } = host;
  const title = l10n.t('Comparing with the recent messages in {0}…', topic);
  const { warnings, fixed, isCancelled } = await host.withProgress(title, async (signal) => {
    const shape = await readTopicShape(scope, source, topic);
    const found = shape === undefined ? [] : compareFirstMessages(messages, shape);
    if (shape === undefined || found.length === 0) return { warnings: found, isCancelled: signal.aborted };
    const fix = await loadMessageFixer(shape, async (request) =>
      loadEncoder(request, await createEncoderContext(scope, source.registry)),
    );
    const result = await fixMessages(messages, fix, signal);
    return { warnings: found, fixed: result && { messages: result, fix }, isCancelled: signal.aborted };
  });
  if (isCancelled) return undefined;
  if (warnings.length === 0) return { messages };
  const choices = new Map<string, ShapeChoice>();
  if (fixed !== undefined) choices.set(l10n.t('Fix and Publish'), fixed);
  choices.set(l10n.t('Publish Anyway'), { messages });
  const heading =
    messages.length === 1
      ? l10n.t('The message differs from the recent messages in {0}.', topic)
      : l10n.t('The messages differ from the recent messages in {0}.', topic);
  const detail = warnings.map((warning) => describeWarning(warning, fixed !== undefined, l10n)).join('\n\n');
  const label = await host.confirm({
    severity: 'warning',
    message: prefixClusterName(heading, source.service.profile),
    detail,
    actions: [...choices.keys()],
  });
  return label === undefined ? undefined : choices.get(label);
}

function describeWarning(
  { template, values, fix }: ShapeWarning,
  showsFix: boolean,
  l10n: Localizer,
): string {
  const text = l10n.t(template, ...values);
  return fix && showsFix ? `${text}\n→ ${l10n.t(fix.template, ...fix.values)}` : text;
}
