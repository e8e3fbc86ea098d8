/**
 * Warns if a topic uses a frame that Eddy cannot write. The sample includes Eddy's own messages, because one
 * with such a frame is a copy of an application's message.
 */
import {
  checkFrameStyles,
  type FrameStyles,
  findFrameStyles,
  hasIdPrefix,
} from '../../formats/messages/shape/frameStyle.ts';
import type { ClusterService } from '../clusterService.ts';
import { sampleTopic } from '../formats/loadTopicShape.ts';
import type { PublishStage, StageContext } from './publishStage.ts';

const maxCheckedMessages = 100;
const timeoutMs = 3_000;

/** The stage reads the topic only if a message has a schema ID. */
export function createFrameStage({ service, topic, l10n, onWarning }: StageContext): PublishStage {
  let styles: FrameStyles | undefined;
  let remaining = maxCheckedMessages;
  return async (batch) => {
    const checked = batch.slice(0, remaining);
    remaining -= checked.length;
    for (const message of checked.filter(hasIdPrefix)) {
      styles ??= await loadFrameStyles(service, topic);
      for (const { template, values } of checkFrameStyles(message, styles))
        onWarning({ kind: 'shape', line: message.line, text: l10n.t(template, ...values) });
    }
    return batch;
  };
}

/** The result is only advice, so it is empty after a failure or a timeout. */
function loadFrameStyles(service: ClusterService, topic: string): Promise<FrameStyles> {
  return new Promise((resolve) => {
    const timer = setTimeout(resolve, timeoutMs, {});
    void sampleTopic(service, topic, { readTimeoutMs: timeoutMs / 2 })
      .then(findFrameStyles)
      .then(resolve, () => resolve({}))
      .finally(() => clearTimeout(timer));
  });
}
