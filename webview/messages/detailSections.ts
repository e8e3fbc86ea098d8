/** Renders the collapsible sections below a value: deliveries, headers and details. */

import * as l10n from '@vscode/l10n';
import { html, nothing, type TemplateResult } from 'lit-html';
import type { RecordDetail } from '../../src/views/dashboard/dashboardProtocol.ts';
import { icon } from '../controls/icons.ts';
import { pageLifetime } from '../page/lifetime.ts';
import { numbers } from '../state/state.ts';
import { renderDeliveries, renderDeliverySummary } from './deliveries.ts';
import { currentMatch, deliveries, matchStep } from './messagesState.ts';
import { renderRecordFacts, renderRecordHeaders } from './recordFacts.ts';
import { describeDecodingWarning } from './schemaLine.ts';

type SectionName = 'deliveries' | 'headers' | 'metadata';

interface Section {
  readonly name: SectionName;
  readonly label: string;
  /** Replaces the label while the section is collapsed. */
  readonly summary?: TemplateResult | undefined;
  readonly render: () => TemplateResult;
}

/** The sections that the user has opened or closed. The choices also apply to the next message. */
const choices = pageLifetime.signal<Partial<Readonly<Record<SectionName, boolean>>>>({});
/** The step to a match after which the user last opened or closed a section. */
const overriddenStep = pageLifetime.signal<object | null>(null);
const largeWindow = matchMedia('(width > 800px) and (height >= 600px)');
const isLarge = pageLifetime.signal(largeWindow.matches);
largeWindow.addEventListener('change', ({ matches }) => {
  isLarge.value = matches;
});

export function renderDetailSections(detail: RecordDetail): TemplateResult {
  const sections = listSections(detail);
  return html`<div class="section-toggles">${sections.map(renderToggle)}</div>
    <div class="detail-sections">${sections.map(renderSection)}</div>`;
}

function listSections(detail: RecordDetail): readonly Section[] {
  const headerCount = detail.headers.length + detail.moreHeaders;
  const sections: readonly Section[] = [
    {
      name: 'deliveries',
      label: l10n.t('Deliveries'),
      summary: renderDeliverySummary(),
      render: renderDeliveries,
    },
    {
      name: 'headers',
      label: `${l10n.t('Headers')} (${headerCount})`,
      render: () => renderRecordHeaders(detail),
    },
    {
      name: 'metadata',
      label: l10n.t('Details'),
      summary: renderKeyWarning(detail),
      render: () => renderRecordFacts(detail, numbers.value),
    },
  ];
  return sections.filter(({ name }) => name !== 'headers' || headerCount > 0);
}

/** A collapsed section must not hide a problem with the decoding of the key. */
function renderKeyWarning({ key }: RecordDetail): TemplateResult | undefined {
  const warning = describeDecodingWarning(key?.decoding);
  if (!warning) return undefined;
  return html`${icon('warning', 'warn')}<span title=${warning}>${l10n.t('Key')}</span>`;
}

/** Returns the section that is open because it contains the current match. */
function findMatchSection(): SectionName | undefined {
  const part = currentMatch.value?.part;
  if (part === undefined || part === 'value' || overriddenStep.value === matchStep.value) return undefined;
  return part === 'key' ? 'metadata' : 'headers';
}

function isOpen(name: SectionName): boolean {
  const matchSection = findMatchSection();
  if (matchSection === name) return true;
  if (matchSection !== undefined && !isLarge.value) return false;
  const choice = choices.value[name];
  if (choice !== undefined) return choice;
  if (name !== 'deliveries') return isLarge.value;
  // While a history loads, this is the previous one, so the section stays open between two failed messages.
  return deliveries.value.selected?.history.deliveries.some(({ isExceptional }) => isExceptional) === true;
}

/** A small window has room for only one open section. */
function toggle(name: SectionName): void {
  const opens = !isOpen(name);
  overriddenStep.value = matchStep.value;
  if (isLarge.value) choices.value = { ...choices.value, [name]: opens };
  else if (opens) choices.value = { deliveries: false, [name]: true };
  else choices.value = { [name]: false };
}

function renderToggle({ name, label, summary }: Section): TemplateResult {
  const isExpanded = isOpen(name);
  const text =
    isExpanded || summary === undefined ? label : html`<span class="vh">${label}</span> ${summary}`;
  return html`<button type="button" class="link section-toggle" aria-expanded=${isExpanded} @click=${() => toggle(name)}
    >${icon('chevron-down')}${text}</button>`;
}

function renderSection({ name, label, render }: Section): TemplateResult | typeof nothing {
  if (!isOpen(name)) return nothing;
  return html`<div class=${name} role="group" aria-label=${label} tabindex="0">${render()}</div>`;
}
