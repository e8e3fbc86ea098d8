/** The Messages view: toolbar, histogram, table and detail. It arranges; the parts draw themselves. */
import { html, nothing, type TemplateResult } from 'lit-html';
import { fillPlaceholders } from '../../src/base/localizer.ts';
import type {
  ClusterSummary,
  Histogram,
  MessagesQuery,
  MessagesState,
  PanelStrings,
  RecordDetail,
  RecordsFilter,
  TimeRange,
} from '../../src/dashboard/dashboardProtocol.ts';
import { openView } from '../actions.ts';
import { emptyState } from '../emptyState.ts';
import { island } from '../island.ts';
import * as frame from '../state.ts';
import type { Numbers } from '../words.ts';
import { emptyList } from './emptyList.ts';
import { histogramView } from './histogram.ts';
import { problemBand } from './problems.ts';
import { recordDetail } from './recordDetail.ts';
import type { ValueFormat } from './recordsState.ts';
import * as state from './recordsState.ts';
import { recordTable } from './recordTable.ts';
import { schemaBand } from './schemaLine.ts';
import { toolbar } from './toolbar.ts';

export interface RecordsInput {
  readonly strings: PanelStrings;
  readonly numbers: Numbers;
  readonly cluster: ClusterSummary;
  readonly query: MessagesQuery;
  readonly filter: RecordsFilter;
  readonly mistake: 'offset' | 'time' | null;
  readonly editsTime: boolean;
  readonly records: MessagesState | null;
  readonly total: number;
  readonly detail: RecordDetail | null;
  readonly histogram: Histogram | null;
  readonly histogramError: { readonly name: string } | null;
  readonly moving: TimeRange | null;
  readonly format: ValueFormat | undefined;
}

export function recordsView(input: RecordsInput): TemplateResult {
  const { records, query } = input;
  const loading = query.topic !== '' && records?.phase === 'loading';
  return html`<div class="above">
      ${toolbar(input)}
      <div class="progress ${loading ? 'busy' : ''}" aria-hidden="true"></div>
      ${histogramPart(input)}
      ${schemaBand(records, input.strings)}
    </div>
    <div class="main split ${input.detail === null ? '' : 'with-detail'}" id="view" role="tabpanel" aria-labelledby="tab-messages">
      ${list(input, loading)}
      ${detailPart(input)}
      ${records === null ? nothing : problemBand(records, input.strings)}
    </div>`;
}

function histogramPart(input: RecordsInput): TemplateResult | typeof nothing {
  const { histogram, records, histogramError, strings } = input;
  if (histogram !== null && records !== null && histogram.topic === input.query.topic) {
    return histogramView({ ...input, histogram, records });
  }
  return histogramError === null || input.query.topic === ''
    ? nothing
    : html`<p class="histo-error muted">${fillPlaceholders(strings.noHistogram, histogramError.name)}</p>`;
}

function list(input: RecordsInput, loading: boolean): TemplateResult | typeof nothing {
  const { strings, numbers, query, records, total } = input;
  if (query.topic === '' && input.cluster.topics.length === 0) {
    const go = { label: strings.toPublish, icon: 'send' as const, onPress: () => openView('publish') };
    return emptyState({ sentence: strings.noTopics, action: go });
  }
  if (query.topic === '') {
    return emptyState({ sentence: strings.recordsNone, why: strings.recordsNoneWhy });
  }
  if (records?.phase === 'waiting') {
    return emptyState({
      sentence: fillPlaceholders(strings.topicAwaited, query.topic),
      why: strings.topicAwaitedWhy,
    });
  }
  if (records === null || records.phase === 'idle' || (total === 0 && loading)) {
    return html`<div></div>`;
  }
  if (total > 0) {
    return html`${island(table)}`;
  }
  return emptyList(records, strings, numbers);
}

/** By itself, since it changes with every frame while it is scrolled. */
function table(): TemplateResult | typeof nothing {
  const strings = frame.strings.value;
  const records = state.records.value;
  return strings === undefined || records === null
    ? nothing
    : recordTable({ strings, numbers: frame.numbers.value, records, loading: records.phase === 'loading' });
}

function detailPart(input: RecordsInput): TemplateResult | typeof nothing {
  const { detail, records } = input;
  return detail === null || records === null
    ? nothing
    : recordDetail({ ...input, detail, selected: records.selected });
}
