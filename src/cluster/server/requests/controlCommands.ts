/** The commands that control a running cluster, from the standard input of `broker` or from `eddy fault`. */

import { errorMessage, UsageError } from '../../../base/errors.ts';
import type { Fault } from '../../../formats/faults/fault.ts';
import { formatFault, parseFault } from '../../../formats/faults/faultSyntax.ts';
import type { ClusterRequest, NodeRequest, NodeStatus } from '../control.ts';
import type { KafkaServer } from '../server.ts';
import { formatStatus } from './formatStatus.ts';
import { applyNodeRequest, type NodeControls } from './nodeRequests.ts';

/**
 * The default delay for `slow N`. It is noticeable in every acknowledgement, but too short for the broker to
 * be treated as failed.
 */
const defaultDelayMs = 200;

export const faultCommandHelp = `  kill N       stop broker N without a clean shutdown, like a crash
  stop N       move partition leadership away from broker N, then stop it
  start N      restart broker N with its existing logs
  isolate N    disconnect broker N from the other brokers; clients can still connect
  slow N [ms]  delay each message between broker N and the others; default: ${defaultDelayMs} ms
  fault [N] API WHAT [times] [P%] [topic=NAME] [group=NAME] [client-id=NAME]
               make client requests to broker N, or to all brokers, fail. WHAT is an error name, disconnect,
               drop-response (process the request, drop the response), delay=MS, or duplicate (Produce: write
               each message twice). Default: every request, until heal
  fault registry
               make the schema registry respond with 503, until heal or heal registry
  heal [N]     undo isolate, slow and fault on broker N, or on all brokers and the registry
  advance TIME move the clock forward, for example by 7d or 45s, to expire sessions, transactions and messages`;

export const controlCommandHelp = `${faultCommandHelp}
  reset        remove the messages of your topics, and run the cluster file's seed files again
  status       show the port and state of each broker, and memory use in bytes
  quit         stop the cluster, like Ctrl+C
`;

type ControllableServer = NodeControls &
  Pick<KafkaServer, 'memory' | 'schemaRegistry' | 'advance' | 'resetMessages'>;

/** The request of a command, and the line to print after it. A command that has no effect has no request. */
export interface FaultCommand {
  readonly request?: NodeRequest | Extract<ClusterRequest, { readonly type: 'advance' }>;
  readonly output: string;
}

/** The commands for one broker, with the maximum number of arguments after the broker ID. */
const brokerCommandArgCounts = {
  kill: 0,
  stop: 0,
  start: 0,
  isolate: 0,
  slow: 1,
  fault: Number.POSITIVE_INFINITY,
  heal: 0,
} as const;
type BrokerCommand = keyof typeof brokerCommandArgCounts;
const pastTenses = { kill: 'killed', stop: 'stopped', start: 'started', isolate: 'isolated', heal: 'healed' };

/**
 * Runs one command line and returns the text to print.
 * @param reset replaces the removal of the messages if the cluster must also be seeded
 * @param changeNode replaces the action on a node if it must also be recorded
 * @throws UsageError if the line is invalid; the message describes the expected input
 */
export async function runControlCommand(
  server: ControllableServer,
  line: string,
  reset = (): Promise<unknown> => server.resetMessages(),
  changeNode = async (request: NodeRequest): Promise<void> => await applyNodeRequest(server, request),
): Promise<string> {
  const [command = '', ...args] = line.trim().split(/\s+/);
  if (command === '') return '';
  if (args.length === 0 && command === 'status') return formatStatus(server);
  if (args.length === 0 && command === 'help') return controlCommandHelp;
  if (args.length === 0 && command === 'reset') {
    await reset();
    return 'reset\n';
  }
  const parsed = parseFaultCommand(server.nodes, [command, ...args]);
  if (parsed === undefined)
    throw new UsageError(`unknown command: ${line.trim()}. Enter help to list all commands`);
  const { request, output } = parsed;
  if (request?.type === 'advance') server.advance(request.by);
  else if (request !== undefined) await changeNode(request);
  return `${output}\n`;
}

/**
 * Parses the words of a command in `faultCommandHelp`. Returns undefined for any other command.
 * @throws UsageError if the arguments are invalid
 */
export function parseFaultCommand(
  nodes: readonly NodeStatus[],
  [command = '', ...args]: readonly string[],
): FaultCommand | undefined {
  if (command === 'advance') return parseAdvance(args);
  if (!isBrokerCommand(command)) return undefined;
  return parseClusterCommand(command, args) ?? parseBrokerCommand(nodes, command, args);
}

function parseAdvance([by, extra]: readonly string[]): FaultCommand {
  if (by === undefined || extra !== undefined)
    throw new UsageError('advance: expected one duration, such as 7d or 45s');
  return { request: { type: 'advance', by }, output: `advanced ${by}` };
}

/** Parses the forms of `fault` and `heal` that name no broker. */
function parseClusterCommand(command: BrokerCommand, args: readonly string[]): FaultCommand | undefined {
  const isRegistry = args.length === 1 && args[0] === 'registry';
  if (command === 'heal' && args.length === 0) return { request: { type: 'healAll' }, output: 'healed all' };
  if (command === 'heal' && isRegistry)
    return { request: { type: 'healRegistry' }, output: 'healed registry' };
  if (command !== 'fault' || !/^[a-z]/i.test(args[0] ?? '')) return undefined;
  if (isRegistry) return { request: { type: 'failRegistry' }, output: 'fault on registry: unavailable' };
  const fault = parseFaultArgs(args);
  return { request: { type: 'injectFaultIntoAll', fault }, output: `fault on all: ${formatFault(fault)}` };
}

function isBrokerCommand(command: string): command is BrokerCommand {
  return Object.hasOwn(brokerCommandArgCounts, command);
}

function parseBrokerCommand(
  nodes: readonly NodeStatus[],
  command: BrokerCommand,
  args: readonly string[],
): FaultCommand {
  const { nodeId, state } = parseBrokerArg(nodes, command, args);
  if ((command === 'kill' || command === 'stop') && state !== 'running')
    return { output: `${nodeId} is already ${state}` };
  if (command === 'slow') {
    const delayMs = args[1] === undefined ? defaultDelayMs : Number(args[1]);
    return { request: { type: 'slowNode', nodeId, delayMs }, output: `slowed ${nodeId} by ${delayMs} ms` };
  }
  if (command === 'fault') {
    const fault = parseFaultArgs(args.slice(1));
    return {
      request: { type: 'injectFault', nodeId, fault },
      output: `fault on ${nodeId}: ${formatFault(fault)}`,
    };
  }
  return { request: { type: `${command}Node`, nodeId }, output: `${pastTenses[command]} ${nodeId}` };
}

function parseFaultArgs(args: readonly string[]): Fault {
  try {
    return parseFault(args);
  } catch (error) {
    throw new UsageError(errorMessage(error));
  }
}

function parseBrokerArg(
  nodes: readonly NodeStatus[],
  command: BrokerCommand,
  args: readonly string[],
): NodeStatus {
  const ids = nodes.map((node) => node.nodeId).join(', ');
  const [brokerArg, ...extraArgs] = args;
  if (brokerArg === undefined) throw new UsageError(`${command}: missing broker ID. Use one of: ${ids}`);
  const node = nodes.find(({ nodeId }) => String(nodeId) === brokerArg);
  if (node === undefined) throw new UsageError(`${command}: unknown broker ${brokerArg}. Use one of: ${ids}`);
  const unexpectedArgs = extraArgs.slice(brokerCommandArgCounts[command]).join(' ');
  if (unexpectedArgs !== '') {
    throw new UsageError(`${command} ${brokerArg}: unexpected arguments: ${unexpectedArgs}`);
  }
  return node;
}
