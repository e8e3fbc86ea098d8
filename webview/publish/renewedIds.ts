/** Renders the line that names the IDs that are new in each message, with a menu that lists every ID. */
import * as l10n from '@vscode/l10n';
import { html, nothing, type TemplateResult } from 'lit-html';
import { groupIds, isRenewed } from '../../src/views/dashboard/publish/replaceIds.ts';
import { linkButton, type RadioGroupOptions, radioGroup } from '../controls/controls.ts';
import { moreMenu } from '../controls/moreMenu.ts';
import { getIdCheck } from './adviceState.ts';
import { getCopyPlan } from './copyPlan.ts';
import { chooseIdMode, listShownIds, requestNewIds } from './nextIds.ts';
import { focusValue } from './publishActions.ts';
import type { IdMode, SuggestedIds } from './suggestedIds.ts';

const menuId = 'renewed-ids';

export function renderRenewedIds(): TemplateResult {
  const ids = listShownIds();
  return html`<span class="renewed-ids" aria-busy=${getCopyPlan().isPending}>${renderMenu(ids)}${renderNewIdsLink(ids)}${renderUndecidedLink(ids)}</span>`;
}

function renderNewIdsLink(ids: SuggestedIds): TemplateResult | typeof nothing {
  if (!ids.some(({ isResent, mode }) => isResent && mode === 'new')) return nothing;
  const renew = (): void => {
    requestNewIds();
    // A consumer may also detect duplicates by a key that is a reference, which only the menu renews.
    const hasFixedKey = ids.some(({ field, mode }) => field === 'key' && mode === 'existing');
    const menu = hasFixedKey ? document.getElementById(menuId) : null;
    menu?.focus();
    menu?.click();
    if (menu === null) focusValue();
  };
  return html`<button type="button" class="link" title=${l10n.t('Replaces the IDs, for a consumer that skips duplicates')} @click=${renew}>${l10n.t('New IDs')}</button>`;
}

function renderUndecidedLink(ids: SuggestedIds): TemplateResult | typeof nothing {
  const undecided = ids.find(
    ({ isUndecided, isResent, field }) => isUndecided && !isResent && field !== 'key',
  );
  if (undecided === undefined) return nothing;
  return linkButton({
    label: l10n.t('New {0}', undecided.name.split('.').at(-1) ?? ''),
    tooltip: l10n.t('Eddy copied this ID, because one or two messages do not show whether it must exist.'),
    onPress() {
      chooseIdMode(undecided.group, 'new');
      focusValue();
    },
  });
}

function renderMenu(ids: SuggestedIds): TemplateResult | typeof nothing {
  if (ids.length === 0) return nothing;
  const text = describeIds(ids);
  return moreMenu({ id: menuId, label: text, text, content: html`${groupIds(ids).map(renderChoice)}` });
}

function renderChoice(places: SuggestedIds): TemplateResult | typeof nothing {
  const [first] = places;
  if (first === undefined) return nothing;
  const label = joinNames(places);
  const value = first.isResent ? 'same' : first.mode;
  const modes: RadioGroupOptions<IdMode>['options'] = [
    { value: 'new', label: l10n.t('New value'), name: l10n.t('New value in each message') },
    { value: 'existing', label: l10n.t('Existing'), name: l10n.t('Existing value from a recent message') },
    { value: 'same', label: l10n.t('Keep'), name: l10n.t('Keep the value that was sent last') },
  ];
  const hasExisting = value === 'existing' || getIdCheck()?.hasRecentIds;
  const options = modes.filter((mode) => hasExisting || mode.value !== 'existing');
  const choice = radioGroup({ label, options, value, onChoose: (mode) => chooseIdMode(first.group, mode) });
  return html`<div class="id-choice"><span>${label}</span>${choice}</div>`;
}

function describeIds(ids: SuggestedIds): string {
  const renewed = ids.filter(isRenewed);
  const spread = getIdCheck()?.spreadsKeys ? ids.filter(({ mode }) => mode === 'existing') : [];
  const parts: string[] = [];
  if (renewed.length > 0) parts.push(l10n.t('New each time: {0}', joinNames(renewed)));
  if (spread.length > 0)
    parts.push(l10n.t('From recent messages: {0} and unedited fields', joinNames(spread)));
  return parts.join(' · ') || l10n.t('Same each time: {0}', joinNames(ids));
}

function joinNames(ids: SuggestedIds): string {
  return [...new Set(ids.map(({ name }) => name))].join(', ');
}
