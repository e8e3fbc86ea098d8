/** Runs a distributed Kafka Connect worker, and calls its REST API. All intervals have their defaults. */
import assert from 'node:assert/strict';
import { join } from 'node:path';
import { eventually } from '../../conformance/support.ts';
import { findFreePorts } from '../apacheKafka.ts';
import { javaFlags } from '../javaPrograms.ts';
import { KafkaProcess } from '../kafkaProcess.ts';
import { resolveJars } from '../mavenJars.ts';

/** The names do not mention Connect, so that Eddy must recognise the topics by other evidence. */
export const workerTopics = { config: 'relay.a', offset: 'relay.b', status: 'relay.c' };
export const workerTimeoutMs = 120_000;

export class ConnectWorker {
  readonly process: KafkaProcess;
  readonly #url: string;

  static async create(bootstrapServers: string, folder: string): Promise<ConnectWorker> {
    const jars = await resolveJars(join(import.meta.dirname, 'pom.xml'));
    const [port] = await findFreePorts(1);
    const url = `http://127.0.0.1:${port}`;
    const properties: Record<string, string> = {
      'bootstrap.servers': bootstrapServers,
      'group.id': 'relay',
      listeners: url,
      'rest.advertised.host.name': '127.0.0.1',
      'key.converter': 'org.apache.kafka.connect.storage.StringConverter',
      'value.converter': 'org.apache.kafka.connect.storage.StringConverter',
      // The default scans every class of the class path.
      'plugin.discovery': 'service_load',
    };
    for (const [store, topic] of Object.entries(workerTopics)) {
      properties[`${store}.storage.topic`] = topic;
      properties[`${store}.storage.replication.factor`] = '1';
    }
    const plan = { id: 1, main: 'org.apache.kafka.connect.cli.ConnectDistributed', properties };
    const process = new KafkaProcess(plan, folder, [...javaFlags, '-cp', jars]);
    await process.prepare('');
    return new ConnectWorker(process, url);
  }

  private constructor(process: KafkaProcess, url: string) {
    this.process = process;
    this.#url = url;
  }

  async start(): Promise<void> {
    await this.process.start();
    await this.request('GET', '/health');
  }

  /** Repeats the request until it succeeds, because a worker rejects requests during a start or a rebalance. */
  request(method: 'GET' | 'PUT' | 'POST', path: string, body?: object): Promise<string> {
    const send = async (): Promise<string> => {
      const response = await fetch(`${this.#url}${path}`, {
        method,
        headers: { 'content-type': 'application/json' },
        body: body === undefined ? null : JSON.stringify(body),
      });
      const text = await response.text();
      assert.ok(response.ok, text);
      return text;
    };
    return eventually(`${method} ${path}`, send, workerTimeoutMs);
  }
}
