/** The `run` tool: runs a `.kafka` file of the workspace. */

import { englishLocalizer } from '../../base/localizer.ts';
import { createSendSettings } from '../../client/produce/send/sendSettings.ts';
import { resultText } from '../../services/run/outcome.ts';
import { readRunInput } from '../../services/run/readRunInput.ts';
import { connectBrokerControl } from '../../services/run/remoteBrokers.ts';
import { runFile } from '../../services/run/runFile.ts';
import { z } from '../mcpLibraries.ts';
import { rejectMaskedText } from '../secrets.ts';
import { clusterArgument, defineTool } from '../tool.ts';
import { resolveWorkspacePath } from '../workspacePath.ts';
import { sendArguments } from './messageSupport.ts';
import { appendArguments, publishOptions } from './toolOptions.ts';

export const runTool = defineTool({
  name: 'run',
  description: `Runs a .kafka test file that you wrote in the workspace, while the application runs. "eddy run FILE" runs it in CI. Example:

PRODUCER created
topic: orders
key: order-1
headers: source=test
{ "id": "{{string.uuid}}", "amount": 12 }

###

CONSUMER the order is paid
topic: payments
-- @expect: string(value.orderId) == "{{created.value.id}}" && value.status == "PAID"
-- @within: 10s

### separates blocks. @expect is a CEL condition on key, value and headers. Others: "-- @expect-count: 3", "-- @expect-none". A CONSUMER sees only messages published during the run, unless it has "from: earliest". Its topic must exist. After ###, "-- @do: kill 2" or "-- @do: wait 3s" is a step; faults end with the run.
Restricted Mode always applies: no files outside the workspace, no environment variables, no secrets.`,
  input: z.strictObject({
    path: z.string().max(1_000).endsWith('.kafka').describe('Relative to the workspace'),
    cluster: clusterArgument,
    timeoutSeconds: z.number().min(1).max(300).default(50),
    ...sendArguments,
  }),
  annotations: { readOnlyHint: false, destructiveHint: true },
  async run({ path, cluster, timeoutSeconds, ...choices }, { clusters, root, signal: cancellation }) {
    const absolutePath = await resolveWorkspacePath(root, path);
    const { name, service, registry, isEmbedded } = await clusters.get(cluster);
    const input = await readRunInput(absolutePath, name, new Map(), root);
    if ('failure' in input) throw new Error(input.failure);
    rejectMaskedText(input.file.text, path);
    const brokers = isEmbedded ? await connectBrokerControl(service) : undefined;
    const timeout = AbortSignal.timeout(Math.round(timeoutSeconds * 1_000));
    const signal = AbortSignal.any([cancellation, timeout]);
    const context = { ...input, root, service, registry, brokers, signal, l10n: englishLocalizer };
    const warnings: string[] = [];
    const sendSettings = createSendSettings(service, choices, (text, remedies) =>
      warnings.push(appendArguments(text, remedies)),
    );
    const advice = { runOptions: publishOptions, waitingAdvice: 'To skip them, use the group tool first.' };
    const results = await runFile(input.file, { ...context, ...advice, sendSettings });
    const problems = results.filter(({ state }) => state === 'failed' || state === 'errored');
    return {
      passed: problems.length === 0 && !timeout.aborted,
      expectationCount: results.filter(({ kind }) => kind === 'expectation').length,
      note: timeout.aborted
        ? `The run was stopped after ${timeoutSeconds} s. Raise timeoutSeconds.`
        : undefined,
      warnings: warnings.length > 0 ? warnings : undefined,
      // Problems come first, so that they remain if the list is cut.
      results: [...new Set([...problems, ...results])].map((result) => ({
        line: result.line + 1,
        title: result.title,
        state: result.state,
        untrustedText: resultText(result),
      })),
    };
  },
});
