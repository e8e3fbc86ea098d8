/** Renders a broker: a header with its state, roles and actions, above its replicas or details. */
import * as l10n from '@vscode/l10n';
import { html, nothing, type TemplateResult } from 'lit-html';
import type { BrokerSummary, ClusterView } from '../../src/views/dashboard/dashboardProtocol.ts';
import { button } from '../controls/controls.ts';
import { type IconName, icon } from '../controls/icons.ts';
import * as frame from '../state/state.ts';
import { renderBrokerMenu } from './brokerMenu.ts';
import { runBrokerAction } from './clusterActions.ts';
import * as state from './clusterState.ts';

export function renderBroker(
  broker: BrokerSummary,
  view: ClusterView,
  body?: TemplateResult,
): TemplateResult {
  const isRunning = broker.state === 'running';
  const name = l10n.t('Broker {0}', broker.id);
  const facts = body === undefined ? formatLeaderCount(broker.leads) : describeEndpoint(broker);
  return html`<article class="broker ${isRunning ? '' : 'down'}" aria-label=${name}>
    <header>
      <h2 title=${broker.address}>${name}</h2>${renderState(broker)}${renderFaults(broker)}
      ${isRunning ? renderRoles(broker) : nothing}
      <span class="muted cut broker-facts"><span>${isRunning ? facts : nothing}</span></span>
      ${view.isControllable ? renderAction(broker) : nothing}
    </header>
    ${body}
  </article>`;
}

export function formatLeaderCount(count: number): string {
  return count === 1 ? l10n.t('leader of 1 partition') : l10n.t('leader of {0} partitions', count);
}

export function describeEndpoint({ address, state: brokerState, requestsPerSecond }: BrokerSummary): string {
  if (brokerState !== 'running' || requestsPerSecond === null) return address;
  return `${address} · ${l10n.t('{0} requests/s', frame.numbers.value.rate(requestsPerSecond))}`;
}

function renderFact(style: string, name: IconName, text: string, title = text): TemplateResult {
  return html`<span class="fact ${style}" title=${title}>${icon(name)}<span class="cut">${text}</span></span>`;
}

function renderState(broker: BrokerSummary): TemplateResult {
  if (broker.state === 'running') return html`<span class="vh">${l10n.t('running')}</span>`;
  const labels = { stopped: l10n.t('stopped'), killed: l10n.t('killed'), unreachable: l10n.t('unreachable') };
  return renderFact('bad', 'error', labels[broker.state]);
}

function renderFaults({ networkFault, faults }: BrokerSummary): TemplateResult | typeof nothing {
  const labels = [...faults];
  if (networkFault?.kind === 'isolated') labels.unshift(l10n.t('isolated'));
  if (networkFault?.kind === 'slow') labels.unshift(l10n.t('latency +{0} ms', networkFault.delayMs));
  if (labels.length === 0) return nothing;
  return renderFact('warn fault', 'zap', labels.join(', '), labels.join('\n'));
}

function renderRoles({ id, controller }: BrokerSummary): readonly TemplateResult[] {
  const group = state.picture.value?.group;
  const roles: TemplateResult[] = [];
  if (controller) roles.push(renderFact('controller', 'star-full', l10n.t('controller')));
  if (group?.coordinator === id)
    roles.push(
      renderFact('coordinator', 'flag', l10n.t('coordinator'), l10n.t('coordinator of {0}', group.name)),
    );
  return roles;
}

function renderAction(broker: BrokerSummary): TemplateResult {
  if (broker.state === 'running') return renderBrokerMenu(broker);
  const onPress = (): void => runBrokerAction({ type: 'startNode', nodeId: broker.id });
  return button({ label: l10n.t('Start'), icon: 'play', appearance: 'primary', onPress });
}
