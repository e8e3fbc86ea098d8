/** Lays out the Messages view: toolbar, histogram, table and details. */
import * as l10n from '@vscode/l10n';
import { html, nothing, type TemplateResult } from 'lit-html';
import { type Completeness, explainIncompleteList } from '../../src/base/kafka/completeness.ts';
import { isTopicList } from '../../src/base/kafka/topicList.ts';
import type {
  ClusterSummary,
  Histogram,
  MessageFilter,
  MessagesQuery,
  MessagesState,
  RecordDetail,
  TimeRange,
  TraceState,
} from '../../src/views/dashboard/dashboardProtocol.ts';
import { renderEmptyState, renderLoading } from '../controls/emptyState.ts';
import type { NumberFormatter } from '../format/format.ts';
import { island } from '../rendering/island.ts';
import { getRetryAction, openView } from '../state/actions.ts';
import * as frame from '../state/state.ts';
import { describeEmptyList } from '../texts/describeEmptyList.ts';
import { renderEmptyList } from './emptyList.ts';
import { renderHistogram } from './histogram.ts';
import type { ValueFormat } from './messagesState.ts';
import * as state from './messagesState.ts';
import { renderProblemBanner } from './problems.ts';
import { renderRecordDetail } from './recordDetail.ts';
import { renderRecordTable } from './recordTable.ts';
import { renderSchemaBanner } from './schemaLine.ts';
import { renderSearchBar } from './searchBar.ts';
import { renderToolbar } from './toolbar.ts';
import { renderTrace, renderTraceToolbar } from './traceView.ts';

export interface MessagesInput {
  readonly numbers: NumberFormatter;
  readonly cluster: ClusterSummary;
  readonly query: MessagesQuery;
  readonly filter: MessageFilter;
  readonly startInputError: string | null;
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
  return html`<div class="above ${state.isHistogramPinned.value ? 'with-histogram' : ''}">
      ${trace === null ? renderToolbar(input) : renderTraceToolbar(trace)}
      <div class="progress ${loading ? 'busy' : ''}" aria-hidden="true"></div>
      ${trace === null ? renderHistogramArea(input) : nothing}
      ${trace === null ? renderSearchBar(input) : nothing}
      ${renderSchemaBanner(records)}
    </div>
    <div class="main split ${input.detail === null ? '' : 'with-detail'}" id="view" role="tabpanel" aria-labelledby="tab-messages">
      ${trace === null ? renderList(input, loading) : renderTrace(trace, input)}
      ${renderDetailArea(input)}
      ${records === null || trace !== null ? nothing : renderProblemBanner(records)}
    </div>`;
}

function renderHistogramArea(input: MessagesInput): TemplateResult | typeof nothing {
  const { histogram, records, histogramError } = input;
  if (histogram !== null && records !== null && histogram.topic === input.query.topic) {
    return renderHistogram({ ...input, histogram, records });
  }
  if (input.query.topic === '' || isTopicList(input.query.topic)) return nothing;
  // The placeholder has the histogram's height, so the rows stay in place when it arrives.
  const error = histogramError && l10n.t('Cannot show the histogram: {0}', histogramError.name);
  return html`<p class="histo-placeholder muted">${error}</p>`;
}

function renderList(input: MessagesInput, loading: boolean): TemplateResult | typeof nothing {
  const { numbers, query, records, total } = input;
  if (query.topic === '' && input.cluster.topics.length === 0) {
    const action = {
      label: l10n.t('Open Publish'),
      icon: 'send' as const,
      onPress: () => openView('publish'),
    };
    const text = describeEmptyList('topics', input.cluster.completeness, {
      message: l10n.t('No topics yet.'),
    });
    return renderEmptyState({ ...text, action });
  }
  if (query.topic === '') {
    return renderEmptyState({
      message: l10n.t('Select a topic to see its messages.'),
      detail: l10n.t('Eddy does not join a consumer group or commit offsets to read them.'),
    });
  }
  if (records?.phase === 'waiting') {
    const { denied } = records.topics;
    if (denied !== undefined)
      return renderEmptyState({
        message: l10n.t(
          'No Describe permission on topic "{0}". Check the name, or ask an administrator of the cluster.',
          denied,
        ),
        action: getRetryAction(),
      });
    const completeness = input.cluster.completeness.topics;
    // The permission for a single name has been checked, but a pattern can match hidden topics.
    const gap = isTopicList(query.topic) ? explainIncompleteList('topics', completeness, l10n) : undefined;
    return renderEmptyState({
      message: describeMissingTopic(query.topic, completeness),
      detail: gap ?? l10n.t('Its messages appear here as soon as it is created.'),
    });
  }
  if (records === null || records.phase === 'idle' || (total === 0 && loading)) {
    return renderLoading();
  }
  if (total > 0) {
    return html`${island(renderTable)}`;
  }
  if (records.search?.phase === 'confirming') return html`<div></div>`;
  return renderEmptyList(records, numbers);
}

function describeMissingTopic(topic: string, completeness: Completeness): string {
  if (isTopicList(topic)) return l10n.t('Waiting for a topic that matches {0}', topic);
  if (completeness === 'complete') return l10n.t('Topic "{0}" does not exist.', topic);
  return l10n.t('Waiting for the topic {0}', topic);
}

/** Renders the table as an island (see `island.ts`), because it changes on every frame during scrolling. */
function renderTable(): TemplateResult | typeof nothing {
  const records = state.records.value;
  return records === null
    ? nothing
    : renderRecordTable({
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
