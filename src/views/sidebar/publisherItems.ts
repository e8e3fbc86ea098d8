/** Builds the rows of the applications that an Eddy cluster has observed publishing to a topic. */

import type { FormattingLocalizer } from '../../base/formattingLocalizer.ts';
import type { ClientSummary, TopicWrites } from '../../cluster/diagnosis/clientList.ts';
import { joinLabels } from './labels.ts';
import type { TreeNode } from './tree.ts';

export interface PublisherNames {
  /** Returns the programs that publish with this client ID, if they are known. */
  listPublishers(topic: string, clientId: string): readonly string[];
}

const maxRowsPerTopic = 10;

/** Returns a function that gives the rows of one topic. Connected publishers come first. */
export function topicPublisherNodes(
  clients: readonly ClientSummary[],
  l10n: FormattingLocalizer,
  programs?: PublisherNames,
): (topic: string) => readonly TreeNode[] {
  const byTopic = new Map<string, { client: ClientSummary; writes: TopicWrites }[]>();
  for (const client of clients.filter(({ family }) => family !== 'eddy')) {
    for (const writes of client.writes)
      byTopic.set(writes.topic, [...(byTopic.get(writes.topic) ?? []), { client, writes }]);
  }
  return (topic) => {
    const publishers = byTopic.get(topic) ?? [];
    const rows = publishers
      .slice(0, maxRowsPerTopic)
      .map(({ client, writes }) => publisherNode(client, writes, programs, l10n));
    const omittedCount = publishers.length - rows.length;
    return omittedCount === 0 ? rows : [...rows, moreNode(topic, omittedCount, l10n)];
  };
}

function publisherNode(
  client: ClientSummary,
  writes: TopicWrites,
  programs: PublisherNames | undefined,
  l10n: FormattingLocalizer,
): TreeNode {
  const { clientId, family, library, version, lastError } = client;
  const { topic, acks, isIdempotent, isConnected } = writes;
  const clientName = clientId || l10n.t('(no client ID)');
  const label = programs?.listPublishers(topic, clientId).join(', ') || clientName;
  const description = joinLabels([
    l10n.t('publisher'),
    isConnected ? formatRate(writes, l10n) : l10n.t('disconnected'),
  ]);
  return {
    id: `publisher ${topic} ${JSON.stringify([clientId, family, library, version])}`,
    target: { topic },
    view: {
      label,
      description,
      tooltip: [
        joinLabels([clientName, `${library} ${version}`.trim() || undefined]),
        l10n.t(
          'Messages sent: {0}, the last at {1}',
          l10n.count(writes.messageCount),
          l10n.time(writes.lastSentAt),
        ),
        joinLabels([`acks=${acks === -1 ? 'all' : acks}`, isIdempotent ? l10n.t('idempotent') : undefined]),
        ...(lastError?.topic === topic
          ? [l10n.t('Last error: {0} at {1}', lastError.error, l10n.time(lastError.at))]
          : []),
      ].join('\n'),
      icon: 'send',
      ...(!isConnected && { color: 'disabledForeground' }),
      context: 'publisher',
      collapsible: 'none',
      accessibilityLabel: joinLabels([label, description]),
    },
    children: [],
  };
}

function formatRate({ messagesPerSecond }: TopicWrites, l10n: FormattingLocalizer): string {
  if (messagesPerSecond === 0) return l10n.t('idle');
  return l10n.t('{0}/s', messagesPerSecond < 0.5 ? '<1' : l10n.count(Math.round(messagesPerSecond)));
}

function moreNode(topic: string, omittedCount: number, l10n: FormattingLocalizer): TreeNode {
  const label = l10n.t('More publishers: {0}', l10n.count(omittedCount));
  const tooltip = l10n.t('To see all of them, select Clients in the Cluster view.');
  return {
    id: `publishers ${topic} more`,
    target: { topic },
    view: {
      label,
      tooltip,
      icon: 'ellipsis',
      context: 'publisher',
      collapsible: 'none',
      accessibilityLabel: label,
    },
    children: [],
  };
}
