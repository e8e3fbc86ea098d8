/**
 * Renders how Kafka handles one fault with KRaft and with ZooKeeper. Each of the two is a lane (a horizontal
 * bar) on a time axis, and a table explains them.
 */
import { html, nothing, type TemplateResult } from 'lit-html';
import { keyed } from 'lit-html/directives/keyed.js';
import { fillPlaceholders } from '../../src/base/localizer.ts';
import type {
  BrokerAction,
  ClusterView,
  ComparedFault,
  Comparison,
  DashboardStrings,
  FaultComparison,
} from '../../src/dashboard/dashboardProtocol.ts';
import { dropdown } from '../controls.ts';
import { renderEmptyState } from '../emptyState.ts';
import { formatClock } from '../format.ts';
import * as frame from '../state.ts';
import { buildFaultRows, buildOutageRows, type ComparisonRow } from './comparisonRows.ts';
import * as state from './comparisonState.ts';
import { renderAxis, renderLane, renderLegend } from './lanes.ts';

type InjectFault = (request: BrokerAction) => void;

export function renderComparison(
  cluster: ClusterView,
  strings: DashboardStrings,
  injectFault: InjectFault,
): TemplateResult {
  const comparison = state.comparison.value;
  if (comparison === null) return html`<p class="muted nothing">${strings.loading}</p>`;
  const { scenario, sessionMs } = comparison;
  if (scenario === null) return renderNoFault(cluster, strings, injectFault);
  const numbers = frame.numbers.value;
  const rows =
    scenario.kind === 'fault' ? buildFaultRows(scenario, strings, numbers) : buildOutageRows(strings);
  return html`<div class="comparison" tabindex="0" role="group" aria-label=${strings.zookeeper}>
    ${renderAxis(scenario.endMs, numbers)}
    ${scenario.kind === 'fault' ? renderLane(strings.kraft, strings.tagMeasured, scenario.kraft, scenario.endMs, strings) : nothing}
    ${renderLane(strings.zookeeper, strings.tagModel, scenario.kind === 'fault' ? scenario.zookeeper : scenario, scenario.endMs, strings)}
    ${scenario.kind === 'fault' ? renderLegend(strings) : nothing}
    ${renderTable(rows, strings)}
    <p class="muted">${strings.notMeasured} ${scenario.kind === 'fault' ? fillPlaceholders(strings.modelAssumes, numbers.elapsed(sessionMs)) : nothing}</p>
    <p class="muted">${strings.whyNoZookeeper}</p>
  </div>`;
}

function renderNoFault(
  { brokers, leader }: ClusterView,
  strings: DashboardStrings,
  injectFault: InjectFault,
): TemplateResult {
  if (brokers.length < 2) return renderEmptyState({ message: strings.compareNeedsBrokers });
  const kill = () => injectFault({ type: 'killNode', nodeId: leader });
  const action = { label: strings.killController, icon: 'zap' as const, onPress: kill };
  return renderEmptyState({ message: strings.compareNothing, ...(leader < 0 ? {} : { action }) });
}

/** Renders the dropdown that selects the fault. The latest fault is the default. */
export function renderFaultPicker(strings: DashboardStrings): TemplateResult {
  const { faults = [], scenario = null } = state.comparison.value ?? {};
  const [latest, ...earlier] = faults;
  const newest = { value: 'latest', label: latest ? formatFaultOption(latest, strings) : strings.noFault };
  const picker = dropdown({
    label: strings.comparedFault,
    value: getSelectedValue(faults, scenario),
    options: [
      newest,
      ...earlier.map((fault) => ({ value: `${fault.at}`, label: formatFaultOption(fault, strings) })),
      { value: 'zookeeper', label: strings.zookeeperUnavailable },
    ],
    onChoose: (value) =>
      state.changeSelection({ fault: value === 'latest' || value === 'zookeeper' ? value : Number(value) }),
  });
  // Recreate the dropdown, because the Webview UI Toolkit keeps showing an option's old label.
  return html`${keyed(latest?.at, picker)}`;
}

function getSelectedValue(faults: Comparison['faults'], scenario: Comparison['scenario']): string {
  if (scenario?.kind === 'outage') return 'zookeeper';
  return scenario === null || scenario.fault.at === faults[0]?.at ? 'latest' : `${scenario.fault.at}`;
}

function formatFaultOption(
  { at, kind, broker, wasController }: ComparedFault,
  strings: DashboardStrings,
): string {
  const description = fillPlaceholders(
    kind === 'killNode' ? strings.eventKill : strings.eventIsolate,
    broker,
  );
  return `${description}${wasController ? ` (${strings.controllerTag})` : ''}, ${formatClock(at)}`;
}

function renderTable(rows: readonly ComparisonRow[], strings: DashboardStrings): TemplateResult {
  return html`<div class="compared" role="table" aria-label=${strings.zookeeper}>
    <div class="row head" role="row"><span role="columnheader"></span><span role="columnheader">${strings.kraft}</span><span role="columnheader">${strings.zookeeper}</span></div>
    ${rows.map(
      ({ name, kraft, zookeeper, partitionCount }) => html`<div class="row" role="row">
        <span role="rowheader" class="muted">${name}${partitionCount === undefined ? nothing : renderPartitionPicker(partitionCount, strings)}</span>
        <span role="cell"><span class="of" aria-hidden="true">${strings.kraft}</span><span>${kraft}</span></span>
        <span role="cell"><span class="of" aria-hidden="true">${strings.zookeeper}</span><span>${zookeeper}</span></span>
      </div>`,
    )}
  </div>`;
}

function renderPartitionPicker(
  selectedCount: FaultComparison['largeCluster']['partitions'],
  strings: DashboardStrings,
): TemplateResult {
  return dropdown({
    label: strings.rowLarge,
    value: `${selectedCount}`,
    options: [1_000, 10_000, 100_000].map((count) => ({
      value: `${count}`,
      label: fillPlaceholders(strings.largePartitions, frame.numbers.value.count(count)),
    })),
    onChoose: (value) => state.changeSelection({ partitions: Number(value) }),
  });
}
