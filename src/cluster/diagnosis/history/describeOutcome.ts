/** Turns an outcome into the words that follow the group's name. */
import type { Localizer } from '../../../base/localizer.ts';
import type { Outcome } from './judgeOutcome.ts';

/** @param isSingleMessage false if the outcome is the most serious one of several messages */
export function describeOutcome(outcome: Outcome, l10n: Localizer, isSingleMessage = true): string {
  const text = isSingleMessage ? describeSingle(outcome, l10n) : describeSeveral(outcome, l10n);
  const reason = outcome.copy?.reason;
  return reason !== undefined && includesReason(outcome) ? l10n.t('{0}: {1}', text, reason) : text;
}

/** Returns the reason of a failure that `describeOutcome` omits, because something else has followed it. */
export function describeEarlierFailure(outcome: Outcome, l10n: Localizer): string | undefined {
  const reason = outcome.copy?.reason;
  if (reason === undefined || includesReason(outcome)) return undefined;
  return l10n.t('Earlier failure: {0}', reason);
}

function includesReason({ state }: Outcome): boolean {
  return state === 'forwarded' || state === 'retrying';
}

function describeSingle({ state, retryCount = 1 }: Outcome, l10n: Localizer): string {
  switch (state) {
    case 'forwarded':
      return l10n.t('failed');
    case 'stuck':
      return l10n.t('may be stuck');
    case 'interrupted':
      return l10n.t('stopped before it committed');
    case 'retried':
      return l10n.t('committed, but may have dropped a message');
    case 'passedOver':
      return l10n.t('committed it only with a later message');
    case 'retrying':
      return l10n.t('scheduled a retry');
    case 'repeated':
      return l10n.t('received a message more than once');
    case 'stuckEarlier':
      return l10n.t('may be stuck on an earlier message');
    case 'skipped':
      return l10n.t('skipped it');
    case 'missed':
      return l10n.t('did not receive it');
    case 'waiting':
      return l10n.t('has not committed it yet');
    case 'stopped':
      return l10n.t('has no running consumers');
    case 'recovered':
      if (retryCount === 1) return l10n.t('committed it after one retry');
      return l10n.t('committed it after {0} retries', retryCount);
    case 'committed':
      return l10n.t('committed it');
  }
}

function describeSeveral(outcome: Outcome, l10n: Localizer): string {
  const { state } = outcome;
  if (state === 'passedOver') return l10n.t('committed a message only with a later one');
  if (state === 'skipped') return l10n.t('skipped a message');
  if (state === 'missed') return l10n.t('did not receive all of them');
  if (state === 'waiting') return l10n.t('has not committed all of them yet');
  if (state === 'recovered') return l10n.t('committed them after retries');
  if (state === 'committed') return l10n.t('committed them');
  return describeSingle(outcome, l10n);
}
