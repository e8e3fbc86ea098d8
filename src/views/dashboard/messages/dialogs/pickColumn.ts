/**
 * Prompts for a new column in the Messages view. The user selects a field of the messages or enters an
 * expression.
 */

import type { Localizer } from '../../../../base/localizer.ts';
import { compileSelector } from '../../../../formats/messages/filter/expression.ts';
import type { HostDialogs, PickItem } from '../../host/dashboardHost.ts';

/** Returns undefined if the user cancels. */
export function pickColumn(host: HostDialogs, paths: readonly string[]): Promise<string | undefined> {
  const { l10n } = host;
  const items = paths.map((path) => ({ label: path, value: path }));
  return host.pick(items, {
    title: l10n.t('Add Column'),
    placeholder: l10n.t('Select a field, or enter an expression such as {0}', 'value.orderId'),
    itemsForText: (text) => listTypedItems(text, paths, l10n).map((item) => ({ ...item, isFallback: true })),
  });
}

function listTypedItems(
  text: string,
  paths: readonly string[],
  l10n: Localizer,
): readonly PickItem<string>[] {
  if (paths.includes(text)) return [];
  const compiled = compileSelector(text);
  if ('read' in compiled)
    return [{ label: text, description: l10n.t('as entered'), value: text, alwaysShow: true }];
  const { detail, suggestion } = compiled.error;
  // A part of a listed path only narrows the list.
  if (suggestion === undefined || paths.some((path) => path.toLowerCase().includes(text.toLowerCase())))
    return [{ label: text, icon: 'info', description: detail, value: undefined, alwaysShow: true }];
  return [{ label: suggestion, value: suggestion, alwaysShow: true }];
}
