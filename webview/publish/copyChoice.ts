/** Renders the choice between varied and identical copies, with the fields that vary. */
import * as l10n from '@vscode/l10n';
import { html, type TemplateResult } from 'lit-html';
import { checkbox } from '../controls.ts';
import { getVariedNames } from './adviceState.ts';
import { sendsIdentical } from './publishState.ts';

export function renderCopyChoice(): TemplateResult {
  return html`${checkbox({
    label: l10n.t('Identical copies'),
    checked: sendsIdentical.value,
    onChange: (checked) => {
      sendsIdentical.value = checked;
    },
  })}<span class="muted">${describeCopies()}</span>`;
}

function describeCopies(): string {
  if (sendsIdentical.value) return l10n.t('Only templates get new values.');
  const names = getVariedNames();
  if (names === undefined) return l10n.t('Each copy gets new IDs, if the message has any.');
  if (names.length === 0) return l10n.t('Only templates get new values.');
  return l10n.t('New in each copy: {0}', names.join(', '));
}
