/** The completeness of a cluster's lists, and the texts that depend on it. */
import type { Localizer } from '../localizer.ts';

/**
 * Only a `complete` list proves that something is absent.
 * - `filtered`: the user has limited permissions. Brokers do not report whether they omitted anything.
 * - `unavailable`: a part of the list could not be read, or the user's permissions are unknown.
 */
export type Completeness = 'complete' | 'filtered' | 'unavailable';

export type ListKind = 'topics' | 'groups';
export type ListCompleteness = Readonly<Record<ListKind, Completeness>>;

/** Returns the reason why a list may lack entries, or undefined if it is complete. */
export function explainIncompleteList(
  kind: ListKind,
  completeness: Completeness,
  l10n: Localizer,
): string | undefined {
  switch (completeness) {
    case 'complete':
      return undefined;
    case 'filtered':
      return kind === 'topics'
        ? l10n.t('The cluster hides topics for which you have no Describe permission.')
        : l10n.t('The cluster hides groups for which you have no Describe permission.');
    case 'unavailable':
      return kind === 'topics'
        ? l10n.t('Eddy cannot confirm that the list of topics is complete.')
        : l10n.t('Eddy cannot confirm that the list of groups is complete.');
  }
}

/** Returns the text for a topic that none of the listed groups reads. */
export function describeNoReaders(completeness: Completeness, l10n: Localizer): string {
  switch (completeness) {
    case 'complete':
      return l10n.t('No consumer group reads this topic.');
    case 'filtered':
      return l10n.t('No visible group reads this topic. Your permissions may hide other groups.');
    case 'unavailable':
      return l10n.t('No known group reads this topic.');
  }
}
