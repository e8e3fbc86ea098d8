/** The state that a user expects after a sequence of steps. It has no suggestions, because Eddy chooses them. */

import type { ClusterId } from '../switchableDashboard.ts';

export const topics = ['orders', 'payments'] as const;
export type Topic = (typeof topics)[number];
export type ViewName = 'Messages' | 'Publish';

export interface Message {
  readonly key: string;
  readonly value: string;
}

export interface Search {
  /** If true, the user enters `customer.id=…` and accepts the suggested expression. */
  readonly isField: boolean;
  /** A customer's ID. Empty if there is no filter. */
  readonly term: string;
}

export interface FormContent {
  readonly typed: Partial<Message>;
  /** The fields that "Edit and resend" has filled. */
  readonly copied: Partial<Message>;
  /** True if the form has typed text that no suggestion can contain. */
  readonly hasNewText: boolean;
  /** True if the content was saved as a test message. */
  readonly isKept?: boolean;
}

interface TopicModel {
  messages: readonly Message[];
  search: Search;
  form: FormContent;
  /** The input that the last action replaced. */
  replaced?: FormContent | undefined;
  /** Undefined if the user has no reason to expect a certain count. */
  count: number | undefined;
  /** The form's value when the user entered the count. */
  valueAtCount?: string;
}

export const uneditedForm: FormContent = { typed: {}, copied: {}, hasNewText: false };
export const customers = ['c-ann', 'c-bob'] as const;

export class Model {
  cluster: ClusterId = 'embedded';
  view: ViewName = 'Messages';
  topic: Topic = 'orders';
  /** The values of the test messages. */
  readonly keptValues: string[] = [];
  #lastId = 100;
  readonly topics: Readonly<Record<Topic, TopicModel>> = {
    orders: this.#createTopic(),
    payments: this.#createTopic(),
  };
  /** The messages of the cluster that is not selected. */
  readonly otherMessages: Record<Topic, readonly Message[]> = {
    orders: this.createMessages(),
    payments: this.createMessages(),
  };

  get current(): TopicModel {
    return this.topics[this.topic];
  }

  /** The messages of the current topic that match its search. */
  get matches(): readonly Message[] {
    const { messages, search } = this.current;
    if (search.isField) return messages.filter(({ value }) => JSON.parse(value).customer.id === search.term);
    return messages.filter(({ value }) => value.includes(search.term));
  }

  /** No two texts are equal, so a stale row or field never looks correct. */
  createText(prefix: string): string {
    this.#lastId++;
    return `${prefix}-${this.#lastId}`;
  }

  createMessage(customer: string): Message {
    const key = this.createText('o');
    const value = JSON.stringify({ orderId: key, customer: { id: customer }, note: this.createText('n') });
    return { key, value };
  }

  createMessages(): readonly Message[] {
    return [...customers, ...customers].map((customer) => this.createMessage(customer));
  }

  /** A kept message is safe in its file, so the form may show another one after the user has moved on. */
  releaseKeptForm(): void {
    if (this.current.form.isKept) this.current.form = uneditedForm;
  }

  /** Searches and forms belong to the page, so only the messages change. */
  switchCluster(): void {
    this.cluster = this.cluster === 'embedded' ? 'staging' : 'embedded';
    for (const topic of topics) {
      const { messages } = this.topics[topic];
      this.topics[topic].messages = this.otherMessages[topic];
      this.otherMessages[topic] = messages;
    }
  }

  replaceForm(form: FormContent): void {
    const { current } = this;
    current.replaced = current.form.hasNewText ? current.form : undefined;
    current.form = form;
    current.count = 1;
  }

  #createTopic(): TopicModel {
    const search = { isField: false, term: '' };
    return { messages: this.createMessages(), search, form: uneditedForm, count: 1 };
  }
}
