/**
 * Renders codicons. Icons are decorative, so the adjacent text or the control's label must convey the
 * meaning.
 */
import { html, type TemplateResult } from 'lit-html';

export type IconName =
  | 'add'
  | 'arrow-down'
  | 'arrow-left'
  | 'arrow-swap'
  | 'arrow-up'
  | 'beaker'
  | 'chevron-down'
  | 'chevron-left'
  | 'chevron-right'
  | 'chevron-up'
  | 'check'
  | 'circle-filled'
  | 'circle-large'
  | 'circle-slash'
  | 'close'
  | 'debug-disconnect'
  | 'debug-pause'
  | 'copy'
  | 'debug-step-back'
  | 'debug-step-over'
  | 'debug-stop'
  | 'diff'
  | 'edit'
  | 'ellipsis'
  | 'error'
  | 'export'
  | 'file-code'
  | 'filter'
  | 'flag'
  | 'fold'
  | 'folder-opened'
  | 'git-merge'
  | 'history'
  | 'info'
  | 'list-flat'
  | 'loading'
  | 'lock'
  | 'organization'
  | 'pass'
  | 'pin'
  | 'play'
  | 'record'
  | 'remove'
  | 'reply'
  | 'search'
  | 'send'
  | 'server'
  | 'star-full'
  | 'sync'
  | 'trash'
  | 'triangle-down'
  | 'triangle-up'
  | 'unfold'
  | 'warning'
  | 'zap'
  | 'zoom-in'
  | 'zoom-out';

export function icon(name: IconName, extraClasses = ''): TemplateResult {
  return html`<span class="icon codicon codicon-${name} ${extraClasses}" aria-hidden="true"></span>`;
}

/** Renders an icon in the slot before a toolkit button's label. */
export function startIcon(name: IconName): TemplateResult {
  return html`<span slot="start" class="icon codicon codicon-${name}" aria-hidden="true"></span>`;
}
