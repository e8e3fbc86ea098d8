/**
 * The rule that a command cannot read or change the selected cluster. It receives a `CommandCluster`, because
 * the selection can change during each of its prompts.
 */

import { withoutComments } from './tidyRules.ts';

/** The files of `src/editor` that select a cluster at the user's request. */
const selectingFiles = [
  'clusters/remoteCommands',
  'clusters/startCommands',
  'clusters/windowClusters',
  // The dashboard has a list of the clusters.
  'dashboard/createSession',
  'dashboard/dashboardPanel',
  // The example and the lessons start the embedded cluster.
  'dashboard/exampleCommands',
  'learn/register',
].map((name) => `src/editor/${name}.ts`);

/** This file gives each command its cluster. */
const wrapperFile = 'src/editor/commands/register.ts';

export function findSelectionUses(path: string, text: string): string[] {
  if (selectingFiles.includes(path) || path === wrapperFile) return [];
  if (text.includes("/windowClusters.ts'")) return [`${path} may not select a cluster`];
  const isCommandCode = /\/commands\/(?:register|targets|commandCluster)\.ts'/.test(text);
  const code = withoutComments(text).replace(/'[^'\n]*'/g, '');
  // The name also finds the selection in an object of dependencies.
  if (!isCommandCode || !/\b(?:ClusterAccess|clusters)\b/.test(code)) return [];
  return [`${path} contains a command, which must use its CommandCluster instead of the selection`];
}
