/** Renders the sentence above the picture, with the buttons that clear faults and fold the picture. */
import * as l10n from '@vscode/l10n';
import { html, nothing, type TemplateResult } from 'lit-html';
import type { ClusterView } from '../../src/views/dashboard/dashboardProtocol.ts';
import { type ButtonOptions, button, iconButton } from '../controls/controls.ts';
import { icon } from '../controls/icons.ts';
import { hasFault } from './brokerMenu.ts';
import { runBrokerAction } from './clusterActions.ts';
import * as state from './clusterState.ts';
import { describeHeadline } from './describeCluster.ts';
import { changeTarget } from './pictureTarget.ts';

const severityIcons = { warn: 'warning', bad: 'error' } as const;

export function renderHeadline(view: ClusterView): TemplateResult {
  const picture = state.picture.value;
  const sentence = describeHeadline(view, picture);
  const clearFaults = getClearFaultsAction(view);
  return html`<div class="cluster-headline">
    ${sentence?.severity === undefined ? nothing : icon(severityIcons[sentence.severity], sentence.severity)}
    <p class="grow">${sentence?.text}</p>
    ${renderOffer(picture?.topic, sentence?.offeredGroup)}
    ${clearFaults.disabled ? nothing : button(clearFaults)}${picture ? renderFoldButton() : nothing}
  </div>`;
}

export function getClearFaultsAction({ brokers, isRegistryUnavailable }: ClusterView): ButtonOptions {
  return {
    label: l10n.t('Clear all faults'),
    icon: 'sync',
    disabled: !brokers.some(hasFault) && isRegistryUnavailable !== true,
    onPress: () => runBrokerAction({ type: 'healAll' }),
  };
}

function renderOffer(topic: string | undefined, group: string | undefined): TemplateResult | typeof nothing {
  if (group === undefined) return nothing;
  return button({
    label: l10n.t('Switch group'),
    onPress() {
      changeTarget({ topic, group });
      // The button disappears.
      document.getElementById('cluster-topic')?.focus();
    },
  });
}

function renderFoldButton(): TemplateResult {
  const display = state.getDisplay();
  const isShown = display.value === 'picture';
  return iconButton({
    icon: isShown ? 'chevron-up' : 'chevron-down',
    label: isShown ? l10n.t('Fold picture') : l10n.t('Show picture'),
    onPress() {
      display.value = isShown ? 'folded' : 'picture';
    },
  });
}
