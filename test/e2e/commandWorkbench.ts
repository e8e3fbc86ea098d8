/** A workbench for the tests of commands, with the means to observe their effects from outside the editor. */
import { spawn } from 'node:child_process';
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { type Admin, Kafka, logLevel } from 'kafkajs';
import type { Page } from 'playwright-core';
import { findFreePortRange } from '../../scripts/codeServer.ts';
import { registryVariable, serversVariable } from '../../src/services/project/clusterVariables.ts';
import { type CliResult, waitForResult } from '../conformance/eddy/waitForResult.ts';
import {
  captureTestEnd,
  openEddy,
  openWorkbench,
  showAllRows,
  type Workbench,
  type WorkbenchOptions,
} from './workbench.ts';

export const cliPath = join(import.meta.dirname, '../../dist/cli.cjs');
const registryPortSetting = 'eddy.cluster.schemaRegistry.port';

interface CommandWorkbenchOptions extends WorkbenchOptions {
  readonly settings?: Readonly<Record<string, unknown>>;
  /** If true, the registry's free port is the default of its setting, so a cluster file can override it. */
  readonly usesDefaultRegistryPort?: boolean;
}

export class CommandWorkbench {
  #workbench: Workbench | undefined;
  /** The port of the first of three brokers. The registry has the next free one. */
  port = 0;

  /** Call it inside a `describe`. The window opens with Eddy's side bar, and without a running cluster. */
  constructor({ settings, usesDefaultRegistryPort = false, ...options }: CommandWorkbenchOptions = {}) {
    const takeScreenshot = (test: Mocha.Test | undefined) => captureTestEnd(this.#workbench, test);
    before('open the workbench', async () => {
      this.port = await findFreePortRange(4);
      const registryPort = usesDefaultRegistryPort ? undefined : this.port + 3;
      const ports = { 'eddy.cluster.port': this.port, [registryPortSetting]: registryPort };
      const defaults = usesDefaultRegistryPort ? { [registryPortSetting]: this.port + 3 } : undefined;
      this.#workbench = await openWorkbench({ ...ports, ...settings }, 'orders.kafka', {
        defaults,
        ...options,
      });
      await this.page.context().grantPermissions(['clipboard-read', 'clipboard-write']);
      await showAllRows(this.page);
      await openEddy(this.page);
    });
    afterEach(async function captureEnd() {
      await takeScreenshot(this.currentTest);
    });
    after('close the workbench', () => this.#workbench?.close());
  }

  get workbench(): Workbench {
    if (this.#workbench === undefined) throw new Error('The workbench is not open yet.');
    return this.#workbench;
  }

  get page(): Page {
    return this.workbench.page;
  }

  get registryUrl(): string {
    return `http://127.0.0.1:${this.port + 3}`;
  }

  get kafka(): Kafka {
    return new Kafka({ clientId: 'shop', brokers: [`127.0.0.1:${this.port}`], logLevel: logLevel.NOTHING });
  }

  /** Uses a new connection, which a restart of the cluster cannot have closed. */
  async withAdmin<Result>(work: (admin: Admin) => Promise<Result>): Promise<Result> {
    const admin = this.kafka.admin();
    await admin.connect();
    return await work(admin).finally(() => admin.disconnect());
  }

  /** Runs the command line in the workspace, with the addresses of the editor's cluster. */
  runCli(args: readonly string[], input = ''): Promise<CliResult> {
    const env = {
      ...process.env,
      EDDY_STATE_DIR: join(this.workbench.root, 'state'),
      [serversVariable]: [0, 1, 2].map((index) => `127.0.0.1:${this.port + index}`).join(),
      [registryVariable]: this.registryUrl,
    };
    const child = spawn(process.execPath, [cliPath, ...args], { cwd: this.workbench.workspace, env });
    child.stdin.end(input);
    return waitForResult(child);
  }

  getPath(name: string): string {
    return join(this.workbench.workspace, name);
  }

  readFile(name: string): string {
    return readFileSync(this.getPath(name), 'utf8');
  }

  writeFile(name: string, text: string): void {
    mkdirSync(dirname(this.getPath(name)), { recursive: true });
    writeFileSync(this.getPath(name), text);
  }

  readClipboard(): Promise<string> {
    return this.page.evaluate(() => navigator.clipboard.readText());
  }
}
