/** `eddy ui` and `eddy broker --ui` as built commands. A WebSocket client replaces the page. */
// @slow

import assert from 'node:assert/strict';
import { type ChildProcess, spawn } from 'node:child_process';
import { once } from 'node:events';
import { existsSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { eventually } from '../conformance/support.ts';
import { connectPage, httpRequest } from '../integration/cli/ui/testServer.ts';

const cli = join(import.meta.dirname, '..', '..', 'dist', 'cli.cjs');

describe('eddy ui', () => {
  const folder = mkdtempSync(join(tmpdir(), 'eddy-ui-'));
  const children: ChildProcess[] = [];
  const start = (args: string, environment: NodeJS.ProcessEnv = {}) => {
    const env = { ...process.env, EDDY_STATE_DIR: folder, ...environment };
    const child = spawn(process.execPath, [cli, ...args.split(' ')], { cwd: folder, env });
    children.push(child);
    const output = { stdout: '', stderr: '' };
    for (const name of ['stdout', 'stderr'] as const)
      child[name].on('data', (data) => {
        output[name] += data;
      });
    const exitCode = once(child, 'close').then(([code]) => code);
    const link = () => eventually('the link', () => /^ui (\S+)\n/m.exec(output.stdout)?.[1], 30_000);
    return { child, output, exitCode, link };
  };
  const readTopics = async (link: string, language?: string) => {
    const page = await connectPage(link, {}, language);
    page.send({ type: 'ready', view: 'messages' });
    await eventually(
      'the topics',
      () => JSON.stringify(page.messages).includes('"test-orders"') || undefined,
    );
    return page;
  };
  const brokerArguments = 'broker --port 0 --brokers 1 --topic test-orders --ui';
  let broker: ReturnType<typeof start>;
  let ui = '';

  before(async () => {
    broker = start(`${brokerArguments} --ui-port 0 --no-open`);
    await broker.link();
    ui = `ui --bootstrap-servers ${/^ready (\S+)/.exec(broker.output.stdout)?.[1]}`;
  });
  after(async () => {
    const running = children.filter((child) => child.kill('SIGKILL'));
    await Promise.all(running.map((child) => once(child, 'close')));
    rmSync(folder, { recursive: true, force: true });
  });

  it('follows the ready line of broker, and serves every file that the page needs', async () => {
    assert.match(broker.output.stdout, /^ready \S+\nui http:\/\/127\.0\.0\.1:\d+\/#token=\S+\n$/);
    const link = await broker.link();
    for (const path of [
      '/',
      '/webview.js',
      '/webview.css',
      '/flowLayout.js',
      '/valueEditor.js',
      '/codicon.ttf',
      '/icon.png',
    ])
      assert.equal((await httpRequest(link, path)).status, 200, path);
    assert.equal((await httpRequest(link, '/servers.cjs')).status, 404);
  });

  it('sends each tab the texts of its language', async () => {
    const link = await broker.link();
    for (const [tag, isKorean] of [
      ['ko-KR', true],
      ['de', false],
      ['not_a_tag', false],
    ] as const) {
      const { messages } = await readTopics(link, tag);
      const init = messages.find(({ type }) => type === 'init');
      assert.equal(/[가-힣]/.test(JSON.stringify(init)), isKorean, tag);
    }
  });

  it('logs in to the cluster of broker --sasl', async () => {
    await readTopics(
      await start(
        `${brokerArguments} --ui-port 0 --no-open --sasl plain --user anna:secret --authorizer --super-user anna`,
      ).link(),
    );
  });

  it('ends on Ctrl+C, and accepts the same link after a restart', async function () {
    if (process.platform === 'win32') this.skip();
    const first = start(`${ui} --port 0 --no-open`);
    const link = await first.link();
    assert.equal(first.output.stdout, `ui ${link}\n`);
    const page = await readTopics(link);
    first.child.kill('SIGINT');
    assert.deepEqual([await first.exitCode, await page.closeCode], [0, 1001]);
    assert.equal(await start(`${ui} --port ${new URL(link).port} --no-open`).link(), link);
    await readTopics(link);
  });

  it('names the option to change if the port is in use', async () => {
    const { port } = new URL(await broker.link());
    for (const [command, option] of [
      [ui, '--port'],
      [brokerArguments, '--ui-port'],
    ]) {
      const { exitCode, output } = start(`${command} ${option} ${port} --no-open`);
      assert.equal(await exitCode, 1);
      assert.equal(output.stdout, '');
      assert.match(output.stderr, new RegExp(`Port ${port} .* is in use.* ${option} 0`));
    }
  });

  it('opens the browser without the token in its arguments or variables', async function () {
    if (process.platform === 'win32') this.skip();
    const [browser, log] = [join(folder, 'my browser'), join(folder, 'browser.log')];
    writeFileSync(browser, '#!/bin/sh\n(echo "$@"; env) > log.tmp && mv log.tmp browser.log', {
      mode: 0o755,
    });
    const link = await start(`${ui} --port 0`, { BROWSER: browser }).link();
    await eventually('the browser', () => existsSync(log) || undefined);
    const logged = readFileSync(log, 'utf8');
    assert.ok(!logged.includes(link.slice(-43)));
    const { pathname } = new URL(logged.slice(0, logged.indexOf('\n')));
    assert.equal((await httpRequest(link, pathname)).headers.location, link);
  });

  it('reports a browser that cannot start, and continues', async () => {
    const { link, output } = start(`${ui} --port 0`, { BROWSER: join(folder, 'missing') });
    await eventually('the report', () => /cannot open a browser/.exec(output.stderr)?.[0], 30_000);
    await readTopics(await link());
  });

  it('rejects the options of the dashboard without --ui', async () => {
    const { exitCode, output } = start('broker --port 0 --ui-port 0');
    assert.equal(await exitCode, 2);
    assert.match(output.stderr, /--ui-port requires --ui/);
  });
});
