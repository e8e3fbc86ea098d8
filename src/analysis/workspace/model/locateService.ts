/** Finds the listeners and publishers of a service in the code. */
import { type CodeModel, type CodeReference, locateInService } from './locateFinding.ts';

export interface ServiceSelection {
  readonly topic?: string | undefined;
  readonly group?: string | undefined;
}

/**
 * Returns one reference per line. A topic or group narrows the result only if the code has a match, because
 * the traffic can show topics whose names the code computes at run time.
 */
export function locateService<Reference extends CodeReference>(
  service: string,
  { topic, group }: ServiceSelection,
  { references }: CodeModel<Reference>,
): readonly Reference[] {
  let matches = references.filter((reference) => reference.service === service);
  const narrow = (isMatch: (reference: Reference) => boolean): void => {
    if (matches.some(isMatch)) matches = matches.filter(isMatch);
  };
  narrow(({ act }) => act !== 'named');
  narrow(({ name }) => name === topic);
  if (group !== undefined) {
    narrow(({ act }) => act === 'reads');
    const listeners = locateInService({ role: 'consumer', groupId: group }, service, matches);
    narrow((reference) => listeners.includes(reference));
  }
  return [
    ...new Map(matches.map((reference) => [`${reference.line} ${reference.file}`, reference])).values(),
  ];
}
