/** Renders the menu with the form's rare actions. */
import * as l10n from '@vscode/l10n';
import { html, nothing, type TemplateResult } from 'lit-html';
import { menuItem, moreMenu } from '../controls/moreMenu.ts';
import { hostCan } from '../state/state.ts';
import { disableIfReadOnly } from '../texts/disableIfReadOnly.ts';
import { getSuggestion, isAwaitingSuggestion } from './adviceState.ts';
import {
  clearForm,
  keepDraft,
  pasteKafka,
  publishFile,
  removeTestMessage,
  renameTestMessage,
  updateTestMessage,
} from './publishActions.ts';
import type { FormInput } from './publishForm.ts';
import { showsPractice } from './publishState.ts';

export function renderPublishMenu({ cluster, isPracticeTopic }: FormInput): TemplateResult {
  const practiceLabel = showsPractice.value
    ? l10n.t('Hide practice consumers')
    : l10n.t('Show practice consumers');
  return moreMenu({
    id: 'publish-actions',
    label: l10n.t('Message actions'),
    content: html`${menuItem(
      disableIfReadOnly({
        label: l10n.t('Publish a file…'),
        icon: 'folder-opened',
        disabled: cluster.status !== 'running',
        onPress: publishFile,
      }),
    )}
      ${hostCan('readClipboard') ? menuItem({ label: l10n.t('Fill form from copied .kafka block'), icon: 'copy', onPress: pasteKafka }) : nothing}
      ${menuItem({ label: l10n.t('Keep as test message'), icon: 'pin', onPress: keepDraft })}
      ${renderTestMessageItems()}
      ${isPracticeTopic ? nothing : menuItem({ label: practiceLabel, icon: 'beaker', onPress: togglePractice })}
      <hr />
      ${menuItem({ label: l10n.t('Clear form'), icon: 'trash', onPress: clearForm })}`,
  });
}

function renderTestMessageItems(): TemplateResult | typeof nothing {
  const { isTestMessage, typeName } = getSuggestion() ?? {};
  if (!isTestMessage || typeName === undefined || isAwaitingSuggestion()) return nothing;
  return html`${menuItem({ label: l10n.t('Update test message…'), icon: 'check', onPress: () => updateTestMessage(typeName) })}
    ${menuItem({ label: l10n.t('Rename test message…'), icon: 'edit', onPress: () => renameTestMessage(typeName) })}
    ${menuItem({ label: l10n.t('Remove test message…'), icon: 'trash', onPress: () => removeTestMessage(typeName) })}`;
}

function togglePractice(): void {
  showsPractice.value = !showsPractice.value;
  if (!showsPractice.value) return;
  document.querySelector<HTMLElement>('.side')?.focus();
  document.querySelector('.side .practice')?.scrollIntoView({ block: 'nearest' });
}
