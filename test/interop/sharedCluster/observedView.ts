/** Opens the dashboard or the tree behind its own counting proxy, and leaves it untouched. */
import { fork } from 'node:child_process';
import { once } from 'node:events';
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { Browser, Page } from 'playwright-core';
import { builtCli, startEddy } from '../../browser/eddyProcess.ts';
import { endProcess, waitForProcess } from '../../conformance/deadline.ts';
import { formatClientProperties } from './companyKafka.ts';
import { CountingProxy } from './countingProxy.ts';
import {
  listRunningGroups,
  listStoppedGroups,
  minuteGroup,
  ownTeam,
  stuckGroup,
  teamTopic,
} from './teams.ts';

export const roundTripMs = 80;

export interface ViewVariant {
  readonly view: 'dashboard' | 'tree';
  /** If true, the folder has a service that reads 20 topics. Otherwise, it is empty. */
  readonly hasWorkspace: boolean;
  readonly loginServers: string;
  readonly user: 'wide' | 'narrow';
  /** Defaults to the correct password. */
  readonly password?: string;
}

interface ViewProcess {
  /** Undefined for the tree. */
  readonly page?: Page;
  readonly processId: number | undefined;
  /** The value of `performance.now()` when `eddy ui` was started, or when the tree began to connect. */
  readonly startedAtMs: number;
  /** Returns the displayed text. Each row is one line. */
  readLines(): Promise<readonly string[]>;
  close(): Promise<void>;
}

export interface ObservedView extends ViewProcess {
  readonly proxy: CountingProxy;
}

interface ViewPaths {
  readonly cwd: string;
  readonly stateDir: string;
  readonly config: string;
}

export async function openObservedView(variant: ViewVariant, browser: Browser): Promise<ObservedView> {
  const root = mkdtempSync(join(tmpdir(), 'eddy-shared-'));
  const paths = {
    cwd: join(root, 'depot'),
    stateDir: join(root, 'state'),
    config: join(root, 'client.properties'),
  };
  const proxy = await CountingProxy.start(variant.loginServers, { roundTripMs });
  writeFileSync(paths.config, formatClientProperties(proxy.bootstrapServers, variant.user, variant.password));
  mkdirSync(paths.cwd);
  if (variant.hasWorkspace) writeWorkspace(paths.cwd);
  const view = variant.view === 'tree' ? await openTree(paths) : await openDashboard(paths, browser);
  return {
    ...view,
    proxy,
    async close() {
      await view.close();
      proxy.close();
      rmSync(root, { recursive: true, force: true });
    },
  };
}

/** Returns true if a topic or a group has a state or a count, which the code alone cannot provide. */
export function hasData(lines: readonly string[]): boolean {
  return lines.some((line) =>
    /(parcel|dept\d+)[.-].*(caught up|no messages yet|reading|stopped|messages: ~?\d|lag:? ~?\d)/.test(line),
  );
}

/** Returns the groups that the lines show as stuck. */
export function listStuckGroups(lines: readonly string[]): readonly string[] {
  return lines
    .flatMap((line) => line.split('. '))
    .filter((sentence) => /not committing|slow or blocked/i.test(sentence))
    .flatMap((sentence) => sentence.match(/\w+-(?:live|batch|stuck|minute|late)[\w-]*/g) ?? []);
}

async function openDashboard({ cwd, stateDir, config }: ViewPaths, browser: Browser): Promise<ViewProcess> {
  // Animations cost CPU time, and cause no requests.
  const page = await browser.newPage({
    viewport: { width: 1280, height: 800 },
    locale: 'en-US',
    reducedMotion: 'reduce',
  });
  const startedAtMs = performance.now();
  const eddy = await startEddy(['ui', '--port', '0', '--config', config], { cli: builtCli, cwd, stateDir });
  await page.goto(eddy.printed('ui'));
  return {
    page,
    processId: eddy.processId,
    startedAtMs,
    readLines: () =>
      page.evaluate(() => {
        const rows = [...document.querySelectorAll<HTMLElement>('tr, [role=row]')].filter((row) =>
          row.checkVisibility(),
        );
        return [
          ...rows.map((row) => row.innerText.replaceAll(/\s+/g, ' ')),
          ...document.body.innerText.split('\n'),
        ];
      }),
    async close() {
      await eddy.stop();
      await page.close();
    },
  };
}

async function openTree({ cwd, stateDir, config }: ViewPaths): Promise<ViewProcess> {
  const env = { EDDY_STATE_DIR: stateDir };
  const child = fork(join(import.meta.dirname, 'treeProcess.ts'), [config], { cwd, env, execArgv: [] });
  const receive = () => waitForProcess('the response of the tree', child, once(child, 'message'));
  const readLines = async (): Promise<readonly string[]> => {
    child.send('read');
    return (await receive())[0];
  };
  await receive();
  const startedAtMs = performance.now();
  await readLines();
  return {
    processId: child.pid,
    startedAtMs,
    readLines,
    close: async () => void (await endProcess('the tree', child, 'SIGTERM')),
  };
}

function writeWorkspace(folder: string): void {
  const groups = [
    ...listRunningGroups(ownTeam).map(({ groupId, topic }) => ({ groupId, topics: [topic] })),
    ...listStoppedGroups(ownTeam).slice(0, 6),
    { groupId: minuteGroup, topics: [teamTopic(ownTeam, 0)] },
    { groupId: stuckGroup, topics: [teamTopic(ownTeam, 1)] },
  ];
  const listeners = groups.map(
    ({ groupId, topics }, index) =>
      `  @KafkaListener(groupId = "${groupId}", topics = {"${topics.join('", "')}"})\n  void listen${index}(String event) {}\n`,
  );
  const sources = join(folder, 'src/main/java');
  mkdirSync(sources, { recursive: true });
  writeFileSync(join(folder, 'pom.xml'), '<project><artifactId>depot</artifactId></project>\n');
  writeFileSync(
    join(sources, 'Listeners.java'),
    `import org.springframework.kafka.annotation.KafkaListener;\n\nclass Listeners {\n${listeners.join('\n')}}\n`,
  );
}
