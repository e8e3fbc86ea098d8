/** The result of executing a plan, and its text for the user. */

import { addTo } from '../base/collections/multimap.ts';
import type { TopicPartition } from '../base/kafka/topicPartition.ts';
import { englishLocalizer, type LocalizableText, type Localizer } from '../base/localizer.ts';
import { formatLimitedList } from '../base/text/formatLimitedList.ts';
import { formatPartition } from '../cluster/diagnosis/clusterState.ts';
import { errorCodes } from '../formats/protocol/errors.ts';
import type { PartitionResults } from './adminService.ts';
import { appendErrorName, brokerError, KafkaError, localError } from './errors.ts';

/** Only `done` has a summary, so a caller must check the status before it can report a success. */
export type ActionResult =
  | { readonly status: 'done'; readonly summary: LocalizableText }
  /** The cluster no longer matches the plan. No writing request was sent. */
  | { readonly status: 'outdated'; readonly reason: LocalizableText }
  | {
      readonly status: 'incomplete';
      readonly completed: readonly string[];
      readonly failures: readonly [ActionFailure, ...ActionFailure[]];
    };

interface ActionFailure {
  /** The name of the topic or partition. */
  readonly name: string;
  readonly error: KafkaError;
}

/** The failure of a partition without a leader. Eddy detects it, so its text can be translated. */
export class LeaderlessError extends KafkaError {
  readonly text: LocalizableText;

  constructor(
    text: LocalizableText = (l10n) =>
      l10n.t('No leader is available. Try again when the brokers are running.'),
  ) {
    super(brokerError(errorCodes.LEADER_NOT_AVAILABLE, text(englishLocalizer)));
    this.text = text;
  }
}

export function toActionResult(
  completed: readonly string[],
  [failure, ...others]: readonly ActionFailure[],
  summary: LocalizableText,
): ActionResult {
  if (failure === undefined) return { status: 'done', summary };
  return { status: 'incomplete', completed, failures: [failure, ...others] };
}

export function fromPartitionResults(
  { items, failures }: PartitionResults<TopicPartition>,
  summary: LocalizableText,
): ActionResult {
  const named = failures.map((failure) => ({ name: formatPartition(failure), error: failure.error }));
  return toActionResult(items.map(formatPartition), named, summary);
}

/**
 * Ends a command or a larger task if its action did not complete.
 * @throws {KafkaError} the first failure if nothing was changed, or `NOT_COMPLETED` with the whole result
 */
export function requireDone(result: ActionResult): void {
  if (result.status === 'done') return;
  if (result.status === 'incomplete' && result.completed.length === 0) throw result.failures[0].error;
  const [, message] = describeActionResult(result, englishLocalizer);
  throw localError('NOT_COMPLETED', message);
}

/** Returns the arguments of `notify`. A complete success needs only a status line. */
export function describeActionResult(
  result: ActionResult,
  l10n: Localizer,
): readonly [severity: 'status' | 'warning', text: string] {
  if (result.status === 'done') return ['status', result.summary(l10n)];
  if (result.status === 'outdated')
    return ['warning', l10n.t('Nothing was changed. {0}', result.reason(l10n))];
  const namesByReason = new Map<string, string[]>();
  for (const { name, error } of result.failures) {
    const message = error instanceof LeaderlessError ? error.text(l10n) : error.message;
    const reason = appendErrorName(message, error.name);
    addTo(namesByReason, reason, name);
  }
  const sentences = [...namesByReason].map(([reason, names]) =>
    l10n.t('Not completed for {0}: {1}', formatNameList(names, l10n), reason),
  );
  if (result.completed.length > 0)
    sentences.unshift(l10n.t('Completed only for {0}.', formatNameList(result.completed, l10n)));
  return ['warning', sentences.join(' ')];
}

export function formatNameList(
  names: readonly string[],
  l10n: Localizer,
  isListedLast: (name: string) => boolean = () => false,
): string {
  const { compare } = new Intl.Collator('en', { numeric: true });
  const sorted = names.toSorted((a, b) => Number(isListedLast(a)) - Number(isListedLast(b)) || compare(a, b));
  return formatLimitedList(sorted, l10n);
}
