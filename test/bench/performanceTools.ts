/**
 * Kafka's own performance tools, as functions; `PerformanceTools.java` keeps them warm. Needs Java 17 and
 * Maven.
 */
import { type ChildProcess, spawn } from 'node:child_process';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import { resolveJars } from '../interop/mavenJars.ts';

const pom = join(import.meta.dirname, '..', 'interop', 'java-tools', 'pom.xml');
const source = join(import.meta.dirname, 'PerformanceTools.java');

export interface Produced {
  readonly messagesPerSecond: number;
  /**
   * Milliseconds from send to acknowledgement, once the connections stand; NaN when nothing was to warm up.
   */
  readonly latency: { readonly average: number; readonly p99: number };
}

export interface ProduceOptions {
  readonly topic: string;
  readonly messages: number;
  readonly bytes: number;
  /** Messages a second; as many as go through when left out. */
  readonly pace?: number;
  /** Of the messages, the first that do not count for latencies. */
  readonly warmUp?: number;
  /** Milliseconds that the client waits for more messages before it sends (`linger.ms`). */
  readonly linger?: number;
}

export class PerformanceTools {
  readonly #process: ChildProcess;
  readonly #lines: AsyncIterator<string>;

  private constructor(child: ChildProcess) {
    this.#process = child;
    this.#lines = createInterface({ input: child.stdout as NodeJS.ReadableStream })[Symbol.asyncIterator]();
  }

  static async start(): Promise<PerformanceTools> {
    const classPath = await resolveJars(pom);
    const child = spawn('java', ['-cp', classPath, source], { stdio: ['pipe', 'pipe', 'inherit'] });
    process.once('exit', () => child.kill('SIGKILL'));
    return new PerformanceTools(child);
  }

  /** At acks=all. @param servers `host:port,…` */
  async produce(servers: string, options: ProduceOptions): Promise<Produced> {
    const { topic, messages, bytes, pace = -1, warmUp = 0, linger = 5 } = options;
    const size = `--num-records ${messages} --record-size ${bytes} --warmup-records ${warmUp}`;
    const properties = `--command-property acks=all linger.ms=${linger} bootstrap.servers=${servers}`;
    const printed = await this.#run(`produce --topic ${topic} ${size} --throughput ${pace} ${properties}`);
    const summary = printed.findLast((line) => line.includes('99th')) ?? '';
    return {
      messagesPerSecond: figure(summary, /([\d.]+) records\/sec/),
      latency: {
        average: figure(summary, /([\d.]+) ms avg/),
        p99: figure(summary, /(\d+) ms 99th/),
      },
    };
  }

  /** From the first message on. @returns messages a second, without the time to join the group */
  async consume(servers: string, topic: string, messages: number): Promise<number> {
    const printed = await this.#run(
      `consume --topic ${topic} --num-records ${messages} --hide-header --bootstrap-server ${servers}`,
    );
    return Number(printed.at(-1)?.split(', ').at(-1));
  }

  end(): void {
    this.#process.kill('SIGKILL');
  }

  async #run(command: string): Promise<readonly string[]> {
    this.#process.stdin?.write(`${command}\n`);
    const printed: string[] = [];
    for (;;) {
      const { value, done } = await this.#lines.next();
      if (done === true) throw new Error(`the performance tools ended: ${printed.join('\n')}`);
      if (value === 'done') return printed;
      printed.push(value);
    }
  }
}

function figure(text: string, pattern: RegExp): number {
  return Number(pattern.exec(text)?.[1]);
}
