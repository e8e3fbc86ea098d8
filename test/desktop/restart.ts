/**
 * The extension that tests a quit of the editor. `run.ts` opens the editor once for each step. This cannot be
 * an extension test like `smoke.ts`: after such a test, VS Code exits without its usual shutdown, and it
 * stores no workspace state.
 */
import assert from 'node:assert/strict';
import { writeFileSync } from 'node:fs';
import * as vscode from 'vscode';
import { consume, publish, startCluster } from './smoke.ts';

/** The content of the variable `EDDY_RESTART_STEP`, as JSON. */
export interface RestartStep {
  readonly action: 'publish' | 'consume';
  readonly value: string;
  /** Receives "passed", or the error. */
  readonly resultFile: string;
}

/** Quits while the cluster is running. With the default settings, only Eddy's deactivation saves the message. */
export async function activate(): Promise<void> {
  const step: RestartStep = JSON.parse(process.env.EDDY_RESTART_STEP ?? assert.fail('no step'));
  writeFileSync(step.resultFile, await runStep(step).then(() => 'passed', String));
  void vscode.commands.executeCommand('workbench.action.quit');
}

async function runStep({ action, value }: RestartStep): Promise<void> {
  await startCluster();
  await (action === 'publish' ? publish(value) : consume(value));
}
