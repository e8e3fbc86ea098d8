/** Renders the details that replace the picture on request: the quorum, and the topics of each broker. */
import * as l10n from '@vscode/l10n';
import { html, nothing, type TemplateResult } from 'lit-html';
import type { BrokerSummary, BrokerTopic, ClusterView } from '../../src/views/dashboard/dashboardProtocol.ts';
import { describeEndpoint, formatLeaderCount, renderBroker } from './brokerBox.ts';
import { describeMajority } from './describeCluster.ts';

export function renderBrokerDetails(view: ClusterView): TemplateResult {
  return html`<div class="broker-list detailed">
    <p class="facts quorum">
      ${renderFact(l10n.t('controller'), formatQuorumLeader(view))}
      ${view.epoch < 0 ? nothing : renderFact(l10n.t('epoch'), String(view.epoch))}
      ${view.voters.length === 0 ? nothing : renderFact(l10n.t('voters'), view.voters.join(', '))}
      <span>${describeMajority(view)?.text}</span>
    </p>
    ${view.brokers.map((broker) => renderBroker(broker, view, renderDetails(broker, view)))}
  </div>`;
}

function renderFact(label: string, value: string): TemplateResult {
  return html`<span class="fact"><span>${label}:</span> ${value}</span>`;
}

function renderDetails(broker: BrokerSummary, { hasQuorum }: ClusterView): TemplateResult {
  const topics = broker.topics.map(
    (topic) =>
      html`<p class="broker-topic"><span>${topic.name}</span><span class="muted">${describeReplicas(topic)}</span></p>`,
  );
  return html`<div class="broker-details" tabindex="0" role="group" aria-label=${l10n.t('Broker {0}', broker.id)}>
    <p class="facts" title=${l10n.t('Internal topics are not counted.')}>
      <span>${describeEndpoint(broker)}</span>
      ${hasQuorum ? renderFact(l10n.t('Quorum'), formatQuorumRole(broker)) : nothing}
      <span>${formatLeaderCount(broker.leads)}</span>
      ${renderFact(l10n.t('In sync'), l10n.t('{0} of {1}', broker.inSync, broker.replicas))}
    </p>
    ${broker.faults.map((fault) => html`<p class="warn">${fault}</p>`)}
    ${topics.length === 0 ? html`<p class="muted">${l10n.t('no replicas')}</p>` : topics}
  </div>`;
}

/** Formats the quorum leader as "broker 1", or as "node 1" if it is a dedicated controller. */
function formatQuorumLeader({ leader, isLeaderForbidden, brokers }: ClusterView): string {
  if (isLeaderForbidden) return l10n.t('unknown: needs Describe on the cluster');
  if (leader < 0) return '–';
  return brokers.some(({ id }) => id === leader) ? l10n.t('broker {0}', leader) : l10n.t('node {0}', leader);
}

function formatQuorumRole({ state, controller, quorumLag }: BrokerSummary): string {
  if (state !== 'running') return l10n.t('unreachable');
  if (controller) return l10n.t('leader');
  return quorumLag === null ? l10n.t('unknown') : l10n.t('voter, lag {0}', quorumLag);
}

/** Lists the partitions by role, or counts them if the host has omitted the list. */
function describeReplicas({ partitions, counts }: BrokerTopic): string {
  if (partitions.length === 0) return formatReplicaCounts(counts);
  const labels = {
    leads: l10n.t('leader'),
    follows: l10n.t('follower'),
    out: l10n.t('out of sync'),
    off: l10n.t('offline'),
  };
  const parts = Object.entries(labels).flatMap(([role, label]) => {
    const names = partitions
      .filter((replica) => replica.role === role)
      .map(({ partition }) => `P${partition}`);
    return names.length === 0 ? [] : `${label} ${names.join(', ')}`;
  });
  return parts.join(' · ');
}

function formatReplicaCounts({ leads, follows, out }: BrokerTopic['counts']): string {
  const parts: string[] = [];
  if (leads > 0) parts.push(formatLeaderCount(leads));
  if (follows === 1) parts.push(l10n.t('follower of 1 partition'));
  if (follows > 1) parts.push(l10n.t('follower of {0} partitions', follows));
  if (out > 0) parts.push(l10n.t('{0} out of sync', out));
  return parts.join(', ');
}
