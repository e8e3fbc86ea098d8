/** Holds the latest list of clients for a view, which decides when to refresh it. */
import type { ClientList } from '../../../cluster/diagnosis/clientList.ts';
import type { ClusterControl } from './clusterControl.ts';

export const noClients: ClientList = { clients: [], omittedCount: 0 };

export class ClientWatcher {
  #list = noClients;
  #request: Promise<ClientList> | undefined;

  get list(): ClientList {
    return this.#list;
  }

  /**
   * Does nothing while a request is in progress. A failure retains the last list, because the views already
   * report a cluster that does not respond.
   * @returns true if a list was received
   */
  async refresh(control: Pick<ClusterControl, 'listClients'> | undefined): Promise<boolean> {
    if (control === undefined || this.#request !== undefined) return false;
    const request = control.listClients();
    this.#request = request;
    const list = await request.catch(() => undefined);
    if (this.#request !== request) return false;
    this.#request = undefined;
    this.#list = list ?? this.#list;
    return list !== undefined;
  }

  /** Discards the list and any pending response, because another cluster was selected. */
  clear(): void {
    this.#list = noClients;
    this.#request = undefined;
  }
}
