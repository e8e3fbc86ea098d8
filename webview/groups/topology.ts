/**
 * Renders the topology of a Kafka Streams application: each subtopology with its source topics and internal
 * topics.
 */
import * as l10n from '@vscode/l10n';
import { html, nothing, type TemplateResult } from 'lit-html';
import type { GroupTopicSnapshot, SubtopologyRow } from '../../src/views/dashboard/dashboardProtocol.ts';
import { icon } from '../controls/icons.ts';

export function renderTopology({
  topology: subtopologies,
}: GroupTopicSnapshot): TemplateResult | typeof nothing {
  if (subtopologies.length === 0) return nothing;
  return html`<section class="topology" aria-label=${l10n.t('Topology')} data-region tabindex="-1">
    <div role="table" aria-label=${l10n.t('Topology')}>
    <div class="trow h" role="row">
      <span role="columnheader">${l10n.t('Subtopology')}</span>
      <span role="columnheader">${l10n.t('Source topics')}</span>
      <span role="columnheader">${l10n.t('Repartition topics')}</span>
      <span role="columnheader">${l10n.t('Changelog topics')}</span>
    </div>
    ${subtopologies.map((subtopology) => renderRow(subtopology))}
    </div>
  </section>`;
}

function renderRow(subtopology: SubtopologyRow): TemplateResult {
  return html`<div class="trow" role="row">
    <b role="rowheader">${subtopology.id}</b>
    <span role="cell" data-label=${l10n.t('Source topics')}>${subtopology.sourceTopics.map((topic) =>
      subtopology.missing.includes(topic)
        ? html`<span class="warn cut" title=${l10n.t('The topic does not exist.')}>${icon('warning')}${topic}</span>`
        : renderTopicName(topic),
    )}</span>
    <span role="cell" data-label=${l10n.t('Repartition topics')}>${subtopology.repartitionTopics.map(renderTopicName)}</span>
    <span role="cell" data-label=${l10n.t('Changelog topics')}>${subtopology.changelogTopics.map(renderTopicName)}</span>
  </div>`;
}

function renderTopicName(topic: string): TemplateResult {
  return html`<span class="cut" title=${topic}>${topic}</span>`;
}
