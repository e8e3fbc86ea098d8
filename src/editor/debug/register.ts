/** Connects the debuggers of all languages to the local cluster. */
import * as vscode from 'vscode';
import { errorMessage } from '../../base/errors.ts';
import type { HoldScope } from '../../cluster/server/control.ts';
import type { LocalCluster } from '../clusters/localCluster.ts';
import { getTerminalVariables } from '../project/terminalVariables.ts';
import { addLaunchVariables } from './addLaunchVariables.ts';
import { DebugTargetTracker } from './debugTargetTracker.ts';
import { PausedSessions } from './pausedSessions.ts';
import { waitForLaunchVariables } from './waitForLaunchVariables.ts';

const holdSetting = 'eddy.cluster.holdPausedClients';
const allDebuggers = '*';

export function registerDebugging(
  local: LocalCluster,
  log: vscode.LogOutputChannel,
): readonly vscode.Disposable[] {
  const sessions = new PausedSessions(updateHold);
  const targetTracker = new DebugTargetTracker(updateHold);
  function getHoldScope(): HoldScope {
    if (!vscode.workspace.getConfiguration().get(holdSetting, true)) return 'none';
    return sessions.isAnyPaused ? 'all' : 'debuggedProcesses';
  }
  function updateHold(): void {
    local.embedded?.holdPausedClients(getHoldScope(), targetTracker.targets).catch((error: unknown) => {
      log.error(`could not send the debugger's state to the cluster: ${errorMessage(error)}`);
    });
  }
  return [
    vscode.debug.registerDebugAdapterTrackerFactory(allDebuggers, sessions),
    vscode.debug.registerDebugAdapterTrackerFactory(allDebuggers, targetTracker),
    vscode.debug.onDidTerminateDebugSession((session) => {
      sessions.remove(session);
      targetTracker.remove(session);
    }),
    // A cluster starts without a hold, even during a pause.
    local.onDidChangeConnection(updateHold),
    vscode.workspace.onDidChangeConfiguration((event) => {
      if (event.affectsConfiguration(holdSetting)) updateHold();
    }),
    vscode.debug.registerDebugConfigurationProvider(allDebuggers, {
      async resolveDebugConfigurationWithSubstitutedVariables(folder, configuration, token) {
        try {
          if (!(await waitForLaunchVariables(local, configuration, log, token))) return undefined;
          return await addLaunchVariables(
            configuration,
            getTerminalVariables(local),
            folder?.uri.fsPath ?? '',
          );
        } catch (error) {
          log.warn(`"${configuration.name}" starts without the cluster's variables: ${errorMessage(error)}`);
          return configuration;
        }
      },
    }),
  ];
}
