/**
 * Runs the commands of one transcript against one cluster. The commands are defined in the `*Commands.ts`
 * files.
 */
import { clusterCommands } from './clusterCommands.ts';
import { groupCommands } from './groupCommands.ts';
import { holdCommands } from './holdCommands.ts';
import { processCommands, type ScenarioProcess } from './processCommands.ts';
import { recordCommands } from './recordCommands.ts';
import { ScenarioCluster } from './scenarioCluster.ts';
import { type ShareSession, shareCommands } from './shareCommands.ts';
import { type ScenarioThread, streamsCommands } from './streamsCommands.ts';
import { type ScenarioProducer, transactionCommands } from './transactionCommands.ts';
import {
  parseCommand,
  parseDuration,
  parseTranscript,
  type ScenarioCommand,
  writeTranscript,
} from './transcript.ts';

/** The client-side state of a classic group member. */
export interface ScenarioMember {
  readonly memberId: string;
  readonly generation: number;
}

export interface Scenario {
  readonly cluster: ScenarioCluster;
  /** Classic group members, by group and name. */
  readonly members: Map<string, ScenarioMember>;
  /** Kafka Streams threads, by group and name. */
  readonly threads: Map<string, ScenarioThread>;
  /** The sessions of share group members, by group and name. */
  readonly sessions: Map<string, ShareSession>;
  /** Consumer processes with their own connections, by name. */
  readonly processes: Map<string, ScenarioProcess>;
  /** Transactional producers, by transactional ID. */
  readonly producers: Map<string, ScenarioProducer>;
  /** The ID of the scenario's idempotent producer, which is created on first use. */
  producerId?: number | undefined;
}

/** Runs a command and returns its output lines. The cluster records the events that occur in the meantime. */
export type RunCommand = (scenario: Scenario, command: ScenarioCommand) => readonly string[];

const commands: ReadonlyMap<string, RunCommand> = new Map([
  ...clusterCommands,
  ...recordCommands,
  ...groupCommands,
  ...processCommands,
  ...holdCommands,
  ...shareCommands,
  ...streamsCommands,
  ...transactionCommands,
]);
const maxSeeds = 100;

/** Runs a transcript's commands and returns the transcript with their current output. */
export function playTranscript(source: string): string {
  let scenario: Scenario | undefined;
  return writeTranscript(parseTranscript(source), (text) => {
    const command = parseCommand(text);
    if (command.verb === 'cluster') {
      scenario = startScenario(command);
      return scenario.cluster.takeEvents().filter((event) => event.includes('controller'));
    }
    const run = commands.get(command.verb);
    if (run === undefined) throw new Error(`"${text}" is not a scenario command`);
    if (scenario === undefined) throw new Error('a scenario must start with a line such as: cluster 3');
    const output = run(scenario, command);
    return [...scenario.cluster.takeEvents(), ...output];
  });
}

/**
 * `cluster 3 [controller=1] [syncs=20s] [config=value]` starts a cluster with the first seed that elects the
 * requested controller. `syncs` sets the disk sync interval and enables power cuts. `limit-bytes` sets the
 * memory limit.
 */
function startScenario({ words, options }: ScenarioCommand): Scenario {
  const nodes = Number(words[0]);
  const configs = Object.fromEntries([...options].filter(([name]) => name.includes('.')));
  const syncs = options.get('syncs');
  const syncIntervalMs = syncs === undefined ? undefined : parseDuration(syncs);
  const memoryLimitBytes = Number(options.get('limit-bytes') ?? Number.POSITIVE_INFINITY);
  const controllerId = Number(options.get('controller') ?? 1);
  for (let seed = 1; seed <= maxSeeds; seed += 1) {
    const unclean = words.includes('unclean');
    const cluster = new ScenarioCluster({
      nodes,
      configs,
      seed,
      unclean,
      syncIntervalMs,
      memoryLimitBytes,
    });
    cluster.waitFor('the cluster is ready', () => cluster.cluster.isReady);
    if (cluster.controllerId === controllerId)
      return {
        cluster,
        members: new Map(),
        threads: new Map(),
        sessions: new Map(),
        processes: new Map(),
        producers: new Map(),
      };
  }
  throw new Error(`no seed up to ${maxSeeds} makes ${controllerId} the controller`);
}
