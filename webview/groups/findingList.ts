/** Renders the findings of the watched group, each with its fix and its actions. */
import * as l10n from '@vscode/l10n';
import { html, nothing, type TemplateResult } from 'lit-html';
import type { FindingRow } from '../../src/views/dashboard/dashboardProtocol.ts';
import { type ButtonOptions, button } from '../controls/controls.ts';
import { icon } from '../controls/icons.ts';
import { menuItem, moreMenu } from '../controls/moreMenu.ts';
import { post } from '../page/host.ts';
import { disableIfReadOnly } from '../texts/disableIfReadOnly.ts';

type Action = FindingRow['actions'][number];

export function renderFindings(
  findings: readonly FindingRow[],
  { showsFixes }: { readonly showsFixes: boolean },
): TemplateResult | typeof nothing {
  if (findings.length === 0) return nothing;
  return html`<ul class="findings" aria-label=${l10n.t('Problems')} data-region tabindex="-1">
    ${findings.map(
      (finding, index) => html`<li class="is-${finding.severity}">
        ${icon(finding.severity)}
        <div>
          <p>${finding.message}</p>
          ${showsFixes ? html`<p class="muted advice">${finding.fix} (${finding.rule})</p>` : nothing}
          ${renderActions(finding, index)}
        </div>
      </li>`,
    )}
  </ul>`;
}

function renderActions({ id, actions }: FindingRow, index: number): TemplateResult {
  const labels = {
    openMessage: l10n.t('Open message'),
    skipMessage: l10n.t('Skip message…'),
    resetOffsets: l10n.t('Reset offsets…'),
    createTopics: l10n.t('Create topics…'),
    goToCode: l10n.t('Go to code'),
    disableRule: l10n.t('Turn off rule for this project'),
  };
  const toControl = (action: Action): ButtonOptions => {
    const control = {
      label: labels[action],
      onPress: () => post({ type: 'findingAction', action, finding: id }),
    };
    const isWrite = action === 'skipMessage' || action === 'resetOffsets' || action === 'createTopics';
    return isWrite ? disableIfReadOnly(control) : control;
  };
  const isRare = (action: Action): boolean =>
    action === 'disableRule' || (action === 'resetOffsets' && actions.includes('skipMessage'));
  const buttons = actions.filter((action) => !isRare(action)).map((action) => button(toControl(action)));
  const items = actions.filter(isRare).map((action) => menuItem(toControl(action)));
  const menu = moreMenu({
    id: `finding-menu-${index}`,
    label: l10n.t('More actions for this problem'),
    content: html`${items}`,
  });
  return html`<div class="finding-actions">${buttons}${items.length === 0 ? nothing : menu}</div>`;
}
