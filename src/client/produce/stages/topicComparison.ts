/** Compares the messages to publish with the shape, the subjects and the schema frames of their topic. */

import { escapeUnprintable } from '../../../base/text/textWidth.ts';
import type { MessageToSend } from '../../../formats/messages/message.ts';
import {
  checkFrameStyles,
  type FrameStyles,
  findFrameStyles,
  hasIdPrefix,
} from '../../../formats/messages/shape/frameStyle.ts';
import type { LineMessage } from '../input/messageReader.ts';
import { TopicEvidence } from '../topicEvidence.ts';
import type { PublishWarning } from './publishStage.ts';
import { type ComparedTopic, createShapeWarner, type ShapeWarner } from './shapeWarner.ts';
import { createTombstoneKeyCheck, isTextTombstone, type TombstoneKeyCheck } from './tombstoneKeyCheck.ts';

const maxWarnings = 10;

/** Inputs that share an instance share its samples, and each warning is reported once for all of them. */
export class TopicComparison {
  readonly #target: ComparedTopic;
  readonly #evidence: TopicEvidence;
  readonly #reported = new Set<string>();
  #shapeWarner: Promise<ShapeWarner> | undefined;
  #tombstoneCheck: Promise<TombstoneKeyCheck | undefined> | undefined;
  #frameStyles: Promise<FrameStyles> | undefined;

  constructor(target: ComparedTopic, evidence = new TopicEvidence(target.service)) {
    this.#evidence = evidence;
    this.#target = target;
  }

  async check(batch: readonly LineMessage[], onWarning: (warning: PublishWarning) => void): Promise<void> {
    this.#shapeWarner ??= createShapeWarner(this.#target, this.#evidence);
    const checkShape = await this.#shapeWarner;
    if (batch.some(isTextTombstone))
      this.#tombstoneCheck ??= createTombstoneKeyCheck(this.#target, this.#evidence);
    const checkTombstone = await this.#tombstoneCheck;
    if (batch.some(hasIdPrefix)) this.#frameStyles ??= loadFrameStyles(this.#target.topic, this.#evidence);
    const styles = (await this.#frameStyles) ?? {};
    for (const message of batch) {
      checkTombstone?.(message);
      for (const { text, remedies = [] } of [...checkShape(message), ...this.#checkFrames(message, styles)]) {
        if (this.#reported.has(text) || this.#reported.size >= maxWarnings) continue;
        this.#reported.add(text);
        onWarning({ kind: 'shape', line: message.line, text: escapeUnprintable(text), remedies });
      }
    }
  }

  /** Warns if the topic uses a frame that Eddy cannot write. */
  #checkFrames(message: MessageToSend, styles: FrameStyles): ReturnType<ShapeWarner> {
    if (!hasIdPrefix(message)) return [];
    const { l10n } = this.#target;
    return checkFrameStyles(message, styles).map(({ template, values }) => ({
      text: l10n.t(template, ...values),
      remedies: [],
    }));
  }
}

/**
 * The sample includes Eddy's own messages, because one with a foreign frame is a copy of an application's
 * message. The result is only advice, so it is empty after a failure or a timeout.
 */
async function loadFrameStyles(topic: string, evidence: TopicEvidence): Promise<FrameStyles> {
  return findFrameStyles(await (await evidence.read(topic)).readAll());
}
