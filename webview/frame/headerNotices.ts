/** Renders the conditions of the cluster that every view shows. */
import * as l10n from '@vscode/l10n';
import { html, type TemplateResult } from 'lit-html';
import { describeFullCluster } from '../../src/base/kafka/limitStatus.ts';
import type { FaultNotice } from '../../src/views/dashboard/dashboardProtocol.ts';
import { icon } from '../controls/icons.ts';
import { openView } from '../state/actions.ts';
import * as state from '../state/state.ts';
import { describeFault } from '../texts/describeFault.ts';

/** Renders the injected faults in the header. The button opens Cluster, which can clear them. */
export function renderHeaderNotices(): readonly TemplateResult[] {
  const notices = state.notices.value.filter((notice) => notice.kind === 'faults');
  return notices.map(describeFaults).map(
    ({ text, details }) => html`<button
      class="header-notice warn fact"
      type="button"
      title=${details.join('\n')}
      @click=${() => openView('cluster')}
    >${icon('zap')}<span class="cut">${text}</span></button>`,
  );
}

/** Renders the cause and the remedies of a full cluster, for which the header has no room. */
export function renderFullBanner(): readonly TemplateResult[] {
  const notices = state.notices.value.filter((notice) => notice.kind === 'full');
  const reader = 'acquireVsCodeApi' in window ? 'editor' : 'cli';
  return notices.map(
    ({ full }) =>
      html`<div class="full-cluster" role="alert">${icon('warning', 'warn')}<span>${describeFullCluster(full, reader, l10n)}</span></div>`,
  );
}

function describeFaults({ brokers, isRegistryUnavailable }: FaultNotice): {
  text: string;
  details: readonly string[];
} {
  // A fault that was injected into all brokers counts once.
  const labels = new Set<string>();
  const details: string[] = [];
  const add = (label: string, detail = label): void => {
    labels.add(label);
    details.push(detail);
  };
  for (const { id, networkFault, faults } of brokers) {
    for (const label of faults.map(describeFault)) add(label, `${l10n.t('Broker {0}', id)}: ${label}`);
    if (networkFault?.kind === 'isolated') add(l10n.t('Broker {0} isolated', id));
    if (networkFault?.kind === 'slow')
      add(l10n.t('Broker {0}: {1} ms network latency added', id, networkFault.delayMs));
  }
  if (isRegistryUnavailable) add(l10n.t('Schema registry made unavailable'));
  const text = labels.size === 1 ? l10n.t('Fault: {0}', ...labels) : l10n.t('{0} faults', labels.size);
  return { text, details };
}
