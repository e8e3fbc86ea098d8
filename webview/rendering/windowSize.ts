/** The window's size, for changes that CSS cannot make. The stylesheets use the same limits. */
import type { ReadonlySignal } from '@preact/signals-core';
import { pageLifetime } from '../page/lifetime.ts';

export const isNarrowWindow = watchMedia('(max-width: 700px)');
export const isShortWindow = watchMedia('(max-height: 560px)');

function watchMedia(query: string): ReadonlySignal<boolean> {
  const media = matchMedia(query);
  const matches = pageLifetime.signal(media.matches);
  media.addEventListener('change', () => {
    matches.value = media.matches;
  });
  return matches;
}
