/**
 * What an application of Kafka Streams is made of: each subtopology with the topics that it reads, and the
 * internal ones behind it.
 */
import { html, nothing, type TemplateResult } from 'lit-html';
import type { GroupSnapshot, PanelStrings, SubtopologyRow } from '../../src/dashboard/dashboardProtocol.ts';
import { icon } from '../icons.ts';

export function topology(
  { topology: parts }: GroupSnapshot,
  strings: PanelStrings,
): TemplateResult | typeof nothing {
  if (parts.length === 0) return nothing;
  return html`<section class="topology" aria-label=${strings.topology} data-region tabindex="-1">
    <div role="table" aria-label=${strings.topology}>
    <div class="trow h" role="row">
      <span role="columnheader">${strings.subtopology}</span>
      <span role="columnheader">${strings.sourceTopics}</span>
      <span role="columnheader">${strings.repartitionTopics}</span>
      <span role="columnheader">${strings.changelogTopics}</span>
    </div>
    ${parts.map((part) => row(part, strings))}
    </div>
  </section>`;
}

function row(part: SubtopologyRow, strings: PanelStrings): TemplateResult {
  return html`<div class="trow" role="row">
    <b role="rowheader">${part.id}</b>
    <span role="cell" data-label=${strings.sourceTopics}>${part.sourceTopics.map((topic) =>
      part.missing.includes(topic)
        ? html`<span class="warn cut" title=${strings.sourceMissing}>${icon('warning')}${topic}</span>`
        : name(topic),
    )}</span>
    <span role="cell" data-label=${strings.repartitionTopics}>${part.repartitionTopics.map(name)}</span>
    <span role="cell" data-label=${strings.changelogTopics}>${part.changelogTopics.map(name)}</span>
  </div>`;
}

function name(topic: string): TemplateResult {
  return html`<span class="cut" title=${topic}>${topic}</span>`;
}
