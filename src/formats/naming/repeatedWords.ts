/** Keeps a suggestion from repeating a word to fill a segment, as in `seat.seat.event.held.v1`. */
import type { NameContext } from './convention.ts';
import type { SegmentSlot } from './matchTemplate.ts';
import { joinWords } from './words.ts';

/**
 * Replaces a guessed service with a placeholder if the name already contains one of its words. A configured
 * service is certain, so the placeholder then replaces the segment that only repeats it.
 */
export function withoutRepeatedService(
  slots: readonly SegmentSlot[],
  context: NameContext,
): readonly SegmentSlot[] {
  const service = slots.find(({ segment, state }) => segment === 'service' && state === 'added');
  if (service === undefined || service.text.startsWith('<')) return slots;
  const serviceWords = toStems(service.text);
  const isFromName = ({ rule, source, state }: SegmentSlot) =>
    rule.kind === 'free' && source !== undefined && state !== 'added';
  const isServiceWord = (word: string) => serviceWords.includes(word);
  if (context.service === undefined) {
    const isRepeated = slots.some((slot) => isFromName(slot) && toStems(slot.text).some(isServiceWord));
    return slots.map((slot) => (isRepeated && slot === service ? toPlaceholder(slot) : slot));
  }
  const isRepetition = (slot: SegmentSlot) =>
    isFromName(slot) && slot.rule.values.length === 0 && toStems(slot.text).join() === serviceWords.join();
  return slots.map((slot) => (isRepetition(slot) ? toPlaceholder(slot) : slot));
}

function toPlaceholder(slot: SegmentSlot): SegmentSlot {
  return { ...slot, source: undefined, text: `<${slot.segment}>`, state: 'added' };
}

/** Returns the words without plural endings, so that `deliveries` equals `delivery`. */
function toStems(text: string): readonly string[] {
  return joinWords(text, ' ')
    .split(' ')
    .map((word) =>
      word
        .replace(/ies$/, 'y')
        .replace(/(?<=..)e?s?$/, '')
        .replace(/(?<=..)s+$/, ''),
    );
}
