/**
 * Registers the features that link topics and source code: code lenses, hovers, Find in Code and Topics in
 * This Workspace.
 */

import * as vscode from 'vscode';
import type { LiveCluster } from '../../clusters/live/liveCluster.ts';
import type { ClusterAccess } from '../clusters/clusterAccess.ts';
import type { Handlers } from '../commands/register.ts';
import type { NameSources } from '../naming/topicOccurrences.ts';
import { findInCode, goToCode } from './findInCode.ts';
import { TopicHover } from './topicHover.ts';
import { TopicLenses } from './topicLenses.ts';
import { TopicWatch } from './topicWatch.ts';
import { type KafkaView, WorkspaceTopics } from './workspaceTopics.ts';

export function registerTopicsInCode(
  context: vscode.ExtensionContext,
  live: LiveCluster,
  clusters: ClusterAccess,
  sources: NameSources,
  explorer: KafkaView,
) {
  const watch = new TopicWatch(live, clusters);
  const lenses = new TopicLenses(sources.names, watch);
  const view = new WorkspaceTopics(sources, explorer);
  context.subscriptions.push(
    watch,
    lenses,
    view,
    vscode.languages.registerCodeLensProvider({ pattern: '**' }, lenses),
    vscode.languages.registerHoverProvider({ pattern: '**' }, new TopicHover(sources, watch)),
  );
  return {
    ...view.commands,
    async 'eddy.topic.findInCode'({ topic, group }) {
      if (group !== undefined) await goToCode({ role: 'consumer', groupId: group, topic }, sources);
      else if (topic !== undefined) await findInCode(sources, topic);
    },
  } satisfies Handlers;
}
