/** Runs one Apache Kafka or ZooKeeper node as a Java process. Its folder is preserved across restarts. */
import { type ChildProcess, execFile, spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdir, open, readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { endProcess, processTimeoutMs } from '../conformance/deadline.ts';
import type { NodePlan } from './kafkaNodes.ts';

const run = promisify(execFile);
const logging = join(import.meta.dirname, 'apache-kafka');
/** Each Log4j version ignores the flag of the other. */
const loggingFlags = [
  `-Dlog4j2.configurationFile=${join(logging, 'log4j2.properties')}`,
  `-Dlog4j.configuration=file:${join(logging, 'log4j.properties')}`,
];

export class KafkaProcess {
  readonly plan: NodePlan;
  readonly #folder: string;
  readonly #java: readonly string[];
  #child: ChildProcess | undefined;

  /** @param java the JVM flags and class path */
  constructor(plan: NodePlan, folder: string, java: readonly string[]) {
    this.plan = plan;
    this.#folder = folder;
    this.#java = [...java, ...loggingFlags];
  }

  /** Undefined while the node is not running. */
  get processId(): number | undefined {
    return this.#child?.pid;
  }

  /** Writes the node's properties, and formats its storage in KRaft mode. */
  async prepare(clusterId: string): Promise<void> {
    const { properties } = this.plan;
    await mkdir(this.#folder);
    const lines = Object.entries(properties).map(([name, value]) => `${name}=${value}\n`);
    await writeFile(join(this.#folder, propertiesFile), lines.join(''));
    if ('process.roles' in properties) {
      const tool = [
        'kafka.tools.StorageTool',
        'format',
        '--cluster-id',
        clusterId,
        '--config',
        propertiesFile,
      ];
      await run('java', [...this.#java, ...tool], {
        cwd: this.#folder,
        maxBuffer: 1 << 24,
        timeout: processTimeoutMs,
      });
    }
  }

  async start(): Promise<void> {
    if (this.#child !== undefined) {
      throw new Error(`node ${this.plan.id} already runs`);
    }
    const output = await open(join(this.#folder, 'output.log'), 'a');
    const child = spawn('java', [...this.#java, this.plan.main, propertiesFile], {
      stdio: ['ignore', output.fd, output.fd],
      cwd: this.#folder,
    });
    this.#child = child;
    child.once('exit', () => {
      this.#child = undefined;
    });
    await once(child, 'spawn');
    await output.close();
  }

  async end(signal: 'SIGTERM' | 'SIGKILL'): Promise<void> {
    const child = this.#child;
    if (child === undefined) {
      return;
    }
    await endProcess(`node ${this.plan.id}`, child, signal);
  }

  /** Kills the node synchronously, for use in an exit handler. */
  killWithoutWaiting(): void {
    this.#child?.kill('SIGKILL');
  }

  readOutput(): Promise<string> {
    return readFile(join(this.#folder, 'output.log'), 'utf8');
  }

  /** Returns the last lines of the node's output. */
  async lastOutput(): Promise<string> {
    const text = await this.readOutput().catch(() => '');
    return `node ${this.plan.id}:\n${text.split('\n').slice(-25).join('\n')}`;
  }
}

const propertiesFile = 'server.properties';
