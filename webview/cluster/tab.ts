/**
 * The Cluster view as the frame sees it: quorum, broker cards, timeline and requests, its status line and
 * keys.
 */
import { html, nothing, type TemplateResult } from 'lit-html';
import { live } from 'lit-html/directives/live.js';
import { fillPlaceholders } from '../../src/base/localizer.ts';
import type { ClusterView, PanelStrings } from '../../src/dashboard/dashboardProtocol.ts';
import { comparisonView, faultChoice } from '../comparison/comparisonView.ts';
import { button, checkbox, choice, iconButton } from '../controls.ts';
import { icon } from '../icons.ts';
import * as frame from '../state.ts';
import type { View } from '../view.ts';
import { clock } from '../words.ts';
import { brokerCard, chip, isDrilled } from './brokerCard.ts';
import { clusterModel, drill, exportEvents, show, toggleHold } from './clusterActions.ts';
import * as state from './clusterState.ts';
import { requestTable, timeline } from './timeline.ts';
import { transactions } from './transactions.ts';

export const clusterTab: View = {
  ...clusterModel,
  label: (strings) => strings.tabCluster,
  template(strings) {
    const view = state.view.value;
    return view === null
      ? html`<div class="main" id="view" role="tabpanel" aria-labelledby="tab-cluster"></div>`
      : html`<div class="bar" role="toolbar" aria-label=${strings.clusterToolbar} data-region>${toolbar(view, strings)}</div>
          <div class="main cluster-view" id="view" role="tabpanel" aria-labelledby="tab-cluster">
            ${transactions(strings)}
            <section class="cards ${view.embedded ? '' : 'alone'}" aria-label=${strings.brokerCards} data-region>${view.brokers.map((card) => brokerCard(card, view, strings))}</section>
            <section class="story" aria-label=${strings.timeline} data-region>${view.embedded ? story(view, strings) : nothing}</section>
          </div>`;
  },
  status: clusterStatus,
  onKey(event) {
    if (state.shows.value === 'zookeeper') return false;
    if (event.key === ' ') {
      toggleHold();
      return true;
    }
    if (event.key === '/') {
      document.getElementById('cluster-filter')?.focus();
      return true;
    }
    return false;
  },
};

function toolbar(view: ClusterView, strings: PanelStrings): TemplateResult {
  const hasDrills = view.brokers.some(isDrilled);
  return html`<span class="fact"><span class="muted">${view.hasQuorum ? strings.quorumLeader : strings.controllerTag}</span> ${quorumLeader(view, strings)}</span>
    ${view.epoch < 0 ? nothing : html`<span class="fact"><span class="muted">${strings.quorumEpoch}</span> ${view.epoch}</span>`}
    ${view.voters.length === 0 ? nothing : html`<span class="fact"><span class="muted">${strings.quorumVoters}</span> ${view.voters.join(', ')}</span>${majority(view, strings)}`}
    <span class="legend spare">${(['leads', 'follows', 'out', 'off'] as const).map((role, index) => {
      const words = [strings.legendLeader, strings.legendFollower, strings.legendOut, strings.legendOff];
      return html`<span class="fact">${chip(index, role, strings)}<span class="muted">${words[index]}</span></span>`;
    })}</span>
    ${
      view.embedded
        ? html`<span class="end">${button({
            label: strings.endAllDrills,
            icon: 'sync',
            disabled: !hasDrills,
            onPress: () => drill({ type: 'healAll' }),
          })}</span>`
        : nothing
    }`;
}

/** A controller may be a node of its own, which is no broker. */
function quorumLeader({ leader, isLeaderForbidden, brokers }: ClusterView, strings: PanelStrings): string {
  if (isLeaderForbidden) return strings.quorumRefused;
  if (leader < 0) return '–';
  return fillPlaceholders(
    brokers.some(({ id }) => id === leader) ? strings.broker : strings.quorumNode,
    leader,
  );
}

function majority({ voters, unresponsiveVoters }: ClusterView, strings: PanelStrings): TemplateResult {
  const alive = voters.length - unresponsiveVoters.length;
  const needed = Math.floor(voters.length / 2) + 1;
  if (alive < needed) {
    return html`<span class="fact bad">${icon('error')}${fillPlaceholders(strings.majorityLost, alive, voters.length)}</span>`;
  }
  return alive === needed && voters.length > 1
    ? html`<span class="fact warn">${icon('warning')}${fillPlaceholders(strings.majorityNone, alive, voters.length)}</span>`
    : html`<span class="fact ok">${icon('pass')}${fillPlaceholders(strings.majoritySpare, alive, voters.length, alive - needed)}</span>`;
}

function story(view: ClusterView, strings: PanelStrings): TemplateResult {
  const shows = state.shows.value;
  const lists = { timeline, requests: requestTable };
  return html`<div class="story-bar ${shows}">
      ${choice({
        label: strings.whatToShow,
        options: [
          { value: 'timeline', label: strings.timeline },
          { value: 'requests', label: strings.requests },
          { value: 'zookeeper', label: strings.zookeeper },
        ],
        value: state.shows.value,
        onChoose: show,
      })}
      ${shows === 'zookeeper' ? faultChoice(strings) : listTools(shows, strings)}
    </div>
    ${shows === 'zookeeper' ? comparisonView(view, strings, drill) : lists[shows](strings)}`;
}

function listTools(list: 'timeline' | 'requests', strings: PanelStrings): TemplateResult {
  const isTimeline = list === 'timeline';
  return html`<span class="field">${icon('filter')}<input
        id="cluster-filter"
        aria-label=${strings.recordsFilter}
        placeholder=${isTimeline ? strings.filterEvents : strings.filterRequests}
        spellcheck="false"
        .value=${live(state.filter.value)}
        @input=${(event: Event) => {
          state.filter.value = (event.target as HTMLInputElement).value;
        }}
      /></span>
      ${
        isTimeline
          ? html`<span class="muted cut spare">${strings.newestFirst}</span>`
          : checkbox({
              label: strings.hideRoutine,
              checked: state.hidesRoutine.value,
              onChange: (checked) => {
                state.hidesRoutine.value = checked;
              },
            })
      }
      <span class="grow"></span>
      ${heldWords(strings)}
      ${iconButton({ icon: 'export', label: strings.exportEvents, onPress: () => exportEvents(list) })}
      ${iconButton({
        icon: state.held.value === null ? 'debug-pause' : 'play',
        label: state.held.value === null ? strings.pause : strings.goOn,
        onPress: toggleHold,
      })}`;
}

function heldWords(strings: PanelStrings): TemplateResult | typeof nothing {
  const held = state.held.value;
  if (held === null) return nothing;
  const [now, then] =
    state.shows.value === 'timeline'
      ? [state.events.value, held.events]
      : [state.requests.value, held.requests];
  const newer =
    then.length === 0 ? now.length : now.length - 1 - now.lastIndexOf(then[then.length - 1] as never);
  return html`<span class="muted">${fillPlaceholders(strings.heldNewer, newer)}</span>`;
}

function clusterStatus(strings: PanelStrings): TemplateResult {
  const view = state.view.value;
  if (view === null) return html`<span>${strings.loading}</span>`;
  return html`${health(view, strings)}
    ${view.withoutLeader === 0 ? nothing : html`<span class="bad">${icon('error')}${fillPlaceholders(strings.withoutLeader, view.withoutLeader)}</span>`}
    ${view.underReplicated === 0 ? nothing : html`<span class="warn">${icon('warning')}${fillPlaceholders(strings.underReplicated, view.underReplicated)}</span>`}
    ${view.moving === 0 ? nothing : html`<span>${icon('sync')}${fillPlaceholders(strings.moving, view.moving)}</span>`}
    <span class="grow"></span><span class="spare">${footnote(view, strings)}</span>`;
}

function footnote({ embedded }: ClusterView, strings: PanelStrings): string {
  if (!embedded) return strings.remoteNoDrills;
  return state.shows.value === 'zookeeper' ? strings.defaultTimeouts : strings.keepsEvents;
}

/** Of what is old, or cannot change, nobody can say that all is well. */
function health(view: ClusterView, strings: PanelStrings): TemplateResult | typeof nothing {
  const trouble = frame.trouble.value;
  const majority = frame.cluster.value.withoutMajority
    ? html`<span class="bad">${icon('error')}${strings.noMajority}</span>`
    : nothing;
  if (trouble?.source === 'poll') {
    return html`${majority}<span>${icon('history')}${fillPlaceholders(strings.asOf, clock(trouble.since))}</span>`;
  }
  if (majority !== nothing) return majority;
  const isWell = view.underReplicated + view.withoutLeader + view.moving === 0;
  return isWell ? html`<span>${icon('pass')}${strings.allHealthy}</span>` : nothing;
}
