/** The `fault` command: sends one command of `broker`'s standard input to a running Eddy cluster. */
import { errorMessage, UsageError } from '../../base/errors.ts';
import type { EddyControl } from '../../client/eddyControl.ts';
import { toKafkaError } from '../../client/errors.ts';
import type { ClusterRequest, NodeStatus } from '../../cluster/server/control.ts';
import { type FaultCommand, parseFaultCommand } from '../../cluster/server/requests/controlCommands.ts';
import { waitForBroker } from '../../cluster/server/requests/waitForBroker.ts';
import { parseClusterArguments } from '../common/clusterCommand.ts';
import { printError, writeStdout } from '../common/output.ts';
import { faultDefinition } from '../definitions/controlDefinitions.ts';
import { withControl } from './withControl.ts';

const startTimeoutSeconds = 30;

export async function faultCommand(args: readonly string[]): Promise<number> {
  const { values, positionals } = parseClusterArguments(args, faultDefinition.options);
  const words = positionals.join(' ').match(/\S+/g);
  if (words === null) throw new UsageError('missing fault. Name it, as in "eddy fault kill 2"');
  return await withControl({ ...values, isChange: true }, async ({ control, status }) => {
    const { request, output } = parseWords(status.nodes, words);
    if (request !== undefined) await send(control, request);
    if (request?.type === 'startNode' && !(await becomesReady(control, request.nodeId))) {
      printError(
        `broker ${request.nodeId} is running, but was not ready within ${startTimeoutSeconds}s. Run "eddy status" to look for a slow broker`,
      );
      return 1;
    }
    await writeStdout(`${output}\n`);
    return 0;
  });
}

/** The word `fault` does not have to be repeated, as in `eddy fault registry`. */
function parseWords(nodes: readonly NodeStatus[], words: readonly string[]): FaultCommand {
  const command = parseFaultCommand(nodes, words);
  if (command !== undefined) return command;
  try {
    return parseWords(nodes, ['fault', ...words]);
  } catch (error) {
    // The first word may also be a misspelt command, such as `kil`.
    const reason = errorMessage(error).replace(/\.$/, '');
    throw new UsageError(`${reason}. For the other faults, run "eddy fault --help"`);
  }
}

async function send(control: EddyControl, request: ClusterRequest): Promise<void> {
  try {
    await control.request(request, 'done');
  } catch (caught) {
    const error = toKafkaError(caught);
    throw error.name === 'INVALID_REQUEST' ? new UsageError(error.message) : error;
  }
}

async function becomesReady(control: EddyControl, nodeId: number): Promise<boolean> {
  const readStatus = () => control.request({ type: 'status' }, 'status');
  return (await waitForBroker(readStatus, nodeId, startTimeoutSeconds * 1_000)).isReady;
}
