/** Handles the retry count of dead letters. If it stays, a consumer can give up after its first failure. */
import { findOriginalTopic, isRetryHeader } from '../../../formats/messages/deadLetters/deadLetter.ts';
import type { LineMessage } from '../input/messageReader.ts';
import type { PublishStage, StageContext } from './publishStage.ts';

export function createRetryHeaderStage({
  topic,
  retryHeaders,
  l10n,
  onWarning,
}: Pick<StageContext, 'topic' | 'retryHeaders' | 'l10n' | 'onWarning'>): PublishStage {
  const isAffected = ({ headers }: LineMessage): boolean => {
    if (!headers?.some(isRetryHeader)) return false;
    // A copy of a retry topic or a dead-letter topic needs its counts.
    return retryHeaders === 'remove' || findOriginalTopic({ topic: '', headers }) === topic;
  };
  return async (batch) => {
    const line = batch.find(isAffected)?.line;
    if (line === undefined) return batch;
    if (retryHeaders === undefined) {
      const text = l10n.t(
        'The dead letter keeps its retry_topic-* headers, so its consumer may not retry it.',
      );
      onWarning({ kind: 'retryHeaders', line, text });
      return batch;
    }
    if (retryHeaders === 'removeIfSentBack') {
      const text = l10n.t(
        'The retry_topic-* headers of dead letters are removed, so that their retries start again.',
      );
      onWarning({ kind: 'note', line, text });
    }
    return batch.map((message) => (isAffected(message) ? withoutRetryHeaders(message) : message));
  };
}

function withoutRetryHeaders(message: LineMessage): LineMessage {
  return { ...message, headers: message.headers?.filter((header) => !isRetryHeader(header)) };
}
