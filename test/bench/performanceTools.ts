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

export interface ProduceMeasurement {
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
  readonly messagesPerSecond?: number;
  /** Of the messages, the first that do not count for latencies. */
  readonly warmUpMessages?: number;
  /** Milliseconds that the client waits for more messages before it sends (`lingerMs.ms`). */
  readonly lingerMs?: number;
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
  async produce(servers: string, options: ProduceOptions): Promise<ProduceMeasurement> {
    const { topic, messages, bytes, messagesPerSecond = -1, warmUpMessages = 0, lingerMs = 5 } = options;
    const size = `--num-records ${messages} --record-size ${bytes} --warmup-records ${warmUpMessages}`;
    const properties = `--command-property acks=all linger.ms=${lingerMs} bootstrap.servers=${servers}`;
    const printed = await this.#run(
      `produce --topic ${topic} ${size} --throughput ${messagesPerSecond} ${properties}`,
    );
    const summary = printed.findLast((line) => line.includes('99th')) ?? '';
    return {
      messagesPerSecond: extractNumber(summary, /([\d.]+) records\/sec/),
      latency: {
        average: extractNumber(summary, /([\d.]+) ms avg/),
        p99: extractNumber(summary, /(\d+) ms 99th/),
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

function extractNumber(text: string, pattern: RegExp): number {
  return Number(pattern.exec(text)?.[1]);
}
