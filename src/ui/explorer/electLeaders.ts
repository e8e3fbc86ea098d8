/** Elect Preferred Leaders: of a topic's partitions, or of all, and says what came of it. */
import * as vscode from 'vscode';
import type { Words } from '../../base/words.ts';
import { toKafkaError } from '../../client/errors.ts';
import { electionText } from '../../sidebar/electionWords.ts';
import { mayWrite } from '../clusters/mayWrite.ts';
import type { TopicActionDependencies } from './topicActions.ts';

const viewId = 'eddy.explorer';

/** @param topicOf the topic of a row; undefined for the cluster's */
export function registerElectLeaders(
  { clusters, topicsChanged }: TopicActionDependencies,
  topicOf: (row: unknown) => string | undefined,
  words: Words,
): vscode.Disposable {
  return vscode.commands.registerCommand('eddy.cluster.electLeaders', async (row?: unknown) => {
    const service = (await clusters.ensure())?.service;
    if (service === undefined || !mayWrite(service)) return;
    try {
      const elected = await vscode.window.withProgress({ location: { viewId } }, () =>
        service.admin.electPreferredLeaders(topicOf(row)),
      );
      const { text, isWarning } = electionText(elected, words);
      if (isWarning) void vscode.window.showWarningMessage(text);
      else void vscode.window.showInformationMessage(text);
    } catch (error) {
      const { name, message } = toKafkaError(error);
      void vscode.window.showErrorMessage(`${name}: ${message}`);
    }
    await topicsChanged();
  });
}
