/**
 * Assigns parts of a name to the free segments of the template. A free segment, such as the domain, can
 * contain any words. For example, `orderCreated` becomes domain `order` and description `created`. The
 * assignment is a guess based on positions and verbs, so it is only used for suggestions.
 */
import type { NameContext } from './convention.ts';
import { type ExtractedParts, type NamePart, wordsToPart } from './extract.ts';
import type { NameTemplate, SegmentRule } from './nameTemplate.ts';
import { isAction, isDataNoun, isObject, startsDescription, startsWithNoun } from './verbs.ts';
import { joinWords, type NameSpan, splitWords } from './words.ts';

export type SegmentAssignment = ReadonlyMap<SegmentRule, NamePart>;

export function assignFreeSegments(
  extracted: ExtractedParts,
  template: NameTemplate,
  context: NameContext,
): SegmentAssignment {
  const assignment = assignParts(extracted, template, context);
  // A letter that was split off a longer part, as in `orders-a`, does not fill a segment.
  return new Map([...assignment].filter(([, part]) => part.whole || !isFragment(part.text)));
}

/** Returns true for a single letter, such as the `t` of `t_order`. */
export function isFragment(text: string): boolean {
  return /^[a-z]\d*$/i.test(text);
}

function assignParts(
  extracted: ExtractedParts,
  template: NameTemplate,
  context: NameContext,
): SegmentAssignment {
  const { before, after, type } = extracted;
  const freeSegments = template.segments.filter((segment) => segment.kind === 'free');
  const allParts = [...before, ...after];
  if (type?.whole !== true || before.length === 0 || allParts.length === freeSegments.length) {
    return assign(allParts, freeSegments, { freeSegments, template, context });
  }
  const typeIndex = template.segments.findIndex((segment) => segment.kind === 'type');
  const segmentsBeforeType = freeSegments.filter((segment) => template.segments.indexOf(segment) < typeIndex);
  const segmentsAfterType = freeSegments.filter((segment) => template.segments.indexOf(segment) > typeIndex);
  if (after.length > 0 && segmentsAfterType.length > 0) {
    const assignmentContext = { freeSegments, template, context };
    return new Map([
      ...assign(before, segmentsBeforeType, assignmentContext),
      ...assign(after, segmentsAfterType, assignmentContext),
    ]);
  }
  // In `shop.order.event`, the parts are already in position and only the description is missing.
  const isCommand = /^(?:cmd|command)/i.test(type.text);
  const isInPosition =
    after.length === 0 &&
    before.length === segmentsBeforeType.length &&
    !endsInAction(before.at(-1), isCommand);
  return isInPosition
    ? zip(before, segmentsBeforeType)
    : assign(allParts, freeSegments, { freeSegments, template, context });
}

interface AssignmentContext {
  readonly freeSegments: readonly SegmentRule[];
  readonly template: NameTemplate;
  readonly context: NameContext;
}

/** Returns true if the part contains an action, such as `created` or `create`, and false for `orders`. */
function endsInAction(part: NamePart | undefined, isAtEnd = false): boolean {
  const words = part === undefined ? [] : splitWords(part);
  return words.some(({ text }) => isAction(text.toLowerCase(), isAtEnd && words.length === 1));
}

/**
 * Reorders the parts so that the object of the verb comes first, followed by the description, which starts
 * with the verb. `city.create.reply` becomes `city`, `create_reply`. `get.city` becomes `city`, `get`.
 */
function moveDescriptionLast(
  parts: readonly NamePart[],
  maxParts: number,
  context: NameContext,
): readonly NamePart[] {
  const first = isService(parts[0], context) ? 1 : 0;
  const words = parts.map(({ text }) => text.toLowerCase());
  const index = words.findIndex((word, index) =>
    index === first
      ? isAction(word) && !startsWithNoun(words.slice(first))
      : index > first && (isAction(word) || startsDescription(word, words[index + 1])),
  );
  const [action, next, ...others] = parts.slice(index);
  if (index === -1 || action === undefined || next === undefined) return parts;
  const isNextObject = isObject(next.text.toLowerCase()) && (index === first || parts.length <= maxParts);
  const description = mergeParts(isNextObject ? [action, ...others] : [action, next, ...others], '_');
  return [...parts.slice(0, index), ...(isNextObject ? [next] : []), ...description];
}

function assign(
  inputParts: readonly NamePart[],
  slots: readonly SegmentRule[],
  assignmentContext: AssignmentContext,
): SegmentAssignment {
  const includesDescription = slots.at(-1) === assignmentContext.freeSegments.at(-1);
  const parts =
    includesDescription && slots.length > 1
      ? moveDescriptionLast(inputParts, slots.length, assignmentContext.context)
      : inputParts;
  if (parts.length > slots.length) {
    // Drop a leading reversed domain name, such as `com.acme`. It identifies the company, not the service.
    if (includesDescription && /^(?:com|org|io|net)$/.test(parts[0]?.text ?? ''))
      return assign(parts.slice(2), slots, assignmentContext);
    return zip(
      mergeSurplusParts(parts, slots.length, includesDescription, assignmentContext.template.separator),
      slots,
    );
  }
  const missingCount = slots.length - parts.length;
  const split =
    missingCount > 0 && includesDescription
      ? splitLastPart(parts, slots, assignmentContext.context)
      : undefined;
  if (split !== undefined) {
    return assign(split, slots, assignmentContext);
  }
  if (missingCount === 0) return zip(parts, slots);
  const hasService = isService(parts[0], assignmentContext.context);
  const hasDomain = parts.length > (hasService ? 2 : 1);
  const last = parts.at(-1);
  // If the service is known, the name does not need to contain it. The last part can then be used as the
  // description.
  const isNoun =
    effectiveService(assignmentContext.context) !== undefined || isDataNoun(last?.text.toLowerCase() ?? '');
  const hasDescription = includesDescription && (endsInAction(last, hasDomain) || (hasDomain && isNoun));
  if (hasService) {
    const end = hasDescription ? -1 : parts.length;
    return new Map([...zip(parts.slice(0, end), slots), ...zip(parts.slice(end), slots.slice(-1))]);
  }
  return zip(parts, slots.slice(includesDescription && !hasDescription ? missingCount - 1 : missingCount));
}

export function effectiveService({ service, origin }: NameContext): string | undefined {
  return service ?? origin?.service;
}

/**
 * Returns true if the part is the configured service. A service that was guessed from a module name does not
 * count, because a module is often named after its domain. For example, the module `order` publishes
 * `order-created`, where `order` is the domain.
 */
function isService(part: NamePart | undefined, { service }: NameContext): boolean {
  return part !== undefined && service !== undefined && joinWords(part.text, '-') === joinWords(service, '-');
}

function zip(parts: readonly NamePart[], slots: readonly SegmentRule[]): SegmentAssignment {
  const assignment = new Map<SegmentRule, NamePart>();
  for (const [index, slot] of slots.entries()) {
    const part = parts[index];
    if (part !== undefined) {
      assignment.set(slot, part);
    }
  }
  return assignment;
}

/**
 * Merges parts if there are more parts than segments. If the segments include the description, the last parts
 * are merged into it. Otherwise the first parts, such as `com.acme`, are merged into the service.
 */
function mergeSurplusParts(
  parts: readonly NamePart[],
  count: number,
  includesDescription: boolean,
  separator: string,
): readonly NamePart[] {
  const mergeCount = parts.length - count + 1;
  const from = includesDescription ? parts.length - mergeCount : 0;
  const merged = mergeParts(parts.slice(from, from + mergeCount), separator);
  return [...parts.slice(0, from), ...merged, ...parts.slice(from + mergeCount)];
}

/** Merges adjacent parts into one. Returns an empty list for empty input. */
function mergeParts(parts: readonly NamePart[], joiner: string): readonly NamePart[] {
  const first = parts[0];
  const last = parts.at(-1);
  if (first === undefined || last === undefined) return [];
  const text = parts.map((part) => part.text).join(joiner);
  return [{ text, start: first.start, end: last.end, whole: true }];
}

/**
 * Splits the last part at a word boundary to get one more part, or drops its one-letter prefix. Returns
 * undefined if it should not be split.
 */
function splitLastPart(
  parts: readonly NamePart[],
  slots: readonly SegmentRule[],
  context: NameContext,
): readonly NamePart[] | undefined {
  const last = parts.at(-1);
  if (last === undefined || !maySplit(parts, last, context)) {
    return undefined;
  }
  const words = splitWords(last);
  const leadingParts = parts.slice(0, -1);
  // A prefix such as `t_` marks the kind of resource, and is not a domain.
  if (isFragment(words[0]?.text ?? '') && !isFragment(words[1]?.text ?? ''))
    return [...leadingParts, ...splitWordsAt(words.slice(1), 0)];
  const service = context.service === undefined ? [] : joinWords(context.service, '_').split('_');
  const lowerCaseWords = words.map((word) => word.text.toLowerCase());
  if (leadingParts.length > 0 && startsDescription(lowerCaseWords[0] ?? '', lowerCaseWords[1]))
    return undefined;
  if (
    service.length > 0 &&
    words.length > service.length &&
    service.every((word, index) => word === lowerCaseWords[index])
  ) {
    return [...leadingParts, ...splitWordsAt(words, service.length)];
  }
  const domains = slots.find((slot) => slot.name === 'domain')?.values ?? [];
  const domain = lowerCaseWords.findIndex((word) => domains.includes(word));
  if (isAction(lowerCaseWords[0] ?? '') && !startsWithNoun(lowerCaseWords) && domain <= 1) {
    if (!isObject(lowerCaseWords[1] ?? '')) return undefined;
    const [verb, object, ...rest] = words;
    const action = wordsToPart(verb === undefined ? [] : [verb, ...rest]);
    const objectPart = wordsToPart(object === undefined ? [] : [object]);
    return objectPart === undefined || action === undefined
      ? undefined
      : [...leadingParts, objectPart, action];
  }
  return [...leadingParts, ...splitWordsAt(words, domain > 0 ? domain : 1)];
}

/** Descriptions use snake case, so a snake-case part is only split if it is the whole name. */
function maySplit(parts: readonly NamePart[], last: NamePart, context: NameContext): boolean {
  if (splitWords(last).length < 2) {
    return false;
  }
  if (parts.length === 1) {
    return true;
  }
  return last.whole
    ? !/^[a-z0-9]+(?:_[a-z0-9]+)*$/.test(last.text)
    : !/[A-Z]/.test(last.text) &&
        (effectiveService(context) === undefined ||
          isService(parts[0], { service: effectiveService(context) }));
}

function splitWordsAt(words: readonly NameSpan[], index: number): readonly NamePart[] {
  return [wordsToPart(words.slice(0, index)), wordsToPart(words.slice(index))].filter(
    (part) => part !== undefined,
  );
}
