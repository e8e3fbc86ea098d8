/** Gives programs on a terminal the names that they have in Flow. Output for scripts does not use it. */
import type { ClusterService } from '../../client/clusterService.ts';
import { defaultConvention } from '../../formats/naming/convention.ts';
import type { FlowInput } from '../../services/flow/flowInput.ts';
import { ProgramNames } from '../../services/flow/programNames.ts';
import { ServiceNames } from '../../services/flow/serviceNames.ts';
import { getFolderIndex } from '../../services/lint/folderIndexes.ts';
import { findProjectFolder, isProject } from '../../services/project/findProjectFolder.ts';
import { findClusterFile } from '../../services/project/loadClusterFile.ts';
import { createFlowCode } from '../../views/dashboard/flow/createFlowCode.ts';
import type { FlowCode } from '../../views/dashboard/flow/flowCode.ts';
import { PublisherWatcher } from '../../views/dashboard/flow/publisherWatcher.ts';
import { readTraffic } from '../../views/dashboard/flow/readTraffic.ts';
import { printError } from './output.ts';

const scanTimeoutMs = 3_000;

export class ProjectNames {
  readonly #service: ClusterService;
  readonly #clusterFile: string | undefined;
  #code: Promise<FlowCode> | undefined;

  constructor(service: ClusterService, clusterFile?: string) {
    this.#service = service;
    this.#clusterFile = clusterFile;
  }

  async readPrograms(): Promise<ProgramNames> {
    const programs = new ProgramNames();
    programs.update(await this.#readInput());
    return programs;
  }

  async readServices(): Promise<ServiceNames | undefined> {
    const input = await this.#readInput();
    return input && new ServiceNames(input);
  }

  /** Scans the code once, and only if the cluster reports an application. */
  async #readInput(): Promise<FlowInput | undefined> {
    const watcher = new PublisherWatcher(this.#service);
    // The command's own requests report a cluster that does not respond.
    const traffic = await readTraffic(this.#service, watcher).catch(() => undefined);
    if (traffic === undefined) return undefined;
    this.#code ??= this.#readCode();
    return { ...(await this.#code), cluster: { ...traffic, readers: watcher.readers } };
  }

  async #readCode(): Promise<FlowCode> {
    const folder = findProjectFolder(this.#clusterFile ?? (await findClusterFile(process.cwd())));
    const index = getFolderIndex(folder);
    if (index.status !== 'read' && isProject(folder)) {
      const { problem } = await index.read({ timeoutMs: scanTimeoutMs });
      if (problem !== undefined) printError(`the names of services are not shown. ${problem}`);
    }
    return createFlowCode(
      index,
      () => {},
      () => defaultConvention,
    ).read();
  }
}
