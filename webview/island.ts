/**
 * A part of the page that is drawn again by itself when a signal that it reads changes, and not with
 * everything around it: for what changes with every frame, such as a list that is scrolled.
 */
import { effect } from '@preact/signals-core';
import { noChange } from 'lit-html';
import { AsyncDirective } from 'lit-html/async-directive.js';
import { type DirectiveResult, directive } from 'lit-html/directive.js';

class Island extends AsyncDirective {
  #template: (() => unknown) | undefined;
  #disposeEffect: (() => void) | undefined;

  /** Another function is another island; the same one sees to itself. */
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

/** `template` reads signals and nothing that a caller has at hand; it is the same function each time. */
export const island: (template: () => unknown) => DirectiveResult<typeof Island> = directive(Island);
