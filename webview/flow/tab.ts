/** The Flow tab: connects the view to its state, and provides its status line and keyboard shortcuts. */

import * as l10n from '@vscode/l10n';
import { html, nothing, type TemplateResult } from 'lit-html';
import { icon } from '../controls/icons.ts';
import { formatClock } from '../format/format.ts';
import { isNarrowWindow } from '../rendering/windowSize.ts';
import type { View } from '../state/view.ts';
import { describeScan } from './describeScan.ts';
import { flowModel, forgetArrows } from './flowActions.ts';
import { listServices } from './flowRows.ts';
import * as state from './flowState.ts';
import { renderLink } from './flowTable.ts';
import { getMissingTopicsAction } from './flowToolbar.ts';
import { onFlowKey, renderFlowView } from './flowView.ts';

export const flowTab: View = {
  ...flowModel,
  label: () => l10n.t('Flow'),
  template: renderFlowView,
  rendersOffline: true,
  // A focused node would dim the rest of the picture.
  mainControl: () => '.flow-canvas, .flow-lower [tabindex="0"], #view vscode-button',
  status: renderStatus,
  stoppedStatus: renderStoppedStatus,
  onKey: onFlowKey,
};

function renderStatus(): TemplateResult {
  const snapshot = state.flow.value;
  if (snapshot === undefined) return html``;
  const { at, code, graph, connectGap, scanGap } = snapshot;
  const notes = [describeSource(code, graph.publishersFrom === 'code')];
  if (scanGap !== undefined) notes.unshift(scanGap);
  if (connectGap !== undefined)
    notes.unshift(`${l10n.t('Connectors not checked: {0}', connectGap.replace(/\.$/, ''))}.`);
  if (graph.edges.some(({ isSeen, lastSeenAt }) => !isSeen && lastSeenAt === undefined))
    notes.push(l10n.t('Dashed arrows are only in the code.'));
  if (graph.edges.some(({ lastSeenAt }) => lastSeenAt !== undefined))
    notes.push(l10n.t('Dotted arrows are remembered.'));
  const forget = renderForgetLink(snapshot);
  const create = renderCreateLink();
  const text = notes.join(' ').trim();
  const age = html`<span>${icon('history')}${l10n.t('as of {0}', formatClock(at))}</span>`;
  if (text === '' && forget === nothing && create === nothing && !state.isStale.value) return html``;
  return html`<span class="grow"><span class="cut" title=${text}>${text}</span></span>${forget}${create}${state.isStale.value ? age : nothing}`;
}

function renderCreateLink(): TemplateResult | typeof nothing {
  const action = getMissingTopicsAction();
  if (action === undefined || !isNarrowWindow.value) return nothing;
  return html`<button type="button" class="link" title=${action.tooltip} ?disabled=${action.disabled} @click=${action.onPress}>${action.label}</button>`;
}

function renderStoppedStatus(): TemplateResult | undefined {
  const snapshot = state.flow.value;
  if (!snapshot?.graph.edges.some(({ lastSeenAt }) => lastSeenAt !== undefined)) return undefined;
  return html`<span class="grow">${l10n.t('Dotted arrows are remembered.')}</span>${renderForgetLink(snapshot)}`;
}

function renderForgetLink({ graph }: state.FlowSnapshot): TemplateResult | typeof nothing {
  const hasArrow = graph.edges.some(({ lastSeenAt }) => lastSeenAt !== undefined);
  const hasOwner = listServices(graph).some(({ groups, clients }) =>
    [...groups, ...clients].some(({ match }) => match === 'remembered'),
  );
  if (!hasArrow && !hasOwner) return nothing;
  return html`<span>${renderLink(l10n.t('Forget Past Traffic…'), forgetArrows)}</span>`;
}

/** Returns the limitation of the picture's sources, if there is one. */
function describeSource(
  code: state.FlowSnapshot['code'],
  arePublishersFromCode: boolean,
): string | undefined {
  if (code === 'reading') return describeScan();
  if (code === 'read')
    return arePublishersFromCode ? l10n.t('Publishers are taken from the code.') : undefined;
  return arePublishersFromCode
    ? l10n.t('No code was read, so publishers are unknown.')
    : l10n.t('No code was read, so clients appear under their own IDs.');
}
