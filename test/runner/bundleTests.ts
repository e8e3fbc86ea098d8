/** Maps source files to the tests that run them in a bundle or a child process, without importing them. */

/** `tests` is a pattern for `findTests`. */
export type TestMapping = readonly [paths: RegExp, tests: string];

/** These tests check the output that programs read, so they also run for a file that has unit tests. */
export const outputTests: readonly TestMapping[] = [
  [/^(src\/(cli|mcp|package|services\/lint)|test\/releases)\//, '{releases/*,unit/recordings}'],
  [/^src\/cli\/(admin|wait)\//, 'conformance/eddy/terminal{Admin,Progress}'],
  [/^src\/cli\/apply\//, 'conformance/eddy/applyCommand'],
  [/^src\/cli\/(broker|launch)\//, 'package/{brokerRegistry,clusterFile}'],
  [/^src\/cli\/completion\//, 'integration/cli/completion'],
  [/^src\/cli\/control\//, 'package/controlCommands'],
  [/^src\/cli\/doctor\//, 'package/{doctorNotes,findings}'],
  [/^src\/cli\/exec\//, 'package/exec*'],
  [/^src\/cli\/publish\//, 'conformance/eddy/{commandLine,publishFile}'],
  [/^src\/cli\/read\//, 'conformance/eddy/terminal{Decoding,Read}'],
  [/^src\/cli\/run\//, 'conformance/eddy/runCommand'],
  [/^src\/cli\/sample\//, 'package/sample'],
  [/^src\/cli\/trace\//, 'conformance/eddy/terminalTrace'],
  [/^src\/cli\/ui\//, 'package/ui'],
  [/^src\/(cli\/)?mcp\//, 'package/mcp*'],
  [/^src\/package\//, 'package/{resetAndSnapshots,startCluster,waitForGroup}'],
];

/** These tests are slow, so they run only for a file that no test imports. The first match applies. */
export const fallbackTests: readonly TestMapping[] = [
  [/^src\/extensionLauncher\.ts$/, 'package/extension'],
  [/^src\/analysis\/workspace\/(worker|analysis\/parser)/, 'e2e/lint'],
  [/^src\/(cluster\/server|services\/threads)\//, 'package/{startCluster,waitForGroup}'],
  [/^src\/services\/project\//, 'package/controlCommands'],
  [/^webview\/(styles\/)?(cluster|clients)/, 'browser/{cluster,clusterPicture}'],
  [/^webview\/(styles\/)?example/, 'browser/example'],
  [/^webview\/(styles\/)?flow/, 'browser/flow'],
  [/^webview\/(styles\/)?(assignment|chart|groups|practice|progress)/, 'browser/groups'],
  [/^webview\/(styles\/)?messages/, 'browser/messages'],
  [/^webview\/(styles\/)?publish/, 'browser/publish'],
  [/^webview\/(styles\/)?comparison/, 'e2e/leaders'],
  [/^webview\/learn\//, 'e2e/learn'],
  [/^webview\/valueEditor\//, 'browser/valueEditor'],
  [/^webview\//, 'browser/{page,viewStates}'],
];
