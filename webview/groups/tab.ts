/** The Groups view as the frame sees it: where its parts come from, its status line and keys. */
import { html, type TemplateResult } from 'lit-html';
import { fillPlaceholders } from '../../src/base/localizer.ts';
import type { PanelStrings } from '../../src/dashboard/dashboardProtocol.ts';
import { icon } from '../icons.ts';
import { practice, protocol, support } from '../practice/practiceState.ts';
import * as watched from '../practice/watchedGroup.ts';
import { draft } from '../publish/publishState.ts';
import * as frame from '../state.ts';
import type { View } from '../view.ts';
import { clock } from '../words.ts';
import { groupsModel, togglePause } from './groupsActions.ts';
import * as state from './groupsState.ts';
import { groupsView } from './groupsView.ts';

export const groupsTab: View = {
  ...groupsModel,
  label: (strings) => strings.tabGroups,
  template(strings) {
    const { topics, staleGroups } = frame.cluster.value;
    const firstTopic = topics.find((topic) => topic.name === draft.value.topic) ?? topics[0];
    return groupsView({
      strings,
      numbers: frame.numbers.value,
      cluster: frame.cluster.value,
      watch: watched.watch.value,
      practice: practice.value,
      protocol: protocol.value,
      support: support.value,
      group: watched.held.value ?? watched.live.value,
      failure: watched.failure.value,
      paused: watched.held.value !== null,
      theme: frame.theme.value,
      unit: state.unit.value,
      span: state.span.value,
      isSilent: staleGroups.includes(watched.watch.value.group) || frame.trouble.value?.source === 'poll',
      firstTopic: firstTopic?.name ?? '',
    });
  },
  status: groupsStatus,
  onKey(event) {
    if (event.key === ' ') {
      togglePause();
      return true;
    }
    return false;
  },
};

function groupsStatus(strings: PanelStrings): TemplateResult {
  const group = state.shown.value;
  if (group === undefined) {
    return html`<span>${strings.nothingWatched}</span>`;
  }
  const { at, coordinator, kind } = group.snapshot;
  const isShare = kind === 'share';
  const paused = watched.held.value !== null;
  const stale = frame.trouble.value !== null;
  return html`<span
      >${icon(paused ? 'debug-pause' : stale ? 'history' : 'play')}${
        paused || stale ? fillPlaceholders(strings.asOf, clock(at)) : strings.liveEverySecond
      }</span
    >
    <span>${isShare ? strings.queueCoordinator : strings.fromCoordinator} <b>${coordinator < 0 ? '–' : fillPlaceholders(strings.broker, coordinator)}</b></span>
    <span class="grow"></span><span class="spare">${isShare ? strings.queueBehindMeans : strings.behindMeans}</span>`;
}
