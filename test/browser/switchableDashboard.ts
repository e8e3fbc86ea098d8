/** Hosts the real dashboard session in the test process, with the cluster picker that `eddy ui` lacks. */
import assert from 'node:assert/strict';
import { randomBytes } from 'node:crypto';
import { mkdtempSync } from 'node:fs';
import { join } from 'node:path';
import { Emitter } from '../../src/base/async/emitter.ts';
import { loadAssets } from '../../src/cli/ui/assets.ts';
import {
  type FolderCluster,
  type FolderServices,
  openFolderServices,
} from '../../src/cli/ui/folderServices.ts';
import { openTab } from '../../src/cli/ui/openTab.ts';
import { createLanguageSelector } from '../../src/cli/ui/pageLanguage.ts';
import { uiLimits } from '../../src/cli/ui/uiLimits.ts';
import { UiServer } from '../../src/cli/ui/uiServer.ts';
import type { ClusterProfile } from '../../src/client/model.ts';
import { type OpenConnection, openConnection } from '../../src/services/clusters/openConnection.ts';
import { LintThread } from '../../src/services/threads/lintThread.ts';
import type { ClusterChoices } from '../../src/views/dashboard/dashboardProtocol.ts';
import type { TestBed } from './testBed.ts';

/** The ID of a cluster is also its name. */
export type ClusterId = 'embedded' | 'staging';

export interface SwitchableDashboard {
  readonly link: string;
  /** Selects a cluster outside the page, as the editor's tree does. */
  select(id: ClusterId): Promise<void>;
  close(): Promise<void>;
}

const packageRoot = join(import.meta.dirname, '..', '..');

/** Starts with the cluster `embedded`. */
export async function startSwitchableDashboard(
  { folder }: TestBed,
  addresses: Readonly<Record<ClusterId, string>>,
): Promise<SwitchableDashboard> {
  const previousEnv = process.env;
  process.env = { ...previousEnv, EDDY_STATE_DIR: mkdtempSync(join(folder, '..', 'state-')) };
  const cluster = new SelectedCluster(
    Object.entries(addresses).map(([id, address]) => ({
      id,
      name: id,
      isRemote: id !== 'embedded',
      bootstrapServers: [address],
    })),
  );
  const services = await openFolderServices({
    cluster,
    profile: cluster.current.service.profile,
    allowsWrites: true,
    folder,
    warn: console.error,
    scanner: new LintThread(join(packageRoot, 'dist', 'lintWorker.cjs')),
  });
  const select = (id: string): Promise<void> => cluster.select(id);
  const getInputs: FolderServices['getInputs'] = (host) => {
    const inputs = services.getInputs(host);
    inputs.cluster.access.select = select;
    return inputs;
  };
  const selectLanguage = createLanguageSelector(packageRoot);
  const server = new UiServer({
    assets: await loadAssets(packageRoot),
    secret: randomBytes(32),
    limits: uiLimits,
    log: console.error,
    openTab: (socket, tag, zoneName) => openTab(socket, selectLanguage(tag), zoneName, { getInputs }),
    getTexts: () => ({}),
  });
  await server.listen(0);
  const close = async (): Promise<void> => {
    await server.close();
    await services.close();
    process.env = previousEnv;
  };
  return { link: server.link, select, close };
}

class SelectedCluster implements FolderCluster {
  readonly #profiles: readonly ClusterProfile[];
  readonly #changed = new Emitter();
  readonly onDidChange = this.#changed.event;
  readonly onDidChangeStatus = new Emitter().event;
  readonly isConnecting = false;
  /** Both clusters are polled like local ones, so that the page shows a change within a second. */
  readonly remote = undefined;
  readonly control = undefined;
  current: OpenConnection;

  constructor(profiles: readonly ClusterProfile[]) {
    this.#profiles = profiles;
    this.current = this.#connect('embedded');
  }

  get choices(): ClusterChoices {
    const all = this.#profiles.map(({ id, name }) => ({ id, name, readOnly: false }));
    return { selected: this.current.service.profile.id, all };
  }

  async select(id: string): Promise<void> {
    const previous = this.current;
    this.current = this.#connect(id);
    this.#changed.fire();
    await previous.service.close();
  }

  async refresh(): Promise<void> {}

  async close(): Promise<void> {
    await this.current.service.close();
  }

  #connect(id: string): OpenConnection {
    const profile = this.#profiles.find((candidate) => candidate.id === id);
    const reasons = { write: 'The cluster is read-only.', join: 'The cluster is read-only.' };
    return openConnection(profile ?? assert.fail(`There is no cluster ${id}`), { reasons });
  }
}
