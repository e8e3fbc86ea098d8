/** The limit for lists of names in dialogs and notifications. */
import type { Localizer } from '../localizer.ts';

interface ListOptions {
  readonly separator?: ', ' | '\n';
  readonly maxItems?: number;
}

/**
 * Joins the first items, and adds the number of the others. Use it for each unbounded list in a modal dialog.
 * A native dialog does not scroll, so a long list moves the warning and the buttons off the screen.
 */
export function formatLimitedList(
  items: readonly (string | number)[],
  l10n: Localizer,
  { separator = ', ', maxItems = 10 }: ListOptions = {},
): string {
  const listed = items.slice(0, maxItems).join(separator);
  const omittedCount = items.length - maxItems;
  if (omittedCount <= 0) return listed;
  if (separator === '\n') return `${listed}\n${l10n.t('and {0} more', omittedCount)}`;
  return l10n.t('{0} and {1} more', listed, omittedCount);
}
