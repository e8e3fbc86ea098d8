/**
 * Renders the topology of a Kafka Streams application: each subtopology with its source topics and internal
 * topics.
 */
import { html, nothing, type TemplateResult } from 'lit-html';
import type {
  DashboardStrings,
  GroupSnapshot,
  SubtopologyRow,
} from '../../src/dashboard/dashboardProtocol.ts';
import { icon } from '../icons.ts';

export function renderTopology(
  { topology: subtopologies }: GroupSnapshot,
  strings: DashboardStrings,
): TemplateResult | typeof nothing {
  if (subtopologies.length === 0) return nothing;
  return html`<section class="topology" aria-label=${strings.topology} data-region tabindex="-1">
    <div role="table" aria-label=${strings.topology}>
    <div class="trow h" role="row">
      <span role="columnheader">${strings.subtopology}</span>
      <span role="columnheader">${strings.sourceTopics}</span>
      <span role="columnheader">${strings.repartitionTopics}</span>
      <span role="columnheader">${strings.changelogTopics}</span>
    </div>
    ${subtopologies.map((subtopology) => renderRow(subtopology, strings))}
    </div>
  </section>`;
}

function renderRow(subtopology: SubtopologyRow, strings: DashboardStrings): TemplateResult {
  return html`<div class="trow" role="row">
    <b role="rowheader">${subtopology.id}</b>
    <span role="cell" data-label=${strings.sourceTopics}>${subtopology.sourceTopics.map((topic) =>
      subtopology.missing.includes(topic)
        ? html`<span class="warn cut" title=${strings.sourceMissing}>${icon('warning')}${topic}</span>`
        : renderTopicName(topic),
    )}</span>
    <span role="cell" data-label=${strings.repartitionTopics}>${subtopology.repartitionTopics.map(renderTopicName)}</span>
    <span role="cell" data-label=${strings.changelogTopics}>${subtopology.changelogTopics.map(renderTopicName)}</span>
  </div>`;
}

function renderTopicName(topic: string): TemplateResult {
  return html`<span class="cut" title=${topic}>${topic}</span>`;
}
