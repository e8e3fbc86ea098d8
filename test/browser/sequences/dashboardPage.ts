/** The page object of the sequences. No other file of this folder uses a selector or a label. */
import type { Locator, Page } from 'playwright-core';
import { button, messageRows, openView, selectOption, topicBox, waitForPublish } from '../controls.ts';
import { fillValue } from '../valueEditor.ts';
import type { Message, ViewName } from './model.ts';

export interface ShownList {
  readonly filter: string;
  readonly isExpression: boolean;
  readonly rows: readonly Message[];
  /** The value in the details. Empty while they are closed. */
  readonly detail: string;
}

export interface ShownForm extends Message {
  readonly count: number;
  /** The fields that get a new value in each message. */
  readonly variedNames: readonly string[];
}

export class DashboardPage {
  readonly #page: Page;

  constructor(page: Page) {
    this.#page = page;
  }

  async open(view: ViewName | 'Groups' | 'Flow' | 'Cluster'): Promise<void> {
    await openView(this.#page, view);
  }

  async reload(): Promise<void> {
    // The address follows the topic after a pause.
    await this.#page.waitForURL(new RegExp(`topic=${await this.readTopic()}$`));
    await this.#page.reload();
  }

  async selectCluster(name: string): Promise<void> {
    await selectOption(this.#page, 'Cluster', name);
  }

  async isLoading(): Promise<boolean> {
    return await this.#page.getByText('Loading…').isVisible();
  }

  async waitForMissingTopic(topic: string): Promise<void> {
    await this.#page.getByText(`Topic "${topic}" does not exist.`).waitFor();
  }

  async readTopic(): Promise<string> {
    return await topicBox(this.#page).inputValue();
  }

  async selectTopic(topic: string): Promise<void> {
    await topicBox(this.#page).fill(topic);
    await topicBox(this.#page).press('Enter');
  }

  async search(text: string): Promise<void> {
    await this.#filter.fill(text);
  }

  /** Enters a comparison, and accepts the expression that Eddy suggests. */
  async searchField(path: string, term: string): Promise<void> {
    await this.search(`${path}=${term}`);
    const offer = this.#page.getByText(`${path} == "${term}"`);
    await offer.or(this.#page.getByText('Invalid expression')).first().waitFor();
    await this.#filter.press('Enter');
  }

  async selectRow({ key, value }: Message): Promise<void> {
    const { rows } = await this.readList();
    const index = rows.findIndex((row) => row.key === key && compact(row.value) === compact(value));
    await messageRows(this.#page).nth(index).click();
  }

  /** Closes the details if they are open, because they pause the list. */
  async closeDetail(): Promise<void> {
    await button(this.#page, 'Close (Esc)').evaluateAll(([close]: HTMLElement[]) => close?.click());
  }

  async editAndResend(): Promise<void> {
    await button(this.#page, 'Edit and resend').click();
    await this.#focusedValue.waitFor();
  }

  /** Keeps the selected message in Messages, or the form's message in Publish. */
  async keep(): Promise<void> {
    await button(this.#page, 'Message actions').click();
    await button(this.#page, 'Keep as test message').click();
  }

  async type(field: keyof Message, text: string): Promise<void> {
    if (field === 'key') await this.#field('Key').evaluate(replaceText, text);
    else await fillValue(this.#page, text);
  }

  async setCount(count: number): Promise<void> {
    await this.#field('Count').fill(String(count));
  }

  async resetForm(): Promise<void> {
    await this.#page.getByRole('button', { name: /^Reset to (suggestion|saved message)$/ }).click();
  }

  async restoreReplacedText(): Promise<void> {
    await button(this.#page, 'Restore earlier text').click();
    await this.#focusedValue.waitFor();
  }

  /** Presses Publish, and returns the form as it was at that moment. */
  async publish(): Promise<ShownForm> {
    const shown = await this.#page.waitForFunction(inspectForm, true);
    await waitForPublish(this.#page);
    return (await shown.jsonValue()) as ShownForm;
  }

  /** Waits until the form has a message that can be published. */
  async readForm(): Promise<ShownForm> {
    const shown = await this.#page.waitForFunction(inspectForm, false);
    return (await shown.jsonValue()) as ShownForm;
  }

  async readList(): Promise<ShownList> {
    return await this.#filter.evaluate(inspectList);
  }

  get #filter(): Locator {
    return this.#page.locator('#records-filter');
  }

  get #focusedValue(): Locator {
    return this.#page.locator('#value:focus-within');
  }

  #field(name: string): Locator {
    return this.#page.getByRole('textbox', { name, exact: true });
  }
}

/** Removes the white space, because the list and the details lay out JSON in their own ways. */
export function compact(json: string): string {
  return json.replace(/\s/g, '');
}

/** Runs in the page. Unlike `fill`, it leaves no time for a suggestion between the selection and the input. */
function replaceText(input: HTMLInputElement, text: string): void {
  input.focus();
  input.select();
  document.execCommand('insertText', false, text);
}

/** Runs in the page. */
function inspectList(filter: HTMLInputElement): ShownList {
  const rows = [...document.querySelectorAll('.records .rows .tr')].map((row) => {
    const cells = [...row.children].map((cell) => cell.textContent);
    return { key: cells[3] ?? '', value: cells.at(-3) ?? '' };
  });
  const lines = [...document.querySelectorAll('.detail .code .ln + span')];
  return {
    filter: filter.value,
    isExpression: document.querySelector('.filter [title^=Expression]')?.ariaPressed === 'true',
    rows,
    detail: lines.map((line) => line.textContent).join(''),
  };
}

/** Runs in the page. It reads and presses in one task, because a new suggestion can arrive at any time. */
function inspectForm(pressesPublish: boolean): ShownForm | undefined {
  const form = document.querySelector<HTMLElement>('form.form');
  const publish = form?.querySelector<HTMLElement>('.foot vscode-button');
  if (!form || !publish || publish.hasAttribute('disabled')) return undefined;
  const text = form.innerText;
  if (!/Suggested from|Reset to (suggestion|saved message)/.test(text)) return undefined;
  const isPlanPending = form.querySelector('.renewed-ids')?.ariaBusy === 'true';
  if (pressesPublish && isPlanPending) return undefined;
  const lines = [...(form.querySelector('#value')?.shadowRoot?.querySelectorAll('.cm-line') ?? [])];
  if (lines.length === 0) return undefined;
  const shown = {
    key: form.querySelector<HTMLInputElement>('#key')?.value ?? '',
    value: lines.map((line) => line.textContent).join('\n'),
    count: Number(/\d+/.exec(publish.textContent)?.[0] ?? 1),
    variedNames: [...text.matchAll(/(?:New each time|From recent messages): ([^·\n]*)/g)].flatMap(
      ([, names = '']) => names.replace(' and unedited fields', '').trim().split(', '),
    ),
  };
  if (pressesPublish) publish.click();
  return shown;
}
