/**
 * Renders how Kafka handles one fault with KRaft and with ZooKeeper. Each of the two is a lane (a horizontal
 * bar) on a time axis, and a table explains them.
 */
import * as l10n from '@vscode/l10n';
import { html, nothing, type TemplateResult } from 'lit-html';
import type {
  BrokerAction,
  ClusterView,
  ComparedFault,
  Comparison,
  FaultComparison,
} from '../../src/views/dashboard/dashboardProtocol.ts';
import { dropdown, keyedDropdown } from '../controls/controls.ts';
import { renderEmptyState } from '../controls/emptyState.ts';
import { formatClock } from '../format/format.ts';
import * as frame from '../state/state.ts';
import { buildFaultRows, buildOutageRows, type ComparisonRow } from './comparisonRows.ts';
import * as state from './comparisonState.ts';
import { renderAxis, renderLane, renderLegend } from './lanes.ts';

type InjectFault = (request: BrokerAction) => void;

export function renderComparison(cluster: ClusterView, injectFault: InjectFault): TemplateResult {
  const comparison = state.comparison.value;
  if (comparison === null) return html`<p class="muted nothing">${l10n.t('Loading the cluster…')}</p>`;
  const { scenario, sessionMs } = comparison;
  if (scenario === null) return renderNoFault(cluster, injectFault);
  const numbers = frame.numbers.value;
  const rows = scenario.kind === 'fault' ? buildFaultRows(scenario, numbers) : buildOutageRows();
  return html`<div class="comparison" tabindex="0" role="group" aria-label=${l10n.t('ZooKeeper')}>
    ${renderAxis(scenario.endMs, numbers)}
    ${scenario.kind === 'fault' ? renderLane(l10n.t('KRaft'), l10n.t('measured'), scenario.kraft, scenario.endMs) : nothing}
    ${renderLane(l10n.t('ZooKeeper'), l10n.t('model'), scenario.kind === 'fault' ? scenario.zookeeper : scenario, scenario.endMs)}
    ${scenario.kind === 'fault' ? renderLegend() : nothing}
    ${renderTable(rows)}
    <p class="muted">${l10n.t('The ZooKeeper lane is a model of Kafka 3.9, not a measurement.')} ${scenario.kind === 'fault' ? l10n.t('It assumes a running ZooKeeper, the session timeout of this cluster ({0}), 2 ms per request, and 10 requests at a time.', numbers.elapsed(sessionMs)) : nothing}</p>
    <p class="muted">${l10n.t('Kafka 4 has removed ZooKeeper. With KRaft, there is no second system to run, and a new controller does not have to read all metadata first.')}</p>
  </div>`;
}

function renderNoFault({ brokers, leader }: ClusterView, injectFault: InjectFault): TemplateResult {
  if (brokers.length < 2)
    return renderEmptyState({ message: l10n.t('The comparison needs at least 2 brokers.') });
  const kill = () => injectFault({ type: 'killNode', nodeId: leader });
  const action = { label: l10n.t('Kill the controller'), icon: 'zap' as const, onPress: kill };
  return renderEmptyState({
    message: l10n.t('Kill the controller to see how this cluster and a cluster with ZooKeeper react.'),
    ...(leader < 0 ? {} : { action }),
  });
}

/** Renders the dropdown that selects the fault. The latest fault is the default. */
export function renderFaultPicker(): TemplateResult {
  const { faults = [], scenario = null } = state.comparison.value ?? {};
  const [latest, ...earlier] = faults;
  const newest = { value: 'latest', label: latest ? formatFaultOption(latest) : l10n.t('No fault yet') };
  // Recreate the dropdown, because the Webview UI Toolkit keeps showing an option's old label.
  return keyedDropdown(latest?.at, {
    label: l10n.t('Fault'),
    value: getSelectedValue(faults, scenario),
    options: [
      newest,
      ...earlier.map((fault) => ({ value: `${fault.at}`, label: formatFaultOption(fault) })),
      { value: 'zookeeper', label: l10n.t('ZooKeeper unavailable') },
    ],
    onChoose: (value) =>
      state.changeSelection({ fault: value === 'latest' || value === 'zookeeper' ? value : Number(value) }),
  });
}

function getSelectedValue(faults: Comparison['faults'], scenario: Comparison['scenario']): string {
  if (scenario?.kind === 'outage') return 'zookeeper';
  return scenario === null || scenario.fault.at === faults[0]?.at ? 'latest' : `${scenario.fault.at}`;
}

function formatFaultOption({ at, kind, broker, wasController }: ComparedFault): string {
  const description =
    kind === 'killNode' ? l10n.t('Broker {0} killed', broker) : l10n.t('Broker {0} isolated', broker);
  return `${description}${wasController ? ` (${l10n.t('controller')})` : ''}, ${formatClock(at)}`;
}

function renderTable(rows: readonly ComparisonRow[]): TemplateResult {
  return html`<div class="compared" role="table" aria-label=${l10n.t('ZooKeeper')}>
    <div class="row head" role="row"><span role="columnheader"></span><span role="columnheader">${l10n.t('KRaft')}</span><span role="columnheader">${l10n.t('ZooKeeper')}</span></div>
    ${rows.map(
      ({ name, kraft, zookeeper, partitionCount }) => html`<div class="row" role="row">
        <span role="rowheader" class="muted">${name}${partitionCount === undefined ? nothing : renderPartitionPicker(partitionCount)}</span>
        <span role="cell"><span class="of" aria-hidden="true">${l10n.t('KRaft')}</span><span>${kraft}</span></span>
        <span role="cell"><span class="of" aria-hidden="true">${l10n.t('ZooKeeper')}</span><span>${zookeeper}</span></span>
      </div>`,
    )}
  </div>`;
}

function renderPartitionPicker(selectedCount: FaultComparison['largeCluster']['partitions']): TemplateResult {
  return dropdown({
    label: l10n.t('Large cluster'),
    value: `${selectedCount}`,
    options: [1_000, 10_000, 100_000].map((count) => ({
      value: `${count}`,
      label: l10n.t('{0} partitions', frame.numbers.value.count(count)),
    })),
    onChoose: (value) => state.changeSelection({ partitions: Number(value) }),
  });
}
