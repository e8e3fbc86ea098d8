/**
 * A directive for the end of the newest history entry. The editor's status bar shows the outcome while that
 * element is not on the screen.
 */
import { type ElementPart, nothing } from 'lit-html';
import { AsyncDirective, directive } from 'lit-html/async-directive.js';
import { post } from '../page/host.ts';

class VisibilityReporter extends AsyncDirective {
  readonly #observer = new IntersectionObserver((entries) => {
    post({ type: 'newestSendVisibility', isVisible: entries.at(-1)?.isIntersecting === true });
  });

  render(): typeof nothing {
    return nothing;
  }

  override update({ element }: ElementPart): typeof nothing {
    this.#observer.observe(element);
    return this.render();
  }

  protected override disconnected(): void {
    this.#observer.disconnect();
    post({ type: 'newestSendVisibility', isVisible: false });
  }
}

export const reportVisibility = directive(VisibilityReporter);
