/** Renders the line that names the IDs that are new in each message, with a menu for keeping them. */
import * as l10n from '@vscode/l10n';
import { html, nothing, type TemplateResult } from 'lit-html';
import { checkbox } from '../controls/controls.ts';
import { menuItem, moreMenu } from '../controls/moreMenu.ts';
import { getSuggestion } from './adviceState.ts';
import { getCopyPlan, isRotated } from './copyPlan.ts';
import { keepIds, updateIds } from './keepIds.ts';
import { listFixedReferences, listRenewableIds, renewReferences, requestNewIds } from './nextIds.ts';
import { focusValue } from './publishActions.ts';
import type { SuggestedIds } from './suggestedIds.ts';

const menuId = 'renewed-ids';

export function renderRenewedIds(): TemplateResult {
  const { ids, isPending } = getCopyPlan();
  return html`<span class="renewed-ids" aria-busy=${isPending}>${renderMenu(ids)}${renderNewIdsLink()}</span>`;
}

function renderNewIdsLink(): TemplateResult | typeof nothing {
  if (listRenewableIds().length === 0) return nothing;
  const renew = (): void => {
    const menu = listFixedReferences().length > 0 ? document.getElementById(menuId) : null;
    requestNewIds();
    // A consumer may also detect duplicates by a reference, which only the menu renews.
    menu?.focus();
    menu?.click();
    if (menu === null) focusValue();
  };
  return html`<button type="button" class="link" title=${l10n.t('Replaces the IDs, for a consumer that skips duplicates')} @click=${renew}>${l10n.t('New IDs')}</button>`;
}

function renderMenu(ids: SuggestedIds): TemplateResult | typeof nothing {
  const references = listFixedReferences();
  if (ids.length === 0 && references.length === 0) return nothing;
  const text = describeIds(ids, references);
  const choices = groupKeyWithField(ids).map((group) =>
    checkbox({
      label: l10n.t('Keep {0}', joinNames(group)),
      checked: group.every(({ isKept }) => isKept),
      onChange: (isKept) => keepIds(group, isKept),
    }),
  );
  return moreMenu({
    id: menuId,
    label: text,
    text,
    content: html`${choices}${renderNewValuesChoice(ids)}${renderRenewAction(references)}`,
  });
}

function renderRenewAction(references: SuggestedIds): TemplateResult | typeof nothing {
  if (references.length === 0) return nothing;
  return menuItem({
    label: l10n.t('New values for {0}', joinNames(references)),
    onPress: () => renewReferences(references),
  });
}

function describeIds(ids: SuggestedIds, references: SuggestedIds): string {
  const varied = ids.filter(({ isKept }) => !isKept);
  if (varied.length === 0) return l10n.t('Same each time: {0}', joinNames([...references, ...ids]));
  const rotated = varied.filter(isRotated);
  const renewed = varied.filter((placed) => !rotated.includes(placed));
  const parts: string[] = [];
  if (renewed.length > 0) parts.push(l10n.t('New each time: {0}', joinNames(renewed)));
  if (rotated.length > 0) parts.push(l10n.t('From recent messages: {0}', joinNames(rotated)));
  return parts.join(' · ');
}

function renderNewValuesChoice(ids: SuggestedIds): TemplateResult | typeof nothing {
  const references = ids.filter((placed) => !placed.isForeign && (placed.isNew || isRotated(placed)));
  if (references.length === 0) return nothing;
  return checkbox({
    label: l10n.t('New values for {0}', joinNames(references)),
    checked: references.some(({ isNew, isKept }) => isNew && !isKept),
    onChange: (isNew) => updateIds(references, { isNew, isKept: false, isResent: false }),
  });
}

/** The key and the field that it repeats are one choice, so that they stay equal. */
function groupKeyWithField(ids: SuggestedIds): readonly SuggestedIds[] {
  const key = ids.find(({ field }) => field === 'key');
  const repeats = ids.filter((placed) => placed !== key && placed.id === key?.id);
  const keyField = repeats.find(({ name }) => name === getSuggestion()?.keyField?.path) ?? repeats[0];
  if (key === undefined || keyField === undefined) return ids.map((placed) => [placed]);
  const others = ids.filter((placed) => placed !== key && placed !== keyField);
  return [[key, keyField], ...others.map((placed) => [placed])];
}

function joinNames(ids: SuggestedIds): string {
  return [...new Set(ids.map(({ name }) => name))].join(', ');
}
