/** Builds the getting-started rows of a new cluster. */

import type { FormattingLocalizer } from '../../base/formattingLocalizer.ts';
import type { TopicInfo } from '../../client/model.ts';
import { isUserTopic } from '../../formats/naming/derivedTopics.ts';
import { noticeNode } from './notices.ts';
import type { ItemView, TreeNode } from './tree.ts';

/** Once the cluster has a user topic, only the step to connect remains, until an application connects. */
export function nextStepNodes(
  topics: readonly TopicInfo[],
  hasSeenApplication: boolean | undefined,
  bootstrapServers: readonly string[],
  isSecured: boolean,
  l10n: FormattingLocalizer,
): readonly TreeNode[] {
  const servers = bootstrapServers.join(',');
  const connectStep = stepNode('connect', {
    // Clients of a secured cluster need more settings than the bootstrap servers.
    ...(isSecured
      ? { label: l10n.t('Connect your application'), icon: 'code', command: 'eddy.cluster.showClientSetup' }
      : {
          label: l10n.t('Copy address for your app'),
          tooltip: l10n.t('Copies {0}. Use this value as bootstrap.servers in your application.', servers),
          icon: 'copy',
          command: 'eddy.cluster.copyBootstrapServers',
        }),
  });
  if (topics.some(isUserTopic)) {
    // The row must not flash while the clients are still unknown.
    return hasSeenApplication === false ? [connectStep] : [];
  }
  return [
    stepNode('create', {
      label: l10n.t('Create a topic'),
      icon: 'add',
      command: 'eddy.topic.create',
    }),
    connectStep,
    stepNode('example', {
      label: l10n.t('Start with an example'),
      tooltip: l10n.t('Creates a topic with 20 messages/s and a slow consumer.'),
      icon: 'play',
      command: 'eddy.example.start',
    }),
  ];
}

function stepNode(
  id: string,
  view: Pick<ItemView, 'label' | 'icon' | 'command'> & Partial<ItemView>,
): TreeNode {
  return { ...noticeNode(id, { context: 'next', ...view }), id: `next ${id}` };
}
