/** Renders the Flow view's toolbar: the headline, the marked path, the buttons and the filter. */

import * as l10n from '@vscode/l10n';
import { html, nothing, type TemplateResult } from 'lit-html';
import { live } from 'lit-html/directives/live.js';
import { button, iconButton, linkButton } from '../controls/controls.ts';
import { icon } from '../controls/icons.ts';
import { type MenuItemOptions, menuItem, moreMenu } from '../controls/moreMenu.ts';
import { selectField } from '../controls/selectField.ts';
import { isNarrowWindow } from '../rendering/windowSize.ts';
import { getRetryAction, getStartAction } from '../state/actions.ts';
import * as frame from '../state/state.ts';
import { disableIfReadOnly } from '../texts/disableIfReadOnly.ts';
import { explainInferredEdge } from './describeUncertainty.ts';
import {
  clearPath,
  createTopics,
  editFocus,
  promptForTopic,
  restoreDenials,
  setFilter,
  toggleInferred,
  toggleTables,
} from './flowActions.ts';
import { renderHeadline } from './flowHeadline.ts';
import { listTopicsToCreate } from './flowRows.ts';
import * as state from './flowState.ts';
import { renderLink } from './flowTable.ts';

const filterId = 'flow-filter';

export function renderFlowToolbar(snapshot: state.FlowSnapshot): TemplateResult {
  const headline = state.headline.value;
  return html`<div class="bar flow-bar" data-region>
    ${headline && renderHeadline(headline)}${renderStartButton()}
    ${isNarrowWindow.value ? renderNarrowControls() : renderWideControls()}
  </div>
  ${renderFocus(snapshot)}${renderMissingPermissions()}${renderOmissions()}
  ${snapshot.assignmentProblems?.map((problem) => html`<p class="flow-file-problem">${icon('warning', 'warn')} ${problem}</p>`)}`;
}

export function focusFilter(): void {
  selectField(filterId);
}

/** The action is in the toolbar of a wide window, and in the status line of a narrow one. */
export function getMissingTopicsAction(): MenuItemOptions | undefined {
  const graph = state.focusedGraph.value;
  if (graph === undefined || frame.cluster.value.status === 'stopped') return undefined;
  const missing = listTopicsToCreate(graph);
  if (missing.length === 0) return undefined;
  return disableIfReadOnly({
    label: l10n.t('Create missing topics ({0})', frame.numbers.value.count(missing.length)),
    tooltip: missing.slice(0, 20).join('\n'),
    disabled: !state.flow.value?.canCreateTopics,
    onPress: () => createTopics(missing),
  });
}

function renderWideControls(): TemplateResult {
  const createMissing = getMissingTopicsAction();
  return html`${renderPath()}${createMissing && button(createMissing)}${renderFilter()}${renderMenu()}`;
}

function renderNarrowControls(): TemplateResult {
  const label = state.prefersTables.value ? l10n.t('Picture') : l10n.t('Tables');
  return html`${button({ label, onPress: toggleTables })}${renderMenu()}${renderFilter()}${renderPath()}`;
}

function renderMenu(): TemplateResult {
  const details = state.headline.value?.details ?? [];
  const filter = menuItem({ icon: 'filter', label: l10n.t('Filter (/)'), onPress: focusFilter });
  const label = l10n.t('Create Topic…');
  const createTopic = menuItem(
    disableIfReadOnly({
      icon: 'add',
      label,
      disabled: frame.cluster.value.status !== 'running',
      onPress: promptForTopic,
    }),
  );
  const content = html`${isNarrowWindow.value ? filter : nothing}${createTopic}
    ${details.length > 0 ? html`<hr />` : nothing}${details.map((detail) => html`<p class="muted">${detail}</p>`)}`;
  return moreMenu({ id: 'flow-more', label: l10n.t('More actions'), content });
}

function renderFocus({ focus }: state.FlowSnapshot): TemplateResult | typeof nothing {
  if (focus === undefined) return nothing;
  const { topics, groups, outsideTopicCount, outsideGroupCount } = focus;
  const counts = [topics.length, groups.length, outsideTopicCount, outsideGroupCount].map((count) =>
    frame.numbers.value.count(count),
  );
  const text =
    topics.length + groups.length === 0
      ? l10n.t('The focus is empty. Other topics: {0}. Other groups: {1}.', ...counts.slice(2))
      : l10n.t('Topics in the focus: {0} ({2} outside). Groups in the focus: {1} ({3} outside).', ...counts);
  return html`<p class="flow-focus"><span class="muted">${text}</span> ${renderLink(l10n.t('Edit Focus'), editFocus)}</p>`;
}

function renderMissingPermissions(): TemplateResult | typeof nothing {
  const { nodes = [], readings = [] } = state.focusedGraph.value ?? {};
  const hasDeniedGroup = readings.some(({ unreadReason }) => unreadReason === 'denied');
  if (!hasDeniedGroup && !nodes.some((node) => node.state === 'denied')) return nothing;
  const text = l10n.t('Some topics or groups need the Describe permission.');
  return html`<p class="flow-focus"><span class="muted">${text}</span> ${linkButton(getRetryAction())}</p>`;
}

function renderOmissions(): TemplateResult | typeof nothing {
  if (!state.hasOmissions.value) return nothing;
  return html`<p class="flow-omissions">${renderInferredToggle()}${renderRestoreLink()}</p>`;
}

function renderRestoreLink(): TemplateResult | typeof nothing {
  const count = state.flow.value?.denialCount ?? 0;
  if (count === 0) return nothing;
  return renderLink(l10n.t('Hidden as incorrect ({0})', frame.numbers.value.count(count)), restoreDenials);
}

function renderInferredToggle(): TemplateResult | typeof nothing {
  if (state.inferredCount.value === 0) return nothing;
  const count = frame.numbers.value.count(state.inferredCount.value);
  const label = state.showsInferred.value
    ? l10n.t('Hide unconfirmed arrows ({0})', count)
    : l10n.t('Show unconfirmed arrows ({0})', count);
  return html`<button type="button" class="link" title=${explainInferredEdge()} @click=${toggleInferred}>${label}</button>`;
}

function renderPath(): TemplateResult | typeof nothing {
  const path = state.flowPath.value;
  if (path === null) return nothing;
  const text =
    path.source === 'publish'
      ? l10n.t('Path of your message to {0}', path.label)
      : l10n.t('Path of the trace of {0}', path.label);
  return html`<span class="fact flow-path-label"><span class="cut" title=${text}>${text}</span>
    ${iconButton({ icon: 'close', label: l10n.t('Clear the marked path (Escape)'), onPress: clearPath })}</span>`;
}

function renderStartButton(): TemplateResult | typeof nothing {
  if (frame.cluster.value.status !== 'stopped') return nothing;
  const start = getStartAction();
  return start === undefined ? nothing : button({ ...start, appearance: 'primary' });
}

function renderFilter(): TemplateResult {
  const label = l10n.t('Filter services, topics and groups (/)');
  return html`<label class="field flow-filter" title=${label}>${icon('filter')}<input
    id=${filterId}
    aria-label=${label}
    placeholder=${l10n.t('Filter (/)')}
    autocomplete="off"
    spellcheck="false"
    maxlength="249"
    .value=${live(state.flowFilter.value)}
    @input=${(event: Event) => setFilter((event.target as HTMLInputElement).value)}
  /></label>`;
}
