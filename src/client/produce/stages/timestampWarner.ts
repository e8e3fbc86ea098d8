/** Warns about timestamps that are probably not in milliseconds, or that retention has already passed. */

import type { Localizer } from '../../../base/localizer.ts';
import { roundedAgeText } from '../../../base/time/duration.ts';
import type { MessageToSend } from '../../../formats/messages/message.ts';
import type { LineMessage } from '../input/messageReader.ts';

export interface TimestampWarnerOptions {
  /** Undefined if the topic's retention is unknown. */
  readonly retentionMs: number | undefined;
  readonly nowMs: number;
  readonly l10n: Localizer;
  onWarning(line: number, text: string): void;
}

type TimestampProblem = 'seconds' | 'date' | 'expired';

/** If the retention is unknown, older messages get a warning. Few topics retain less than an hour. */
const maxUncheckedAgeMs = 3_600_000;

/** A date without separators, with an optional time, such as 20261130 or 20261130140500. */
const compactDatePattern = /^(?:19|20)\d\d(?:0[1-9]|1[0-2])(?:0[1-9]|[12]\d|3[01])(?:\d{4}|\d{6})?$/;

/** Returns a function that checks each batch before it is sent. Each kind of problem is reported once. */
export function createTimestampWarner(
  options: TimestampWarnerOptions,
): (batch: readonly LineMessage[]) => void {
  const { retentionMs = maxUncheckedAgeMs, nowMs, onWarning } = options;
  const reported = new Set<TimestampProblem>();
  return (batch) => {
    for (const { timestamp = -1, line } of batch) {
      const problem = findProblem(timestamp, nowMs - retentionMs);
      if (problem === undefined || reported.has(problem)) continue;
      reported.add(problem);
      onWarning(line, describeProblem(problem, timestamp, options));
    }
  };
}

/** Returns copies that get the time of sending. */
export function withoutTimestamps<Message extends MessageToSend>(
  messages: readonly Message[],
): readonly Message[] {
  return messages.map((message) => ({ ...message, timestamp: undefined }));
}

function findProblem(timestamp: number, oldestRetainedMs: number): TimestampProblem | undefined {
  if (timestamp < 0) return undefined;
  // As seconds, this range is 2001 to 2286. As milliseconds, it ends in April 1970.
  if (timestamp >= 1e9 && timestamp < 1e10) return 'seconds';
  const hasUsualLength = timestamp >= 1e12 && timestamp < 1e13;
  if (!hasUsualLength && compactDatePattern.test(String(timestamp))) return 'date';
  return timestamp < oldestRetainedMs ? 'expired' : undefined;
}

function describeProblem(
  problem: TimestampProblem,
  timestamp: number,
  { retentionMs, l10n }: TimestampWarnerOptions,
): string {
  const date = new Date(timestamp);
  const dateText = date.toISOString().replace('.000', '');
  switch (problem) {
    case 'seconds':
      return l10n.t(
        'The timestamp {0} seems to be in seconds. Kafka reads it as milliseconds, a date in 1970, so retention may delete the message soon. Multiply it by 1000.',
        timestamp,
      );
    case 'date':
      return l10n.t(
        'The timestamp {0} seems to be a date. Kafka reads it as milliseconds, a date in {1}. Write it like 2026-11-02T10:00:00Z.',
        timestamp,
        date.getUTCFullYear(),
      );
    case 'expired':
      if (retentionMs === undefined)
        return l10n.t(
          "Eddy could not read the topic's retention. If the timestamp {0} is older than that, Kafka may delete such messages within minutes.",
          dateText,
        );
      return l10n.t(
        "The timestamp {0} is older than the topic's retention of {1}, so Kafka may delete such messages within minutes.",
        dateText,
        retentionMs < 60_000 ? l10n.t('{0} ms', retentionMs) : roundedAgeText(retentionMs, l10n),
      );
  }
}
