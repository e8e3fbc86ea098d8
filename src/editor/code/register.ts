/**
 * Registers the features that link topics and source code: code lenses, hovers, Find in Code and Topics in
 * This Workspace.
 */

import * as vscode from 'vscode';
import type { LiveCluster } from '../../services/clusters/live/liveCluster.ts';
import type { LiveFlow } from '../../views/dashboard/flow/liveFlow.ts';
import type { ClusterAccess } from '../clusters/clusterAccess.ts';
import type { LensPacer } from '../common/lensPacer.ts';
import type { TreePanes } from '../explorer/treePane.ts';
import type { NameSources } from '../naming/topicOccurrences.ts';
import type { WorkspacePayloads } from '../naming/workspacePayloads.ts';
import { findInCodeCommands } from './findInCode.ts';
import { ListenerLenses } from './listenerLenses.ts';
import { ListenerStates } from './listenerStates.ts';
import { TopicHover } from './topicHover.ts';
import { TopicLenses } from './topicLenses.ts';
import { TopicWatch } from './topicWatch.ts';
import { type KafkaView, WorkspaceTopics } from './workspaceTopics.ts';

interface CodeDependencies {
  readonly live: LiveCluster;
  readonly liveFlow: LiveFlow;
  readonly clusters: ClusterAccess;
  readonly explorer: KafkaView;
  readonly payloads: WorkspacePayloads;
  readonly lensPacer: LensPacer;
  readonly treePanes: TreePanes;
}

export function registerTopicsInCode(
  context: vscode.ExtensionContext,
  { live, liveFlow, clusters, explorer, payloads, lensPacer, treePanes }: CodeDependencies,
  sources: NameSources,
) {
  const watch = new TopicWatch(live, clusters, liveFlow);
  const listeners = new ListenerStates(sources.names, liveFlow);
  const lenses = new TopicLenses(sources.names, watch, listeners);
  const listenerLenses = new ListenerLenses(sources.names, clusters, payloads);
  lensPacer.add({ pattern: '**' }, lenses);
  // VS Code shows the lenses of the latest provider first, and a narrow editor cuts off the last ones.
  lensPacer.add({ pattern: '**' }, listenerLenses);
  const view = new WorkspaceTopics(sources, explorer, liveFlow, treePanes);
  context.subscriptions.push(
    watch,
    lenses,
    view,
    listenerLenses,
    vscode.languages.registerHoverProvider({ pattern: '**' }, new TopicHover(sources, watch, listeners)),
  );
  return { ...view.commands, ...findInCodeCommands(sources, liveFlow) };
}
