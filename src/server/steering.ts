/** The lines that steer a running cluster from standard input: what each asks for, and what is answered. */
import type { NetworkFault } from '../broker/faultInjectingNetwork.ts';
import type { NodeStatus } from './control.ts';
import { faultInWords, parseFault } from './faultArguments.ts';
import type { KafkaServer } from './server.ts';
import { UsageError } from './usageError.ts';

/** Of `slow N`: felt in every acknowledgement, and not yet taken for a failure. */
const usualDelayMs = 200;

export const steeringHelp = `  kill N       stop broker N without a clean shutdown, like a crash
  stop N       move the partition leaders of broker N, then stop it
  start N      start broker N again with its existing logs
  isolate N    disconnect broker N from the other brokers; clients can still connect
  slow N [ms]  delay each message between broker N and the others; default: ${usualDelayMs} ms
  fault N API WHAT [times]
               make client requests to broker N fail. WHAT is an error name, cut (close the connection),
               lost-answer (process the request, drop the response) or delay=MS. Default: until heal
  heal [N]     end isolate, slow and fault on broker N, or on all brokers
  advance TIME let 7d, 12h, 10m or 45s pass at once: sessions, transactions and retention expire, brokers stay up
  status       show port and state of each broker, and memory use in bytes
  quit         stop the cluster, like Ctrl+C
`;

type Steered = Pick<
  KafkaServer,
  | 'nodes'
  | 'memory'
  | 'killNode'
  | 'stopNode'
  | 'startNode'
  | 'isolateNode'
  | 'slowNode'
  | 'injectFault'
  | 'healNode'
  | 'healAll'
  | 'advance'
>;

/** Each with how many words it takes after the broker. */
const ofOneBroker = { kill: 0, stop: 0, start: 0, isolate: 0, slow: 1, fault: 3, heal: 0 } as const;
type VerbOfOneBroker = keyof typeof ofOneBroker;

/**
 * @returns what to print
 * @throws UsageError when the line is not understood: the message says what was expected
 */
export async function steer(server: Steered, line: string): Promise<string> {
  const [verb = '', ...words] = line.trim().split(/\s+/);
  if (verb === '') return '';
  if (words.length === 0 && verb === 'status') return status(server);
  if (words.length === 0 && verb === 'help') return steeringHelp;
  if (words.length === 0 && verb === 'heal') {
    server.healAll();
    return 'healed all\n';
  }
  if (words.length === 1 && verb === 'advance') {
    server.advance(words[0] ?? '');
    return `advanced ${words[0]}\n`;
  }
  if (!isOfOneBroker(verb))
    throw new UsageError(`unknown command: ${line.trim()}. Enter help to list all commands`);
  return steerBroker(server, verb, words);
}

function isOfOneBroker(verb: string): verb is VerbOfOneBroker {
  return Object.hasOwn(ofOneBroker, verb);
}

async function steerBroker(
  server: Steered,
  verb: VerbOfOneBroker,
  words: readonly string[],
): Promise<string> {
  const { nodeId, state } = brokerOf(server, verb, words);
  if ((verb === 'kill' || verb === 'stop') && state !== 'running') return `${nodeId} is already ${state}\n`;
  switch (verb) {
    case 'kill':
      server.killNode(nodeId);
      return `killed ${nodeId}\n`;
    case 'stop':
      await server.stopNode(nodeId);
      return `stopped ${nodeId}\n`;
    case 'start':
      await server.startNode(nodeId);
      return `started ${nodeId}\n`;
    case 'isolate':
      server.isolateNode(nodeId);
      return `isolated ${nodeId}\n`;
    case 'slow': {
      const delayMs = words[1] === undefined ? usualDelayMs : Number(words[1]);
      server.slowNode(nodeId, delayMs);
      return `slowed ${nodeId} by ${delayMs} ms\n`;
    }
    case 'fault': {
      const fault = parseFault(words.slice(1));
      server.injectFault(nodeId, fault);
      return `fault on ${nodeId}: ${faultInWords(fault)}\n`;
    }
    case 'heal':
      server.healNode(nodeId);
      return `healed ${nodeId}\n`;
  }
}

function brokerOf({ nodes }: Steered, verb: VerbOfOneBroker, words: readonly string[]): NodeStatus {
  const ids = nodes.map((node) => node.nodeId).join(', ');
  const [word, ...more] = words;
  if (word === undefined) throw new UsageError(`${verb}: missing broker ID. Use one of: ${ids}`);
  const node = nodes.find(({ nodeId }) => String(nodeId) === word);
  if (node === undefined) throw new UsageError(`${verb}: unknown broker ${word}. Use one of: ${ids}`);
  const excess = more.slice(ofOneBroker[verb]).join(' ');
  if (excess !== '') {
    throw new UsageError(`${verb} ${word}: unexpected arguments: ${excess}`);
  }
  return node;
}

function status(server: Steered): string {
  const nodes = server.nodes.map(({ nodeId, port, state, drill, faults = [] }) => {
    const drills = drill === undefined ? [] : [inWords(drill)];
    const suffered = faults.length === 0 ? [] : [`faults: ${faults.map(faultInWords).join(', ')}`];
    return [`broker ${nodeId} 127.0.0.1:${port} ${state}`, ...drills, ...suffered].join(' ');
  });
  const { logBytes, residentBytes, limitBytes, heldBytes, droppedBytes, refusing } = server.memory;
  const memory = [
    `memory log=${logBytes} resident=${residentBytes}`,
    `limit=${limitBytes} held=${heldBytes} dropped=${droppedBytes} refusing=${refusing ? 'yes' : 'no'}`,
  ];
  return `${[...nodes, memory.join(' ')].join('\n')}\n`;
}

function inWords(drill: NetworkFault): string {
  return drill.kind === 'isolated' ? 'isolated' : `slow=${drill.delayMs}`;
}
