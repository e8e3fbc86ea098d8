/** Renders the menu of a broker's faults. */
import * as l10n from '@vscode/l10n';
import { html, nothing, type TemplateResult } from 'lit-html';
import type { BrokerSummary } from '../../src/views/dashboard/dashboardProtocol.ts';
import { type IconName, icon } from '../controls/icons.ts';
import { chooseFault, runBrokerAction } from './clusterActions.ts';
import * as state from './clusterState.ts';

const latencyOptionsMs = [200, 1_000];
/** The minimum distance between a menu and the edge of the dashboard. */
const menuMarginPx = 4;

/** Returns true if the broker has a fault that can be cleared. */
export function hasFault({ networkFault, faults }: BrokerSummary): boolean {
  return networkFault !== null || faults.length > 0;
}

interface MenuItem {
  readonly icon: IconName;
  readonly label: string;
  readonly description: string;
  onPress(): void;
}

export function renderBrokerMenu(broker: BrokerSummary): TemplateResult {
  const isOpen = state.openMenuBroker.value === broker.id;
  const label = l10n.t('Actions for broker {0}', broker.id);
  const toggle = ({ currentTarget }: MouseEvent): void => {
    const { right, bottom } = (currentTarget as HTMLElement).getBoundingClientRect();
    if (!isOpen) state.wasMenuOpenedWithoutPicture.value = !state.picture.value;
    state.openMenuBroker.value = isOpen ? null : broker.id;
    if (!isOpen) requestAnimationFrame(() => showMenu(right, bottom));
  };
  return html`<span class="menu" @focusout=${onFocusOut} @keydown=${onKey}>
    <button class="option" type="button" aria-haspopup="menu" aria-expanded=${isOpen ? 'true' : 'false'} aria-label=${label} title=${label} @click=${toggle}>${icon('ellipsis')}</button>
    ${
      isOpen
        ? html`<div class="drills" role="menu" popover="manual" aria-label=${label}>${buildMenuItems(
            broker,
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
 * edge of the picture.
 */
function showMenu(right: number, top: number): void {
  const element = document.querySelector<HTMLElement>('.drills');
  if (element === null) return;
  element.showPopover();
  element.style.left = `${Math.max(menuMarginPx, right - element.offsetWidth)}px`;
  element.style.top = `${Math.max(menuMarginPx, Math.min(top, innerHeight - menuMarginPx - element.offsetHeight))}px`;
  element.querySelector('button')?.focus();
}

function buildMenuItems(broker: BrokerSummary): readonly MenuItem[] {
  const { id: nodeId } = broker;
  const clearFaults: MenuItem = {
    icon: 'pass',
    label: l10n.t('Clear faults'),
    description: l10n.t('ends isolation, network latency, and request faults'),
    onPress: () => runBrokerAction({ type: 'healNode', nodeId }),
  };
  return [
    ...(hasFault(broker) ? [clearFaults] : []),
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
