/** Describes a cluster that lists no topics or no groups. */
import * as l10n from '@vscode/l10n';
import {
  explainIncompleteList,
  type ListCompleteness,
  type ListKind,
} from '../../src/base/kafka/completeness.ts';

/** @param whenComplete the text for a cluster that is known to have none */
export function describeEmptyList(
  kind: ListKind,
  completeness: ListCompleteness,
  whenComplete: { readonly message: string; readonly detail?: string },
): typeof whenComplete {
  const detail = explainIncompleteList(kind, completeness[kind], l10n);
  if (detail === undefined) return whenComplete;
  const message = kind === 'topics' ? l10n.t('No visible topics.') : l10n.t('No visible consumer groups.');
  return { message, detail };
}
