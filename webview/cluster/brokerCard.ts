/**
 * Renders a broker's card and its fault menu. All cards have the same rows, so that they are easy to compare.
 */
import * as l10n from '@vscode/l10n';
import { html, nothing, type TemplateResult } from 'lit-html';
import type {
  BrokerCard,
  ClusterView,
  ReplicaRole,
  TopicChips,
} from '../../src/views/dashboard/dashboardProtocol.ts';
import { button } from '../controls/controls.ts';
import { type IconName, icon } from '../controls/icons.ts';
import * as frame from '../state/state.ts';
import { chooseFault, runBrokerAction } from './clusterActions.ts';
import * as state from './clusterState.ts';

const latencyOptionsMs = [200, 1_000];
/** The minimum distance between a menu and the edge of the dashboard. */
const menuMarginPx = 4;

export function renderBrokerCard(
  card: BrokerCard,
  { isControllable, hasQuorum }: Pick<ClusterView, 'isControllable' | 'hasQuorum'>,
): TemplateResult {
  const isRunning = card.state === 'running';
  const countsHint = l10n.t('Internal topics are not counted.');
  return html`<article class="broker ${isRunning ? '' : 'down'}" aria-label=${l10n.t('Broker {0}', card.id)}>
    <header>
      ${icon('server')}<h2>${l10n.t('Broker {0}', card.id)}</h2>${renderState(card)}
      ${card.controller ? html`<span class="fact controller" title=${l10n.t('controller')}>${icon('star-full')}<span class="cut">${l10n.t('controller')}</span></span>` : nothing}
      <span class="grow"></span>
      ${isRunning ? html`<span class="muted cut leadership" title=${countsHint}>${formatLeaderCount(card.leads)}</span>` : nothing}
      ${
        isControllable && !isRunning
          ? button({
              label: l10n.t('Start'),
              icon: 'play',
              appearance: 'primary',
              onPress: () => runBrokerAction({ type: 'startNode', nodeId: card.id }),
            })
          : nothing
      }
      ${isControllable && isRunning ? renderMenu(card) : nothing}
    </header>
    <p class="where"><span class="muted cut">${card.address}</span>${renderFaultTags(card)}</p>
    <dl>
      ${hasQuorum ? html`<div><dt>${l10n.t('Quorum')}</dt><dd>${formatQuorumRole(card)}</dd></div>` : nothing}
      <div title=${countsHint}><dt>${l10n.t('Leader')}</dt><dd>${formatPartitionCount(card.leads)}</dd></div>
      <div title=${countsHint}><dt>${l10n.t('In sync')}</dt><dd>${l10n.t('{0} of {1}', card.inSync, card.replicas)}</dd></div>
      ${isControllable ? html`<div><dt>${l10n.t('Requests/s')}</dt><dd>${formatRequestRate(card)}</dd></div>` : nothing}
    </dl>
    <div class="topics" tabindex="0" role="group" aria-label=${l10n.t('Broker {0}', card.id)}>
      ${card.topics.length === 0 ? html`<p class="muted">${l10n.t('no replicas')}</p>` : card.topics.map((topic) => renderTopicRow(topic))}
    </div>
  </article>`;
}

function renderState(card: BrokerCard): TemplateResult {
  const labels = {
    running: l10n.t('running'),
    stopped: l10n.t('stopped'),
    killed: l10n.t('killed'),
    unreachable: l10n.t('unreachable'),
  };
  if (card.state !== 'running') {
    return html`<span class="fact bad">${icon('error')}${labels[card.state]}</span>`;
  }
  return card.networkFault?.kind === 'isolated'
    ? html`<span class="fact warn">${icon('warning')}${l10n.t('isolated')}</span>`
    : html`<span class="fact ok">${icon('pass')}${labels.running}</span>`;
}

function renderFaultTags({ networkFault, faults }: BrokerCard): TemplateResult {
  const tag = (text: string, title: string): TemplateResult =>
    html`<span class="tag" title=${title}>${icon('zap')}<span class="cut">${text}</span></span>`;
  const networkFaultLabel =
    networkFault?.kind === 'slow'
      ? l10n.t('latency +{0} ms', networkFault.delayMs)
      : networkFault && l10n.t('isolated');
  const [first] = faults;
  return html`${networkFaultLabel === null ? nothing : tag(networkFaultLabel, networkFaultLabel)}${
    first === undefined
      ? nothing
      : tag(faults.length === 1 ? first : l10n.t('{0} faults', faults.length), faults.join('\n'))
  }`;
}

/** Returns true if the broker has a fault that can be cleared. */
export function hasFault({ networkFault, faults }: BrokerCard): boolean {
  return networkFault !== null || faults.length > 0;
}

function formatPartitionCount(count: number): string {
  return count === 1 ? l10n.t('1 partition') : l10n.t('{0} partitions', count);
}

function formatLeaderCount(count: number): string {
  return count === 1 ? l10n.t('leader of 1 partition') : l10n.t('leader of {0} partitions', count);
}

function formatRequestRate({ state: brokerState, requestsPerSecond }: BrokerCard): string {
  if (brokerState !== 'running') return '–';
  return requestsPerSecond === null ? '…' : frame.numbers.value.rate(requestsPerSecond);
}

function formatQuorumRole(card: BrokerCard): string {
  if (card.state !== 'running') return l10n.t('unreachable');
  if (card.controller) return l10n.t('leader');
  return card.quorumLag === null ? l10n.t('unknown') : l10n.t('voter, lag {0}', card.quorumLag);
}

function renderTopicRow(topic: TopicChips): TemplateResult {
  return html`<div class="trow"><span class="cut" title=${topic.name}><bdi>${topic.name}</bdi></span><span class="chips">${
    topic.partitions.length === 0
      ? html`<span class="muted">${formatReplicaCounts(topic)}</span>`
      : topic.partitions.map(({ partition, role }) => renderChip(partition, role))
  }</span></div>`;
}

/**
 * Formats the replica counts of a topic. They replace the chips (small badges) if the topic is internal or
 * has too many replicas on the broker.
 */
function formatReplicaCounts({ counts: { leads, follows, out } }: TopicChips): string {
  const parts: string[] = [];
  if (leads > 0) parts.push(formatLeaderCount(leads));
  if (follows === 1) parts.push(l10n.t('follower of 1 partition'));
  if (follows > 1) parts.push(l10n.t('follower of {0} partitions', follows));
  if (out > 0) parts.push(l10n.t('{0} out of sync', out));
  return parts.join(', ');
}

/**
 * Renders a replica as a chip (a small badge). The role is recognizable without colour: a leader is filled
 * and labelled, an out-of-sync replica is dashed, and an offline one is dotted.
 */
export function renderChip(partition: number, role: ReplicaRole): TemplateResult {
  const labels = {
    leads: l10n.t('leader'),
    follows: l10n.t('follower'),
    out: l10n.t('out of sync'),
    off: l10n.t('offline'),
  };
  const suffix = { leads: labels.leads, follows: '', out: '!', off: '–' }[role];
  const label = l10n.t('partition {0}: {1}', partition, labels[role]);
  return html`<span class="chip ${role}" title=${label}><span aria-hidden="true">P${partition} ${suffix}</span><span class="vh">${label}</span></span>`;
}

interface MenuItem {
  readonly icon: IconName;
  readonly label: string;
  readonly description: string;
  onPress(): void;
}

function renderMenu(card: BrokerCard): TemplateResult {
  const isOpen = state.openMenuBroker.value === card.id;
  const label = l10n.t('Actions for broker {0}', card.id);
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

function buildMenuItems(card: BrokerCard): readonly MenuItem[] {
  const { id: nodeId } = card;
  const clearFaults: MenuItem = {
    icon: 'pass',
    label: l10n.t('Clear faults'),
    description: l10n.t('ends isolation, network latency, and request faults'),
    onPress: () => runBrokerAction({ type: 'healNode', nodeId }),
  };
  return [
    ...(hasFault(card) ? [clearFaults] : []),
    {
      icon: 'zap',
      label: l10n.t('Kill'),
      description: l10n.t('stops without a clean shutdown, like a crash'),
      onPress: () => runBrokerAction({ type: 'killNode', nodeId }),
    },
    {
      icon: 'debug-stop',
      label: l10n.t('Stop'),
      description: l10n.t('moves its partition leaders to other brokers first'),
      onPress: () => runBrokerAction({ type: 'stopNode', nodeId }),
    },
    {
      icon: 'debug-disconnect',
      label: l10n.t('Isolate'),
      description: l10n.t('disconnects it from the other brokers, but not from clients'),
      onPress: () => runBrokerAction({ type: 'isolateNode', nodeId }),
    },
    ...latencyOptionsMs.map(
      (delayMs): MenuItem => ({
        icon: 'history',
        label: l10n.t('Add {0} ms network latency', delayMs),
        description: l10n.t('delays each message between it and the other brokers'),
        onPress: () => runBrokerAction({ type: 'slowNode', nodeId, delayMs }),
      }),
    ),
    {
      icon: 'warning',
      label: l10n.t('Inject fault…'),
      description: l10n.t('client requests fail, are delayed, or get no response'),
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
