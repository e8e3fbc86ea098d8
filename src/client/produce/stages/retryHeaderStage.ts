/**
 * Handles the retry count and the error headers of dead letters. If the count stays, a consumer can give up
 * after its first failure. If the original position stays, a new failure is credited to the first message.
 * Before it removes these headers, it rejects a dead letter that has no content.
 */

import { formatLimitedList } from '../../../base/text/formatLimitedList.ts';
import { findOriginalTopic, isRetryHeader } from '../../../formats/messages/deadLetters/deadLetter.ts';
import { findEmptyDeadLetterError } from '../../../formats/messages/deadLetters/findEmptyDeadLetterError.ts';
import {
  hasDeadLetterHeaders,
  listFailureHeaders,
} from '../../../formats/messages/deadLetters/readFailure.ts';
import type { LineMessage } from '../input/messageReader.ts';
import type { PublishStage, StageContext } from './publishStage.ts';

const maxListedNames = 50;

export function createRetryHeaderStage({
  topic,
  retryHeaders,
  addedHeaders = [],
  isClone,
  l10n,
  onWarning,
}: Pick<
  StageContext,
  'topic' | 'retryHeaders' | 'addedHeaders' | 'isClone' | 'l10n' | 'onWarning'
>): PublishStage {
  const addedNames = new Set(addedHeaders.map(({ key }) => key));
  const isAffected = ({ headers }: LineMessage): boolean => {
    if (retryHeaders === 'removeWithFailure') return headers !== undefined;
    if (!headers?.some(isRetryHeader)) return false;
    // A copy of a retry topic or a dead-letter topic needs its counts.
    return retryHeaders === 'remove' || findOriginalTopic({ topic: '', headers }) === topic;
  };
  return async (batch) => {
    for (const message of isClone ? [] : batch) {
      const error = findEmptyDeadLetterError(message, message.line);
      if (error !== undefined) throw error;
    }
    const line = batch.find(isAffected)?.line;
    if (line === undefined) return batch;
    if (retryHeaders === undefined) {
      const text = l10n.t(
        'The dead letter keeps its retry_topic-* headers, so its consumer may not retry it.',
      );
      onWarning({ kind: 'note', line, text });
      return batch;
    }
    if (retryHeaders === 'removeIfSentBack') {
      const text = l10n.t(
        'The retry and error headers of dead letters are removed, so that their retries start again.',
      );
      onWarning({ kind: 'note', line, text });
    }
    const keepsFailure = retryHeaders === 'remove';
    const reset = batch.map((message) =>
      isAffected(message) ? withoutRetryHeaders(message, keepsFailure, addedNames) : message,
    );
    // An application can count its attempts in a header of its own, which only the user can recognize.
    const remaining =
      retryHeaders === 'removeWithFailure' ? reset.flatMap(({ headers = [] }) => headers) : [];
    const names = [...new Set(remaining.map(({ key }) => key))].filter((key) => !addedNames.has(key)).sort();
    if (names.length === 0) return reset;
    const list = formatLimitedList(names, l10n, { maxItems: maxListedNames });
    const text = l10n.t(
      'These headers remain: {0}. If one counts the attempts, remove it from the input.',
      list,
    );
    onWarning({ kind: 'note', line, text });
    return reset;
  };
}

function withoutRetryHeaders(
  message: LineMessage,
  keepsFailure: boolean,
  addedNames: ReadonlySet<string>,
): LineMessage {
  const { headers = [] } = message;
  const own = headers.filter(({ key }) => !addedNames.has(key));
  const failure = keepsFailure || !hasDeadLetterHeaders(own) ? [] : listFailureHeaders(own);
  const removed = new Set([...own.filter(isRetryHeader), ...failure]);
  return { ...message, headers: headers.filter((header) => !removed.has(header)) };
}
