/**
 * Wraps Kafka's performance tool for producers, and its Java consumer. `PerformanceTools.java` runs both in
 * one warmed-up JVM. Requires Java 25 and Maven.
 */
import { type ChildProcess, spawn } from 'node:child_process';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import { resolveJars } from '../interop/mavenJars.ts';

const pom = join(import.meta.dirname, '..', 'interop', 'java-tools', 'pom.xml');
const source = join(import.meta.dirname, 'PerformanceTools.java');

/** The message sizes that the comparisons use, each with the number of messages in one run. */
export const payloads = [
  { label: '100 B', bytes: 100, messages: 1_000_000 },
  { label: '1 KB', bytes: 1_000, messages: 200_000 },
  { label: '10 KB', bytes: 10_000, messages: 20_000 },
];

export interface ProduceMeasurement {
  readonly messagesPerSecond: number;
  /** The milliseconds from send to acknowledgement, after the warm-up. NaN if the run had no warm-up. */
  readonly latency: { readonly average: number; readonly p99: number };
}

export interface ConsumeMeasurement {
  readonly messagesPerSecond: number;
  /** The number of messages in all passes over the topic. */
  readonly messages: number;
}

export interface ProduceOptions {
  readonly topic: string;
  readonly messages: number;
  readonly bytes: number;
  /** The send rate. Unlimited by default. */
  readonly messagesPerSecond?: number;
  /** The number of initial messages that are excluded from the latencies. */
  readonly warmUpMessages?: number;
  /** The producer's `linger.ms`. */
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

  /**
   * Produces with acks=all.
   * @param servers `host:port,…`
   */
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

  /** Reads the whole topic repeatedly for some seconds. Fails unless each pass returns `expectedMessages`. */
  async consume(servers: string, topic: string, expectedMessages: number): Promise<ConsumeMeasurement> {
    const printed = await this.#run(`consume ${servers} ${topic} ${expectedMessages}`);
    const summary = printed.join('\n');
    const messages = extractNumber(summary, /(\d+) messages in/);
    const seconds = extractNumber(summary, /in (\d+) ns/) / 1e9;
    return { messages, messagesPerSecond: messages / seconds };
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
