/**
 * Runs Test Explorer requests on one cluster. Files run one at a time, because they share topics and
 * brokers.
 */

import * as vscode from 'vscode';
import { TaskQueue } from '../../base/async/taskQueue.ts';
import { errorMessage } from '../../base/errors.ts';
import { escapeUnprintable } from '../../base/text/textWidth.ts';
import { getClusterName } from '../../client/clusterName.ts';
import type { ClusterService } from '../../client/clusterService.ts';
import { followTopic } from '../../client/produce/send/sendSettings.ts';
import { listActions } from '../../services/run/actions.ts';
import { getDebugVariables } from '../../services/run/debugVariables.ts';
import type { BrokerControl } from '../../services/run/faults.ts';
import { type ActionResult, countTests, resultLines, resultText } from '../../services/run/outcome.ts';
import type { RunContext } from '../../services/run/runContext.ts';
import { notRunResult, runFile } from '../../services/run/runFile.ts';
import { filesToRun, planFile } from '../../services/run/testPlan.ts';
import type { CommandCluster, CommandConnection } from '../commands/commandCluster.ts';
import { parseDocument } from '../common/blocks.ts';
import { readWorkspaceSchemaChoices } from '../common/schemaChoices.ts';
import { showDialog } from '../common/showNotice.ts';
import { windowZones } from '../common/timeZone.ts';
import { vsCodeDialogs } from '../common/vsCodeDialogs.ts';
import { confirmSideEffect } from '../kafkaFiles/confirmSideEffect.ts';
import type { WorkspaceEnvironments } from '../kafkaFiles/environments.ts';
import { getFileAccess } from '../schemas/encoders.ts';
import type { Debugging } from './debugging.ts';
import type { TestTree } from './testTree.ts';

interface TestRunDependencies {
  readonly controller: vscode.TestController;
  readonly tree: TestTree;
  readonly debugging: Debugging;
  readonly environments: WorkspaceEnvironments;
}

interface Session {
  readonly request: vscode.TestRunRequest;
  readonly run: vscode.TestRun;
  readonly cluster: CommandCluster;
  readonly connection: CommandConnection;
  readonly brokers: BrokerControl | undefined;
  readonly abortController: AbortController;
}

export class TestRuns {
  readonly #dependencies: TestRunDependencies;
  readonly #confirmedServices = new WeakSet<ClusterService>();
  readonly #queue = new TaskQueue();

  constructor(dependencies: TestRunDependencies) {
    this.#dependencies = dependencies;
  }

  async start(cluster: CommandCluster, request: vscode.TestRunRequest): Promise<void> {
    const { controller } = this.#dependencies;
    const connection = await cluster.connect();
    if (connection === undefined || !(await this.#confirmCluster(connection.service))) return;
    connection.signal.throwIfAborted();
    const control = connection.getControl();
    const brokers: BrokerControl | undefined = control && {
      nodes: () => connection.getControl()?.nodes ?? [],
      isRegistryUnavailable: () => connection.getControl()?.schemaRegistry?.isUnavailable === true,
      changeNode: (change) => control.changeNode(change),
    };
    const run = controller.createTestRun(request);
    const abortController = new AbortController();
    const abort = (): void => abortController.abort();
    const cancellation = run.token.onCancellationRequested(abort);
    connection.signal.addEventListener('abort', abort);
    const allFiles = [...controller.items].map(([, item]) => item);
    for (const item of filesToRun(request, allFiles)) {
      void this.#queue.run(async () => {
        try {
          await this.#runFile(item, { request, run, cluster, connection, brokers, abortController });
        } catch (error) {
          reportResult(run, item, [], notRunResult(item.label, errorMessage(error)));
        }
      });
    }
    await this.#queue.settled();
    cancellation.dispose();
    connection.signal.removeEventListener('abort', abort);
    run.end();
  }

  /**
   * Prompts for confirmation once for each remote connection. Otherwise, a user who selects Run All Tests for
   * unit tests could accidentally run `.kafka` files against a production cluster.
   */
  async #confirmCluster(service: ClusterService): Promise<boolean> {
    if (!service.profile.isRemote || this.#confirmedServices.has(service)) return true;
    const { l10n } = vscode;
    const name = getClusterName(service.profile);
    const question = service.profile.readOnly
      ? l10n.t('Run .kafka files on "{0}"? It is read-only, so nothing is published.', name)
      : l10n.t('Run .kafka files on "{0}"? Their messages are published to this cluster.', name);
    if (!(await showDialog('warning', question, undefined, l10n.t('Run file')))) return false;
    this.#confirmedServices.add(service);
    return true;
  }

  async #runFile(item: vscode.TestItem, session: Session): Promise<void> {
    const { request, run, abortController } = session;
    if (item.uri === undefined || abortController.signal.aborted) return run.skipped(item);
    const { tree, debugging } = this.#dependencies;
    const document = await vscode.workspace.openTextDocument(item.uri);
    const context = await this.#createContext(document, session);
    if (context === undefined) return run.skipped(item);
    const file = parseDocument(document);
    tree.show(item.uri, file);
    const isDebugged = request.profile?.kind === vscode.TestRunProfileKind.Debug;
    const debugAdapter = isDebugged
      ? await debugging.start(item.uri, listActions(file), run, () => abortController.abort())
      : undefined;
    if (isDebugged && debugAdapter === undefined) return run.skipped(item);
    abortController.signal.addEventListener('abort', () => debugAdapter?.end());
    const { lastLine, tests } = planFile(item, request);
    for (const test of tests) run.enqueued(test);
    run.appendOutput(`${item.label} (${context.service.profile.name})\r\n`);
    const results = await runFile(file, context, {
      lastLine,
      before: async (action) => {
        await debugAdapter?.before(
          action,
          action.kind === 'step'
            ? undefined
            : getDebugVariables(file, action.positionedBlock, context.variables),
        );
        const child = item.children.get(action.title);
        if (child !== undefined && tests.includes(child)) run.started(child);
      },
      after: async (result) => {
        reportResult(run, item, tests, result);
        await debugAdapter?.after(result);
      },
    }).finally(() => debugAdapter?.end());
    if (tests.includes(item) && countTests(results, 'errored') === 0 && !abortController.signal.aborted)
      run.passed(item);
  }

  /**
   * Returns undefined if the variables cannot be created, for example because the user did not enter a
   * secret.
   */
  async #createContext(
    document: vscode.TextDocument,
    { connection, brokers, abortController }: Session,
  ): Promise<RunContext | undefined> {
    const { service, registry } = connection;
    const variables = await this.#dependencies.environments.createVariables(document, service.profile);
    const choices = await readWorkspaceSchemaChoices();
    if (choices.problems[0] !== undefined) throw new Error(choices.problems[0]);
    return (
      variables && {
        ...getFileAccess(document.uri),
        service,
        registry,
        brokers,
        zones: windowZones,
        variables,
        choices,
        sendSettings: followTopic(service),
        signal: abortController.signal,
        async approveSideEffect(effect) {
          const isApproved = await confirmSideEffect(vsCodeDialogs, service, effect);
          if (!isApproved) abortController.abort();
          return isApproved;
        },
      }
    );
  }
}

/**
 * Reports the result of one action to the test run.
 * @param tests The test items that are part of the run. An error in a block that is not one of these tests
 * stops the run, so it is reported on the file's test item.
 */
function reportResult(
  run: vscode.TestRun,
  file: vscode.TestItem,
  tests: readonly vscode.TestItem[],
  result: ActionResult,
): void {
  const { state, title, line, ms, warnings = [] } = result;
  const child = file.children.get(title);
  const test = child !== undefined && tests.includes(child) ? child : undefined;
  if (test !== child && state !== 'errored') return;
  const location = file.uri && new vscode.Location(file.uri, new vscode.Position(line, 0));
  run.appendOutput(`${resultLines({ ...result, warnings: [] }).join('\r\n')}\r\n`);
  // VS Code shows output that has a location in the editor, even if the test passed.
  for (const warning of warnings) run.appendOutput(`    ${escapeUnprintable(warning)}\r\n`, location, test);
  if (state === 'failed' || state === 'errored') {
    const message = new vscode.TestMessage(resultText(result));
    if (location !== undefined) message.location = location;
    run[state](test ?? file, message, ms);
  } else if (test !== undefined) {
    run[state](test, ms);
  }
}
