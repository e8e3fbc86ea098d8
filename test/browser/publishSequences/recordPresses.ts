/** Records the content of the Publish form at each press, from the DOM and before Eddy handles the event. */
import type { Page } from 'playwright-core';

export interface Message {
  readonly topic: string;
  readonly key: string;
  readonly headers: Readonly<Record<string, string>>;
  readonly value: string;
}

export interface Press {
  readonly shown: Message;
  readonly underlinedIds: readonly string[];
  readonly isEnabled: boolean;
  /** The visible text of the form, which must explain a disabled button. */
  readonly formText: string;
}

export async function recordPresses(page: Page): Promise<void> {
  await page.addInitScript(() => {
    const presses: Press[] = [];
    const publishButton = '.form .foot > vscode-button[appearance="primary"]';
    const read = (selector: string): string[] =>
      [...document.querySelectorAll<HTMLInputElement>(selector)].map(({ value }) => value);
    const record = (): void => {
      const [topic = '', key = ''] = read('.form input[role="combobox"], #key');
      const cells = read('.form .headers vscode-text-field');
      const headers: Record<string, string> = {};
      while (cells.length > 0) {
        const [name, text = ''] = cells.splice(0, 2);
        if (name) headers[name] = text;
      }
      const editor = document.querySelector('#value')?.shadowRoot;
      const readEditor = (selector: string): string[] =>
        [...(editor?.querySelectorAll(selector) ?? [])].map((element) => element.textContent ?? '');
      presses.push({
        shown: { topic, key, headers, value: readEditor('.cm-line').join('\n') },
        underlinedIds: readEditor('.next-id'),
        isEnabled: document.querySelector(`${publishButton}:not([disabled])`) !== null,
        formText: document.querySelector<HTMLElement>('.form')?.innerText ?? '',
      });
    };
    const onKey = ({ key, ctrlKey }: KeyboardEvent): void => {
      if (key === 'Enter' && ctrlKey) record();
    };
    const onClick = ({ target }: MouseEvent): void => {
      if (target instanceof Element && target.closest(publishButton)) record();
    };
    window.addEventListener('keydown', onKey, { capture: true });
    window.addEventListener('click', onClick, { capture: true });
    Object.assign(window, { presses });
  });
}

/** Returns the presses since the last call. */
export function takePresses(page: Page): Promise<readonly Press[]> {
  return page.evaluate(() => Reflect.get(window, 'presses').splice(0));
}
