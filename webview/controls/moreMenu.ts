/**
 * A button with a popover for rare actions and controls. The browser owns the open state and draws the
 * popover above the page, so a scrolling parent cannot clip it.
 */
import { html, nothing, type TemplateResult } from 'lit-html';
import { type IconName, icon } from './icons.ts';

interface MoreMenuOptions {
  /** The button's ID, which must be unique in the page. */
  readonly id: string;
  /** The accessible name and the tooltip. It must contain `text`. */
  readonly label: string;
  /** The visible text. Without it, the button shows an ellipsis. */
  readonly text?: string;
  /** A `menuItem` closes the popover, and any other control leaves it open. `<hr>` separates sections. */
  readonly content: TemplateResult;
}

export interface MenuItemOptions {
  readonly label: string;
  readonly onPress: () => void;
  readonly icon?: IconName;
  readonly tooltip?: string;
  readonly disabled?: boolean;
}

const windowMarginPx = 8;

export function moreMenu({ id, label, text, content }: MoreMenuOptions): TemplateResult {
  const face =
    text === undefined ? icon('ellipsis') : html`<span class="cut">${text}</span>${icon('chevron-down')}`;
  const button = html`<button type="button" class="more-button" id=${id} popovertarget="${id}-popover" aria-label=${label} title=${label}>${face}</button>`;
  return withPopover(id, button, content);
}

/** The button must have this ID, and the `popovertarget` "ID-popover". */
export function withPopover(id: string, button: TemplateResult, content: TemplateResult): TemplateResult {
  return html`<span class="more-menu" @keydown=${onKeyDown} @focusout=${onFocusOut}>
    ${button}
    <div class="more-popover" id="${id}-popover" popover role="group" aria-labelledby=${id} @beforetoggle=${placePopover}>${content}</div>
  </span>`;
}

/** Renders an action of a `moreMenu`. The focus returns to the menu's button before the action runs. */
export function menuItem(options: MenuItemOptions): TemplateResult {
  const onClick = (event: Event): void => {
    closeMenu(event);
    options.onPress();
  };
  return html`<button type="button" class="more-item" title=${options.tooltip ?? nothing} ?disabled=${options.disabled ?? false} @click=${onClick}
    >${options.icon === undefined ? nothing : icon(options.icon)}${options.label}</button>`;
}

/** Opens the popover towards the centre of the window, where it has the most room. */
function placePopover(event: Event): void {
  const popover = event.currentTarget as HTMLElement;
  const anchor = popover.previousElementSibling?.getBoundingClientRect();
  if (anchor === undefined) return;
  // A scrolled button can be partly outside the window.
  const offsets = {
    top: Math.max(anchor.bottom, 0),
    bottom: Math.max(innerHeight - anchor.top, 0),
    left: Math.max(anchor.left, 0),
    right: Math.max(innerWidth - anchor.right, 0),
  };
  const vertical = offsets.top <= offsets.bottom ? 'top' : 'bottom';
  const horizontal = offsets.left <= offsets.right ? 'left' : 'right';
  const { style } = popover;
  style.inset = 'auto';
  style[vertical] = `${offsets[vertical]}px`;
  style[horizontal] = `${offsets[horizontal]}px`;
  style.maxHeight = `calc(100vh - ${offsets[vertical] + windowMarginPx}px)`;
  style.maxWidth = `calc(100vw - ${offsets[horizontal] + windowMarginPx}px)`;
}

function findOpenPopover(event: Event): HTMLElement | undefined {
  const menu = (event.currentTarget as HTMLElement).closest('.more-menu');
  return menu?.querySelector<HTMLElement>(':popover-open') ?? undefined;
}

function closeMenu(event: Event): void {
  const popover = findOpenPopover(event);
  if (popover === undefined) return;
  popover.hidePopover();
  (popover.previousElementSibling as HTMLElement).focus();
}

function onKeyDown(event: KeyboardEvent): void {
  const popover = findOpenPopover(event);
  // A control in the popover may have used the key, for example to close its own list.
  if (popover === undefined || event.defaultPrevented) return;
  const target = event.target as HTMLElement;
  const step = { ArrowDown: 1, ArrowUp: -1 }[event.key];
  if (event.key === 'Escape') closeMenu(event);
  else if (step !== undefined && target.matches('button, vscode-checkbox')) moveFocus(popover, target, step);
  else return;
  event.preventDefault();
  event.stopPropagation();
}

/** Skips fields and dropdowns, which need the arrow keys themselves. Tab reaches them. */
export function moveFocus(popover: HTMLElement, current: HTMLElement, step: number): void {
  const items = [...popover.querySelectorAll<HTMLElement>('.more-item:enabled, vscode-checkbox')];
  const next = Math.max(items.indexOf(current) + step, -1);
  items.at(next % items.length)?.focus();
}

function onFocusOut(event: FocusEvent): void {
  const menu = event.currentTarget as HTMLElement;
  const next = event.relatedTarget;
  // A click on plain text in the popover focuses an ancestor or nothing.
  if (!(next instanceof Node) || menu.contains(next) || next.contains(menu)) return;
  findOpenPopover(event)?.hidePopover();
}
