/**
 * One node of Apache Kafka (or its ZooKeeper) as a Java process, with a folder of its own that outlives it.
 */
import { type ChildProcess, execFile, spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdir, open, readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { promisify } from 'node:util';
import type { NodePlan } from './kafkaNodes.ts';

const run = promisify(execFile);
const logging = join(import.meta.dirname, 'apache-kafka');
/** Either of them is passed by where the other is read. */
const loggingFlags = [
  `-Dlog4j2.configurationFile=${join(logging, 'log4j2.properties')}`,
  `-Dlog4j.configuration=file:${join(logging, 'log4j.properties')}`,
];

export class KafkaProcess {
  readonly plan: NodePlan;
  readonly #folder: string;
  readonly #java: readonly string[];
  #child: ChildProcess | undefined;

  /** @param java flags and class path */
  constructor(plan: NodePlan, folder: string, java: readonly string[]) {
    this.plan = plan;
    this.#folder = folder;
    this.#java = [...java, ...loggingFlags];
  }

  /** Of the process while it runs. */
  get processId(): number | undefined {
    return this.#child?.pid;
  }

  /** Writes its properties, and formats its storage where there is a quorum. */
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
      await run('java', [...this.#java, ...tool], { cwd: this.#folder, maxBuffer: 1 << 24 });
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
    const exited = once(child, 'exit');
    child.kill(signal);
    await exited;
  }

  /** Without waiting, for a process that ends itself. */
  killWithoutWaiting(): void {
    this.#child?.kill('SIGKILL');
  }

  /** The last of what it wrote. */
  async lastOutput(): Promise<string> {
    const text = await readFile(join(this.#folder, 'output.log'), 'utf8').catch(() => '');
    return `node ${this.plan.id}:\n${text.split('\n').slice(-25).join('\n')}`;
  }
}

const propertiesFile = 'server.properties';
