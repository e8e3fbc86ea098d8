/**
 * A Lit directive that renders an island: a part of the page that is rendered independently of the rest. An
 * island is rendered again when one of its signals changes. Use it for content that changes on every
 * animation frame, such as a scrolling list.
 */
import { effect } from '@preact/signals-core';
import { noChange } from 'lit-html';
import { AsyncDirective } from 'lit-html/async-directive.js';
import { type DirectiveResult, directive } from 'lit-html/directive.js';

class Island extends AsyncDirective {
  #template: (() => unknown) | undefined;
  #disposeEffect: (() => void) | undefined;

  /**
   * Starts a signal effect that renders the template function. Does nothing if the function is unchanged,
   * because its effect is already running.
   */
  override render(template: () => unknown): unknown {
    if (template === this.#template) {
      return noChange;
    }
    this.#disposeEffect?.();
    this.#template = template;
    let isFirst = true;
    let initialValue: unknown;
    this.#disposeEffect = effect(() => {
      const value = template();
      if (isFirst) {
        initialValue = value;
      } else {
        this.setValue(value);
      }
    });
    isFirst = false;
    return initialValue;
  }

  override disconnected(): void {
    this.#disposeEffect?.();
    this.#disposeEffect = undefined;
    this.#template = undefined;
  }
}

/**
 * `template` must be the same function on every render, and must read only signals, not the caller's
 * variables.
 */
export const island: (template: () => unknown) => DirectiveResult<typeof Island> = directive(Island);
