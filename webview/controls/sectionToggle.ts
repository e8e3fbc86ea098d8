/** Renders the button that expands or collapses a section. */
import { html, type TemplateResult } from 'lit-html';
import { icon } from './icons.ts';

export function sectionToggle(
  label: string | TemplateResult,
  isExpanded: { value: boolean },
): TemplateResult {
  const toggle = (): void => {
    isExpanded.value = !isExpanded.value;
  };
  return html`<button type="button" class="link section-toggle" aria-expanded=${isExpanded.value ? 'true' : 'false'} @click=${toggle}
    >${icon('chevron-down')}${label}</button>`;
}
