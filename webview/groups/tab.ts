/** The Groups tab: connects the view to its state, and provides its status line and keyboard shortcuts. */
import * as l10n from '@vscode/l10n';
import { html, nothing, type TemplateResult } from 'lit-html';
import { icon } from '../controls/icons.ts';
import { formatClock } from '../format/format.ts';
import { practice, protocol, support } from '../practice/practiceState.ts';
import * as watched from '../practice/watchedGroup.ts';
import { draft } from '../publish/publishState.ts';
import * as frame from '../state/state.ts';
import type { View } from '../state/view.ts';
import { describeConsumers } from './describeConsumers.ts';
import { groupsModel, togglePause } from './groupsActions.ts';
import * as state from './groupsState.ts';
import { renderGroupsView } from './groupsView.ts';

export const groupsTab: View = {
  ...groupsModel,
  label: () => l10n.t('Groups'),
  template() {
    const { topics, staleGroups } = frame.cluster.value;
    const firstTopic = topics.find((topic) => topic.name === draft.value.topic) ?? topics[0];
    return renderGroupsView({
      numbers: frame.numbers.value,
      cluster: frame.cluster.value,
      watch: watched.watch.value,
      practice: practice.value,
      protocol: protocol.value,
      support: support.value,
      group: watched.pausedGroup.value ?? watched.live.value,
      failure: watched.failure.value,
      findings: state.findings.value?.findings ?? [],
      isDiagnosisPaused: state.findings.value?.isPaused ?? false,
      paused: watched.pausedGroup.value !== null,
      theme: frame.theme.value,
      practiceOpenFor: state.practiceOpenFor.value,
      unit: state.unit.value,
      span: state.span.value,
      isStale: staleGroups.includes(watched.watch.value.group) || frame.error.value?.source === 'poll',
      firstTopic: firstTopic?.name ?? '',
    });
  },
  mainControl: () => '#group',
  status: renderStatus,
  onKey(event) {
    if (event.key === ' ') {
      togglePause();
      return true;
    }
    return false;
  },
};

function renderStatus(): TemplateResult {
  const group = state.shownGroup.value;
  if (group === undefined) return html``;
  const { snapshot } = group;
  const consumers = describeConsumers(snapshot);
  return html`<span class="grow"><b class="cut" title=${consumers}>${consumers}</b></span>${renderAge(snapshot.at)}`;
}

/** Renders the time of data that is not updated every second. */
function renderAge(at: number): TemplateResult | typeof nothing {
  const isPaused = watched.pausedGroup.value !== null;
  if (!isPaused && frame.error.value === null && frame.cluster.value.shared === undefined) return nothing;
  return html`<span>${icon(isPaused ? 'debug-pause' : 'history')}${l10n.t('as of {0}', formatClock(at))}</span>`;
}
