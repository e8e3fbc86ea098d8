/** Tracks the hovered and the focused item of the picture, and moves the focus. */
import { clusterLifetime } from '../../page/lifetime.ts';
import { type FocusStop, findNearest, findNextStop, toHorizontalKey } from './navigation.ts';

const hoveredItem = clusterLifetime.signal<string | undefined>(undefined);
const focusedItem = clusterLifetime.signal<string | undefined>(undefined);
/** The stop that had the focus last. Tab returns to it. */
const lastStop = clusterLifetime.signal<FocusStop | undefined>(undefined);

export function getActiveItem(): string | undefined {
  return hoveredItem.value ?? focusedItem.value;
}

export function hasLastStop(): boolean {
  return lastStop.value !== undefined;
}

/** Returns the stop that had the focus last, or the nearest one if it was removed. */
export function findTabStop(stops: readonly FocusStop[]): FocusStop | undefined {
  const last = lastStop.value;
  if (last === undefined) return stops[0];
  return stops.find(({ key }) => key === last.key) ?? findNearest(stops, last);
}

/** Call this before rendering. If the rendering removes the focused element, `tabStop` gets the focus. */
export function preserveFocus(tabStop: FocusStop | undefined): void {
  const picture = document.activeElement?.closest('.flow-picture');
  if (picture === null || picture === undefined || tabStop === undefined || !document.hasFocus()) return;
  queueMicrotask(() => {
    if (document.activeElement === document.body) focusStop(picture, tabStop);
  });
}

export function onPointerOver(event: PointerEvent): void {
  hoveredItem.value = findKey(event, 'data-item');
}

export function onPointerLeave(): void {
  hoveredItem.value = undefined;
}

export function onFocusIn(event: FocusEvent, stops: readonly FocusStop[]): void {
  const key = findKey(event, 'data-stop');
  if (key !== undefined) lastStop.value = stops.find((stop) => stop.key === key);
  // After a click, the highlight follows only the pointer.
  if ((event.target as Element).matches(':focus-visible')) focusedItem.value = findKey(event, 'data-item');
}

/** The browser also sends this event while Lit removes the element, when a nested render must not start. */
export function onFocusOut(): void {
  queueMicrotask(() => {
    if (!document.activeElement?.closest('.flow-picture')) focusedItem.value = undefined;
  });
}

export function onKeyDown(event: KeyboardEvent, stops: readonly FocusStop[], isVertical: boolean): void {
  const current = findTabStop(stops);
  if (current === undefined || event.altKey || event.ctrlKey || event.metaKey) return;
  const next = findNextStop(stops, current, isVertical ? toHorizontalKey(event.key) : event.key);
  if (next === undefined) return;
  event.preventDefault();
  hoveredItem.value = undefined;
  focusStop(event.currentTarget as Element, next);
}

/** Clears the highlight. An element that is removed under the pointer sends no `pointerleave`. */
export function clearActiveItem(): void {
  hoveredItem.value = undefined;
  focusedItem.value = undefined;
}

function focusStop(picture: Element, { key }: FocusStop): void {
  const element = picture.querySelector<HTMLElement>(`[data-stop="${CSS.escape(key)}"]`);
  element?.focus({ preventScroll: true });
  element?.scrollIntoView({ block: 'nearest', inline: 'nearest' });
}

function findKey(event: Event, attribute: string): string | undefined {
  return (event.target as Element).closest(`[${attribute}]`)?.getAttribute(attribute) ?? undefined;
}
