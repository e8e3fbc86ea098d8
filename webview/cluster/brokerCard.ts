/**
 * Renders a broker's card and its fault menu. All cards have the same rows, so that they are easy to compare.
 */
import { html, nothing, type TemplateResult } from 'lit-html';
import { fillPlaceholders } from '../../src/base/localizer.ts';
import type {
  BrokerCard,
  ClusterView,
  DashboardStrings,
  ReplicaRole,
  TopicChips,
} from '../../src/dashboard/dashboardProtocol.ts';
import { button } from '../controls.ts';
import { type IconName, icon } from '../icons.ts';
import * as frame from '../state.ts';
import { chooseFault, runBrokerAction } from './clusterActions.ts';
import * as state from './clusterState.ts';

const latencyOptionsMs = [200, 1_000];
/** The minimum distance between a menu and the edge of the dashboard. */
const menuMarginPx = 4;

export function renderBrokerCard(
  card: BrokerCard,
  { isControllable, hasQuorum }: Pick<ClusterView, 'isControllable' | 'hasQuorum'>,
  strings: DashboardStrings,
): TemplateResult {
  const isRunning = card.state === 'running';
  return html`<article class="broker ${isRunning ? '' : 'down'}" aria-label=${fillPlaceholders(strings.brokerName, card.id)}>
    <header>
      ${icon('server')}<h2>${fillPlaceholders(strings.brokerName, card.id)}</h2>${renderState(card, strings)}
      ${card.controller ? html`<span class="fact">${icon('star-full')}${strings.controllerTag}</span>` : nothing}
      <span class="grow"></span>
      ${
        isControllable && !isRunning
          ? button({
              label: strings.startBroker,
              icon: 'play',
              appearance: 'primary',
              onPress: () => runBrokerAction({ type: 'startNode', nodeId: card.id }),
            })
          : nothing
      }
      ${isControllable && isRunning ? renderMenu(card, strings) : nothing}
    </header>
    <p class="where"><span class="muted cut">${card.address}</span>${renderFaultTags(card, strings)}</p>
    <dl>
      ${hasQuorum ? html`<div><dt>${strings.cardQuorum}</dt><dd>${formatQuorumRole(card, strings)}</dd></div>` : nothing}
      <div><dt>${strings.cardLeads}</dt><dd>${fillPlaceholders(strings.ofReplicas, card.leads, card.replicas)}</dd></div>
      <div><dt>${strings.cardInSync}</dt><dd>${fillPlaceholders(strings.ofReplicas, card.inSync, card.replicas)}</dd></div>
      ${isControllable ? html`<div><dt>${strings.cardRequests}</dt><dd>${formatRequestRate(card)}</dd></div>` : nothing}
    </dl>
    <div class="topics" tabindex="0" role="group" aria-label=${fillPlaceholders(strings.brokerName, card.id)}>
      ${card.topics.length === 0 ? html`<p class="muted">${strings.noReplicas}</p>` : card.topics.map((topic) => renderTopicRow(topic, strings))}
    </div>
  </article>`;
}

function renderState(card: BrokerCard, strings: DashboardStrings): TemplateResult {
  const labels = {
    running: strings.stateRunning,
    stopped: strings.stateStopped,
    killed: strings.stateKilled,
    unreachable: strings.stateUnreachable,
  };
  if (card.state !== 'running') {
    return html`<span class="fact bad">${icon('error')}${labels[card.state]}</span>`;
  }
  return card.networkFault?.kind === 'isolated'
    ? html`<span class="fact warn">${icon('warning')}${strings.isolatedTag}</span>`
    : html`<span class="fact ok">${icon('pass')}${labels.running}</span>`;
}

function renderFaultTags({ networkFault, faults }: BrokerCard, strings: DashboardStrings): TemplateResult {
  const tag = (text: string, title: string): TemplateResult =>
    html`<span class="tag" title=${title}>${icon('zap')}<span class="cut">${text}</span></span>`;
  const networkFaultLabel =
    networkFault?.kind === 'slow'
      ? fillPlaceholders(strings.slowTag, networkFault.delayMs)
      : networkFault && strings.isolatedTag;
  const [first] = faults;
  return html`${networkFaultLabel === null ? nothing : tag(networkFaultLabel, networkFaultLabel)}${
    first === undefined
      ? nothing
      : tag(
          faults.length === 1 ? first : fillPlaceholders(strings.faultsTag, faults.length),
          faults.join('\n'),
        )
  }`;
}

/** Returns true if the broker has a fault that can be cleared. */
export function hasFault({ networkFault, faults }: BrokerCard): boolean {
  return networkFault !== null || faults.length > 0;
}

function formatRequestRate({ state: brokerState, requestsPerSecond }: BrokerCard): string {
  if (brokerState !== 'running') return '–';
  return requestsPerSecond === null ? '…' : frame.numbers.value.rate(requestsPerSecond);
}

function formatQuorumRole(card: BrokerCard, strings: DashboardStrings): string {
  if (card.state !== 'running') return strings.quorumDown;
  if (card.controller) return strings.quorumIsLeader;
  return card.quorumLag === null
    ? strings.quorumUnknown
    : fillPlaceholders(strings.quorumBehind, card.quorumLag);
}

function renderTopicRow(topic: TopicChips, strings: DashboardStrings): TemplateResult {
  return html`<div class="trow"><span class="cut" title=${topic.name}><bdi>${topic.name}</bdi></span><span class="chips">${
    topic.partitions.length === 0
      ? html`<span class="muted">${formatReplicaCounts(topic, strings)}</span>`
      : topic.partitions.map(({ partition, role }) => renderChip(partition, role, strings))
  }</span></div>`;
}

/**
 * Formats the replica counts of a topic. They replace the chips (small badges) if the topic is internal or
 * has too many replicas on the broker.
 */
function formatReplicaCounts(
  { counts: { leads, follows, out } }: TopicChips,
  strings: DashboardStrings,
): string {
  return [
    { template: strings.countLeads, count: leads },
    { template: strings.countFollows, count: follows },
    { template: strings.countOut, count: out },
  ]
    .filter(({ count }) => count > 0)
    .map(({ template, count }) => fillPlaceholders(template, count))
    .join(', ');
}

/**
 * Renders a replica as a chip (a small badge). The role is recognizable without colour: a leader is filled
 * and labelled, an out-of-sync replica is dashed, and an offline one is dotted.
 */
export function renderChip(partition: number, role: ReplicaRole, strings: DashboardStrings): TemplateResult {
  const labels = {
    leads: strings.legendLeader,
    follows: strings.legendFollower,
    out: strings.legendOut,
    off: strings.legendOff,
  };
  const suffix = { leads: strings.legendLead, follows: '', out: '!', off: '–' }[role];
  const label = fillPlaceholders(strings.chipLabel, partition, labels[role]);
  return html`<span class="chip ${role}" title=${label}><span aria-hidden="true">${partition} ${suffix}</span><span class="vh">${label}</span></span>`;
}

interface MenuItem {
  readonly icon: IconName;
  readonly label: string;
  readonly description: string;
  onPress(): void;
}

function renderMenu(card: BrokerCard, strings: DashboardStrings): TemplateResult {
  const isOpen = state.openMenuBroker.value === card.id;
  const label = fillPlaceholders(strings.brokerMenu, card.id);
  const toggle = ({ currentTarget }: MouseEvent): void => {
    const { right, bottom } = (currentTarget as HTMLElement).getBoundingClientRect();
    state.openMenuBroker.value = isOpen ? null : card.id;
    if (!isOpen) requestAnimationFrame(() => showMenu(right, bottom));
  };
  return html`<span class="menu" @focusout=${onFocusOut} @keydown=${onKey}>
    <button class="option" type="button" aria-haspopup="menu" aria-expanded=${isOpen ? 'true' : 'false'} aria-label=${label} title=${label} @click=${toggle}>${icon('ellipsis')}</button>
    ${
      isOpen
        ? html`<div class="drills" role="menu" popover="manual" aria-label=${label}>${buildMenuItems(
            card,
            strings,
          ).map(
            (item) => html`<button type="button" role="menuitem" @click=${item.onPress}>
              ${icon(item.icon)}<span>${item.label}</span><span class="muted">${item.description}</span></button>`,
          )}</div>`
        : nothing
    }
  </span>`;
}

/**
 * Shows the menu within the viewport. The menu is a popover, because a normal element would be cut off at the
 * edge of the card area.
 */
function showMenu(right: number, top: number): void {
  const element = document.querySelector<HTMLElement>('.drills');
  if (element === null) return;
  element.showPopover();
  element.style.left = `${Math.max(menuMarginPx, right - element.offsetWidth)}px`;
  element.style.top = `${Math.max(menuMarginPx, Math.min(top, innerHeight - menuMarginPx - element.offsetHeight))}px`;
  element.querySelector('button')?.focus();
}

function buildMenuItems(card: BrokerCard, strings: DashboardStrings): readonly MenuItem[] {
  const { id: nodeId } = card;
  const clearFaults: MenuItem = {
    icon: 'pass',
    label: strings.actionClearFaults,
    description: strings.actionClearFaultsDetail,
    onPress: () => runBrokerAction({ type: 'healNode', nodeId }),
  };
  return [
    ...(hasFault(card) ? [clearFaults] : []),
    {
      icon: 'zap',
      label: strings.actionKill,
      description: strings.actionKillDetail,
      onPress: () => runBrokerAction({ type: 'killNode', nodeId }),
    },
    {
      icon: 'debug-stop',
      label: strings.actionStop,
      description: strings.actionStopDetail,
      onPress: () => runBrokerAction({ type: 'stopNode', nodeId }),
    },
    {
      icon: 'debug-disconnect',
      label: strings.actionIsolate,
      description: strings.actionIsolateDetail,
      onPress: () => runBrokerAction({ type: 'isolateNode', nodeId }),
    },
    ...latencyOptionsMs.map(
      (delayMs): MenuItem => ({
        icon: 'history',
        label: fillPlaceholders(strings.actionLatency, delayMs),
        description: strings.actionLatencyDetail,
        onPress: () => runBrokerAction({ type: 'slowNode', nodeId, delayMs }),
      }),
    ),
    {
      icon: 'warning',
      label: strings.actionInjectFault,
      description: strings.actionInjectFaultDetail,
      onPress: () => chooseFault(nodeId),
    },
  ];
}

function onFocusOut(event: FocusEvent): void {
  const container = event.currentTarget as HTMLElement;
  if (!container.contains(event.relatedTarget as Node | null)) state.openMenuBroker.value = null;
}

function onKey(event: KeyboardEvent): void {
  const items = [...(event.currentTarget as HTMLElement).querySelectorAll<HTMLElement>('.drills button')];
  const index = items.indexOf(document.activeElement as HTMLElement);
  const step = { ArrowDown: 1, ArrowUp: -1 }[event.key];
  if (event.key === 'Escape') {
    state.openMenuBroker.value = null;
    (event.currentTarget as HTMLElement).querySelector<HTMLElement>('button')?.focus();
  } else if (step !== undefined && items.length > 0) items.at((index + step) % items.length)?.focus();
  else return;
  event.preventDefault();
  event.stopPropagation();
}
