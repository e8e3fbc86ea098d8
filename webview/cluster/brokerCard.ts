/** One broker as a card: the same rows for each, so that cards compare as columns; its menu of drills. */
import { html, nothing, type TemplateResult } from 'lit-html';
import { fillPlaceholders } from '../../src/base/localizer.ts';
import type {
  BrokerCard,
  ClusterView,
  PanelStrings,
  ReplicaRole,
  TopicChips,
} from '../../src/dashboard/dashboardProtocol.ts';
import { button } from '../controls.ts';
import { type IconName, icon } from '../icons.ts';
import * as frame from '../state.ts';
import { chooseFault, drill } from './clusterActions.ts';
import * as state from './clusterState.ts';

const delays = [200, 1_000];
/** Between a menu and the edge of the panel, in px. */
const menuMargin = 4;

export function brokerCard(
  card: BrokerCard,
  { embedded, hasQuorum }: Pick<ClusterView, 'embedded' | 'hasQuorum'>,
  strings: PanelStrings,
): TemplateResult {
  const runs = card.state === 'running';
  return html`<article class="broker ${runs ? '' : 'down'}" aria-label=${fillPlaceholders(strings.brokerName, card.id)}>
    <header>
      ${icon('server')}<h2>${fillPlaceholders(strings.brokerName, card.id)}</h2>${stateWord(card, strings)}
      ${card.controller ? html`<span class="fact">${icon('star-full')}${strings.controllerTag}</span>` : nothing}
      <span class="grow"></span>
      ${
        embedded && !runs
          ? button({
              label: strings.startBroker,
              icon: 'play',
              appearance: 'primary',
              onPress: () => drill({ type: 'startNode', nodeId: card.id }),
            })
          : nothing
      }
      ${embedded && runs ? menu(card, strings) : nothing}
    </header>
    <p class="where"><span class="muted cut">${card.address}</span>${drillTags(card, strings)}</p>
    <dl>
      ${hasQuorum ? html`<div><dt>${strings.cardQuorum}</dt><dd>${quorumWords(card, strings)}</dd></div>` : nothing}
      <div><dt>${strings.cardLeads}</dt><dd>${fillPlaceholders(strings.ofReplicas, card.leads, card.replicas)}</dd></div>
      <div><dt>${strings.cardInSync}</dt><dd>${fillPlaceholders(strings.ofReplicas, card.inSync, card.replicas)}</dd></div>
      ${embedded ? html`<div><dt>${strings.cardRequests}</dt><dd>${rate(card)}</dd></div>` : nothing}
    </dl>
    <div class="topics" tabindex="0" role="group" aria-label=${fillPlaceholders(strings.brokerName, card.id)}>
      ${card.topics.length === 0 ? html`<p class="muted">${strings.noReplicas}</p>` : card.topics.map((topic) => topicRow(topic, strings))}
    </div>
  </article>`;
}

function stateWord(card: BrokerCard, strings: PanelStrings): TemplateResult {
  const words = {
    running: strings.stateRunning,
    stopped: strings.stateStopped,
    killed: strings.stateKilled,
    unreachable: strings.stateUnreachable,
  };
  if (card.state !== 'running') {
    return html`<span class="fact bad">${icon('error')}${words[card.state]}</span>`;
  }
  return card.networkFault?.kind === 'isolated'
    ? html`<span class="fact warn">${icon('warning')}${strings.isolatedTag}</span>`
    : html`<span class="fact ok">${icon('pass')}${words.running}</span>`;
}

function drillTags({ networkFault: active, faults }: BrokerCard, strings: PanelStrings): TemplateResult {
  const tag = (words: string, title: string): TemplateResult =>
    html`<span class="tag" title=${title}>${icon('zap')}<span class="cut">${words}</span></span>`;
  const network =
    active?.kind === 'slow'
      ? fillPlaceholders(strings.slowTag, active.delayMs)
      : active && strings.isolatedTag;
  const [first] = faults;
  return html`${network === null ? nothing : tag(network, network)}${
    first === undefined
      ? nothing
      : tag(
          faults.length === 1 ? first : fillPlaceholders(strings.faultsTag, faults.length),
          faults.join('\n'),
        )
  }`;
}

/** Whether anything is done to it that can be ended. */
export function isDrilled({ networkFault: active, faults }: BrokerCard): boolean {
  return active !== null || faults.length > 0;
}

function rate({ state: is, requestsPerSecond }: BrokerCard): string {
  if (is !== 'running') return '–';
  return requestsPerSecond === null ? '…' : frame.numbers.value.rate(requestsPerSecond);
}

function quorumWords(card: BrokerCard, strings: PanelStrings): string {
  if (card.state !== 'running') return strings.quorumDown;
  if (card.controller) return strings.quorumIsLeader;
  return card.quorumLag === null
    ? strings.quorumUnknown
    : fillPlaceholders(strings.quorumBehind, card.quorumLag);
}

function topicRow(topic: TopicChips, strings: PanelStrings): TemplateResult {
  return html`<div class="trow"><span class="cut" title=${topic.name}><bdi>${topic.name}</bdi></span><span class="chips">${
    topic.partitions.length === 0
      ? html`<span class="muted">${countWords(topic, strings)}</span>`
      : topic.partitions.map(({ partition, role }) => chip(partition, role, strings))
  }</span></div>`;
}

/** Of a topic with too many partitions for a chip each. */
function countWords({ counts: { leads, follows, out } }: TopicChips, strings: PanelStrings): string {
  return [
    { words: strings.countLeads, count: leads },
    { words: strings.countFollows, count: follows },
    { words: strings.countOut, count: out },
  ]
    .filter(({ count }) => count > 0)
    .map(({ words, count }) => fillPlaceholders(words, count))
    .join(', ');
}

/**
 * Never by colour alone: the leader is filled and says so, who is out of sync is dashed, who is off is
 * dotted.
 */
export function chip(partition: number, role: ReplicaRole, strings: PanelStrings): TemplateResult {
  const words = {
    leads: strings.legendLeader,
    follows: strings.legendFollower,
    out: strings.legendOut,
    off: strings.legendOff,
  };
  const shown = { leads: strings.legendLead, follows: '', out: '!', off: '–' }[role];
  const label = fillPlaceholders(strings.chipLabel, partition, words[role]);
  return html`<span class="chip ${role}" title=${label}><span aria-hidden="true">${partition} ${shown}</span><span class="vh">${label}</span></span>`;
}

interface MenuItem {
  readonly icon: IconName;
  readonly label: string;
  readonly means: string;
  onPress(): void;
}

function menu(card: BrokerCard, strings: PanelStrings): TemplateResult {
  const isOpen = state.menuOf.value === card.id;
  const label = fillPlaceholders(strings.drillMenu, card.id);
  const toggle = ({ currentTarget }: MouseEvent): void => {
    const { right, bottom } = (currentTarget as HTMLElement).getBoundingClientRect();
    state.menuOf.value = isOpen ? null : card.id;
    if (!isOpen) requestAnimationFrame(() => showMenu(right, bottom));
  };
  return html`<span class="menu" @focusout=${leave} @keydown=${onKey}>
    <button class="option" type="button" aria-haspopup="menu" aria-expanded=${isOpen ? 'true' : 'false'} aria-label=${label} title=${label} @click=${toggle}>${icon('ellipsis')}</button>
    ${
      isOpen
        ? html`<div class="drills" role="menu" popover="manual" aria-label=${label}>${itemsFor(
            card,
            strings,
          ).map(
            (item) => html`<button type="button" role="menuitem" @click=${item.onPress}>
              ${icon(item.icon)}<span>${item.label}</span><span class="muted">${item.means}</span></button>`,
          )}</div>`
        : nothing
    }
  </span>`;
}

/** Above everything, as the cards would cut it off, and inside the panel. */
function showMenu(right: number, top: number): void {
  const menu = document.querySelector<HTMLElement>('.drills');
  if (menu === null) return;
  menu.showPopover();
  menu.style.left = `${Math.max(menuMargin, right - menu.offsetWidth)}px`;
  menu.style.top = `${Math.max(menuMargin, Math.min(top, innerHeight - menuMargin - menu.offsetHeight))}px`;
  menu.querySelector('button')?.focus();
}

function itemsFor(card: BrokerCard, strings: PanelStrings): readonly MenuItem[] {
  const { id: nodeId } = card;
  const heal: MenuItem = {
    icon: 'pass',
    label: strings.drillHeal,
    means: strings.drillHealMeans,
    onPress: () => drill({ type: 'healNode', nodeId }),
  };
  return [
    ...(isDrilled(card) ? [heal] : []),
    {
      icon: 'zap',
      label: strings.drillKill,
      means: strings.drillKillMeans,
      onPress: () => drill({ type: 'killNode', nodeId }),
    },
    {
      icon: 'debug-stop',
      label: strings.drillStop,
      means: strings.drillStopMeans,
      onPress: () => drill({ type: 'stopNode', nodeId }),
    },
    {
      icon: 'debug-disconnect',
      label: strings.drillIsolate,
      means: strings.drillIsolateMeans,
      onPress: () => drill({ type: 'isolateNode', nodeId }),
    },
    ...delays.map(
      (delayMs): MenuItem => ({
        icon: 'history',
        label: fillPlaceholders(strings.drillSlow, delayMs),
        means: strings.drillSlowMeans,
        onPress: () => drill({ type: 'slowNode', nodeId, delayMs }),
      }),
    ),
    {
      icon: 'warning',
      label: strings.drillFault,
      means: strings.drillFaultMeans,
      onPress: () => chooseFault(nodeId),
    },
  ];
}

function leave(event: FocusEvent): void {
  const inside = event.currentTarget as HTMLElement;
  if (!inside.contains(event.relatedTarget as Node | null)) state.menuOf.value = null;
}

function onKey(event: KeyboardEvent): void {
  const all = [...(event.currentTarget as HTMLElement).querySelectorAll<HTMLElement>('.drills button')];
  const at = all.indexOf(document.activeElement as HTMLElement);
  const step = { ArrowDown: 1, ArrowUp: -1 }[event.key];
  if (event.key === 'Escape') {
    state.menuOf.value = null;
    (event.currentTarget as HTMLElement).querySelector<HTMLElement>('button')?.focus();
  } else if (step !== undefined && all.length > 0) all.at((at + step) % all.length)?.focus();
  else return;
  event.preventDefault();
  event.stopPropagation();
}
