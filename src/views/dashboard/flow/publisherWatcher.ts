/** Holds the latest publishers of one connection. Only an Eddy cluster reports them. */

import { inBackground } from '../../../client/connection/inBackground.ts';
import { queryEddy } from '../../../client/queryEddy.ts';
import type { TopicPublisher } from '../../../cluster/diagnosis/clientList.ts';
import type { MemberProcess } from '../../../cluster/diagnosis/connections/clientProcess.ts';
import type { TopicReaderState } from '../../../cluster/diagnosis/history/standaloneReader.ts';
import type { SessionConnection } from '../viewSession.ts';

export class PublisherWatcher {
  /** Undefined for another Kafka, or for a user without the Describe permission on the cluster. */
  publishers: readonly TopicPublisher[] | undefined;
  members: readonly MemberProcess[] = [];
  readers: readonly TopicReaderState[] = [];
  /** Changes with the topics, the groups and their members. Undefined if it is unknown. */
  membershipHash: string | undefined;
  /** `failed` retains the last publishers. */
  state: 'loading' | 'current' | 'failed' = 'loading';
  readonly #service: Pick<SessionConnection['service'], 'eddy'>;
  #request: Promise<void> | undefined;

  constructor(service: Pick<SessionConnection['service'], 'eddy'>) {
    this.#service = service;
  }

  /** Joins the request in progress, if there is one. Never rejects. */
  refresh(): Promise<void> {
    this.#request ??= inBackground(() => this.#read()).finally(() => {
      this.#request = undefined;
    });
    return this.#request;
  }

  async #read(): Promise<void> {
    try {
      const response = await queryEddy(this.#service, { type: 'listPublishers' }, 'topicPublishers');
      this.publishers = response?.publishers;
      this.members = response?.members ?? [];
      this.readers = response?.readers ?? [];
      this.membershipHash = response?.membershipHash;
      this.state = 'current';
    } catch {
      this.membershipHash = undefined;
      this.state = 'failed';
    }
  }
}
