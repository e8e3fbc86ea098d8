/** The Groups tab: connects the view to its state, and provides its status line and keyboard shortcuts. */
import * as l10n from '@vscode/l10n';
import { html, type TemplateResult } from 'lit-html';
import { formatClock } from '../format.ts';
import { icon } from '../icons.ts';
import { practice, protocol, support } from '../practice/practiceState.ts';
import * as watched from '../practice/watchedGroup.ts';
import { draft } from '../publish/publishState.ts';
import * as frame from '../state.ts';
import type { View } from '../view.ts';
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
  if (group === undefined) {
    return html`<span>${l10n.t('No group selected')}</span>`;
  }
  const { at, coordinator, kind } = group.snapshot;
  const isShare = kind === 'share';
  const paused = watched.pausedGroup.value !== null;
  const stale = frame.error.value !== null;
  return html`<span
      >${icon(paused ? 'debug-pause' : stale ? 'history' : 'play')}${
        paused || stale || frame.cluster.value.shared !== undefined
          ? l10n.t('as of {0}', formatClock(at))
          : l10n.t('Live, updated every second')
      }</span
    >
    <span>${isShare ? l10n.t('Start offsets from the coordinator:') : l10n.t('Committed offsets from the coordinator:')} <b>${coordinator < 0 ? '–' : l10n.t('broker {0}', coordinator)}</b></span>
    <span class="grow"></span><span class="spare">${isShare ? l10n.t('Time lag: age of the oldest message that is not acknowledged yet') : l10n.t('Time lag: age of the oldest message that is not committed yet')}</span>`;
}
