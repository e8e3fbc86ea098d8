/**
 * The state of a group in words: what is known of it while its coordinator is silent is from earlier, and
 * never green.
 */
import { html, type TemplateResult } from 'lit-html';
import { fillPlaceholders } from '../../src/base/localizer.ts';
import type { GroupSnapshot, PanelStrings } from '../../src/dashboard/dashboardProtocol.ts';
import { type IconName, icon } from '../icons.ts';
import type { Numbers } from '../words.ts';

export function groupState(
  { state, rebalancingSince: since, at }: GroupSnapshot,
  isSilent: boolean,
  strings: PanelStrings,
  numbers: Numbers,
): TemplateResult {
  const { words, look, kind } = stateOf(state, strings);
  if (isSilent) {
    return html`<span class="fact state warn" title=${strings.coordinatorSilent}>${icon('history')}<span>${fillPlaceholders(strings.lastKnown, words)}</span></span>`;
  }
  const all =
    since === null ? words : fillPlaceholders(strings.rebalancingFor, words, numbers.duration(at - since));
  return html`<span class="fact state ${kind}">${icon(look)}<span>${all}</span></span>`;
}

interface StateLook {
  readonly words: string;
  readonly look: IconName;
  readonly kind: 'ok' | 'warn' | '';
}

/** Kafka's state names in words; a name this does not know is shown as it is. */
export function stateOf(state: string, strings: PanelStrings): StateLook {
  switch (state) {
    case 'Stable':
      return { words: strings.stateStable, look: 'pass', kind: 'ok' };
    case 'PreparingRebalance':
      return { words: strings.statePreparing, look: 'sync', kind: 'warn' };
    case 'CompletingRebalance':
      return { words: strings.stateCompleting, look: 'sync', kind: 'warn' };
    case 'Assigning':
      return { words: strings.stateAssigning, look: 'sync', kind: 'warn' };
    case 'Reconciling':
      return { words: strings.stateReconciling, look: 'sync', kind: 'warn' };
    case 'NotReady':
      return { words: strings.stateNotReady, look: 'warning', kind: 'warn' };
    case 'Empty':
      return { words: strings.stateEmpty, look: 'history', kind: '' };
    case 'Dead':
      return { words: strings.stateDead, look: 'circle-slash', kind: '' };
    default:
      return { words: state, look: 'history', kind: '' };
  }
}
