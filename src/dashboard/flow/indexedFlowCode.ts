/** Supplies the Flow view with the services of a project, from the linter's index of its topic names. */
import { isDeepStrictEqual } from 'node:util';
import { Emitter } from '../../base/emitter.ts';
import { getIdValue } from '../../workspace/model/ids.ts';
import type { WorkspaceModel } from '../../workspace/model/workspaceModel.ts';
import type { FlowCode } from './flowCode.ts';

export interface FlowIndex {
  getStatus(): FlowCode['status'];
  getModel(): WorkspaceModel;
  /** Starts a scan if the index needs one. Its owner calls `invalidate` when the scan has ended. */
  startScan(): void;
}

export class IndexedFlowCode {
  readonly #index: FlowIndex;
  readonly #changed = new Emitter();
  #code: FlowCode = { status: 'reading', locations: [], serviceIds: [] };
  #isOutdated = true;

  readonly onDidChange = this.#changed.event;

  constructor(index: FlowIndex) {
    this.#index = index;
  }

  /** See `FlowCodeSource`. */
  read(): FlowCode {
    this.#index.startScan();
    if (this.#isOutdated) this.#load();
    return this.#code;
  }

  invalidate(): void {
    this.#isOutdated = true;
    this.#changed.fire();
  }

  dispose(): void {
    this.#changed.dispose();
  }

  #load(): void {
    this.#isOutdated = false;
    const { references, services } = this.#index.getModel();
    const serviceIds = services.map(({ name, groupIds = [], clientIds = [], transactionalIds = [] }) => ({
      service: name,
      groupIds: groupIds.flatMap((id) => getIdValue(id) ?? []),
      clientIds: clientIds.flatMap((id) => getIdValue(id) ?? []),
      transactionalIds: transactionalIds.flatMap((id) => getIdValue(id) ?? []),
    }));
    const code = { status: this.#index.getStatus(), locations: references, serviceIds };
    if (!isDeepStrictEqual(code, this.#code)) this.#code = code;
  }
}
