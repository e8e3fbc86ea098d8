/** Lays out the Messages view: toolbar, histogram, table and details. */
import { html, nothing, type TemplateResult } from 'lit-html';
import { fillPlaceholders } from '../../src/base/localizer.ts';
import { isTopicList } from '../../src/base/topicList.ts';
import type {
  ClusterSummary,
  DashboardStrings,
  Histogram,
  MessageFilter,
  MessagesQuery,
  MessagesState,
  RecordDetail,
  TimeRange,
  TraceState,
} from '../../src/dashboard/dashboardProtocol.ts';
import { openView } from '../actions.ts';
import { renderEmptyState } from '../emptyState.ts';
import type { NumberFormatter } from '../format.ts';
import { island } from '../island.ts';
import * as frame from '../state.ts';
import { renderEmptyList } from './emptyList.ts';
import { renderHistogram } from './histogram.ts';
import type { ValueFormat } from './messagesState.ts';
import * as state from './messagesState.ts';
import { renderProblemBanner } from './problems.ts';
import { renderRecordDetail } from './recordDetail.ts';
import { renderRecordTable } from './recordTable.ts';
import { renderSchemaBanner } from './schemaLine.ts';
import { renderToolbar } from './toolbar.ts';
import { renderTrace, renderTraceToolbar } from './traceView.ts';

export interface MessagesInput {
  readonly strings: DashboardStrings;
  readonly numbers: NumberFormatter;
  readonly cluster: ClusterSummary;
  readonly query: MessagesQuery;
  readonly filter: MessageFilter;
  readonly startInputError: 'offset' | 'time' | null;
  readonly isEditingTime: boolean;
  readonly records: MessagesState | null;
  readonly trace: TraceState | null;
  readonly total: number;
  readonly detail: RecordDetail | null;
  readonly histogram: Histogram | null;
  readonly histogramError: { readonly name: string } | null;
  readonly pendingRange: TimeRange | null;
  readonly format: ValueFormat | undefined;
}

export function renderMessagesView(input: MessagesInput): TemplateResult {
  const { records, query, trace } = input;
  const loading = trace?.isRunning ?? (query.topic !== '' && records?.phase === 'loading');
  return html`<div class="above">
      ${trace === null ? renderToolbar(input) : renderTraceToolbar(trace, input)}
      <div class="progress ${loading ? 'busy' : ''}" aria-hidden="true"></div>
      ${trace === null ? renderHistogramArea(input) : nothing}
      ${renderSchemaBanner(records, input.strings)}
    </div>
    <div class="main split ${input.detail === null ? '' : 'with-detail'}" id="view" role="tabpanel" aria-labelledby="tab-messages">
      ${trace === null ? renderList(input, loading) : renderTrace(trace, input)}
      ${renderDetailArea(input)}
      ${records === null || trace !== null ? nothing : renderProblemBanner(records, input.strings)}
    </div>`;
}

function renderHistogramArea(input: MessagesInput): TemplateResult | typeof nothing {
  const { histogram, records, histogramError, strings } = input;
  if (histogram !== null && records !== null && histogram.topic === input.query.topic) {
    return renderHistogram({ ...input, histogram, records });
  }
  return histogramError === null || input.query.topic === ''
    ? nothing
    : html`<p class="histo-error muted">${fillPlaceholders(strings.noHistogram, histogramError.name)}</p>`;
}

function renderList(input: MessagesInput, loading: boolean): TemplateResult | typeof nothing {
  const { strings, numbers, query, records, total } = input;
  if (query.topic === '' && input.cluster.topics.length === 0) {
    const action = { label: strings.toPublish, icon: 'send' as const, onPress: () => openView('publish') };
    return renderEmptyState({ message: strings.noTopics, action });
  }
  if (query.topic === '') {
    return renderEmptyState({ message: strings.noTopicSelected, detail: strings.noTopicSelectedWhy });
  }
  if (records?.phase === 'waiting') {
    return renderEmptyState({
      message: fillPlaceholders(
        isTopicList(query.topic) ? strings.topicListAwaited : strings.topicAwaited,
        query.topic,
      ),
      detail: strings.topicAwaitedWhy,
    });
  }
  if (records === null || records.phase === 'idle' || (total === 0 && loading)) {
    return html`<div></div>`;
  }
  if (total > 0) {
    return html`${island(renderTable)}`;
  }
  return renderEmptyList(records, strings, numbers);
}

/** Renders the table as an island (see `island.ts`), because it changes on every frame during scrolling. */
function renderTable(): TemplateResult | typeof nothing {
  const strings = frame.strings.value;
  const records = state.records.value;
  return strings === undefined || records === null
    ? nothing
    : renderRecordTable({
        strings,
        numbers: frame.numbers.value,
        records,
        loading: records.phase === 'loading',
      });
}

function renderDetailArea(input: MessagesInput): TemplateResult | typeof nothing {
  const { detail, records } = input;
  return detail === null || records === null
    ? nothing
    : renderRecordDetail({ ...input, detail, selected: records.selected });
}
